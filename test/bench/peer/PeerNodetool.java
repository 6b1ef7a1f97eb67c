import java.io.IOException;
import java.util.Scanner;
import org.apache.cassandra.tools.INodeProbeFactory;
import org.apache.cassandra.tools.NodeProbe;
import org.apache.cassandra.tools.NodeTool;
import org.apache.cassandra.tools.Output;

/** Runs each line of the standard input as a nodetool command, and prints its exit code. */
public final class PeerNodetool implements INodeProbeFactory {
    public static void main(String[] port) {
        NodeTool tool = new NodeTool(new PeerNodetool(), new Output(System.err, System.err));
        for (Scanner lines = new Scanner(System.in); lines.hasNextLine(); ) {
            String command = "--port " + port[0] + " " + lines.nextLine();
            System.out.println(tool.execute(command.split(" ")));
        }
        System.exit(0);
    }

    public NodeProbe create(String host, int port) throws IOException {
        return new NodeProbe(host, port);
    }

    public NodeProbe create(String host, int port, String user, String password)
            throws IOException {
        return new NodeProbe(host, port, user, password);
    }
}
