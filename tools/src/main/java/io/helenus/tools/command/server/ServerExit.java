package io.helenus.tools.command.server;

import io.helenus.engine.server.admin.ProcessExit;
import io.helenus.tools.lib.cli.Command;

/// Ends the server process for `nodetool stopdaemon`, through the shutdown hook of [NodeProcess].
public final class ServerExit implements ProcessExit {
    /// False in a program that only embeds a node and has this jar on its class path.
    private static volatile boolean isServer;

    /// Called once the process has a shutdown hook that closes its node.
    static void allow() {
        isServer = true;
    }

    @Override
    public boolean begin() {
        if (isServer) {
            // Not on the caller's thread: closing the node waits for the admin threads.
            Thread.ofPlatform().name("helenus-stop").start(() -> System.exit(Command.DONE));
        }
        return isServer;
    }
}
