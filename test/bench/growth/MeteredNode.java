import com.sun.management.ThreadMXBean;
import io.helenus.engine.Helenus;
import jdk.jfr.Recording;

/// An embedded node with all its ports, for `features.py`. It takes the arguments of `helenus server`, and executes the lines
/// that it reads from a Unix socket beside its data directory. Each response is one line.
///
/// An empty line returns the bytes that the JVM has allocated so far. `!record` starts a flight recording, and `!dump FILE` ends it.
/// Any other line is a statement for the embedded session, and returns its number of rows.
private static final ThreadMXBean THREADS =
        (ThreadMXBean) java.lang.management.ManagementFactory.getThreadMXBean();

private Recording recording;

private long control(String line) throws IOException {
    if (line.equals("!record")) {
        recording = new Recording();
        recording.enable("jdk.ExecutionSample").withPeriod(Duration.ofMillis(1));
        recording.enable("jdk.ObjectAllocationSample").with("throttle", "5000/s").withStackTrace();
        recording.start();
    } else if (line.startsWith("!dump ")) {
        recording.dump(Path.of(line.substring("!dump ".length())));
        recording.close();
    }
    return THREADS.getTotalThreadAllocatedBytes();
}

void main(String[] arguments) throws IOException {
    Path data = Path.of(arguments[2]);
    var builder =
            Helenus.embedded()
                    .dataDirectory(data)
                    .nativeAddress(new InetSocketAddress(arguments[4], 9042));
    for (String option : List.of(arguments).subList(5, arguments.length)) {
        String[] parts = option.split("=", 3);
        builder.set(parts[1], parts[2]);
    }
    try (var node = builder.start();
            var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
        server.bind(UnixDomainSocketAddress.of(data + ".socket"));
        IO.println("Helenus is ready");
        SocketChannel channel = server.accept();
        var in = new BufferedReader(Channels.newReader(channel, StandardCharsets.UTF_8));
        var session = node.session();
        for (String line; (line = in.readLine()) != null; ) {
            String response;
            try {
                long count =
                        line.isEmpty() || line.startsWith("!")
                                ? control(line)
                                : session.execute(line).rows().size();
                response = Long.toString(count);
            } catch (RuntimeException e) {
                response = e.toString().replace('\n', ' ');
            }
            channel.write(StandardCharsets.UTF_8.encode(response + "\n"));
        }
    }
}
