package io.helenus.tools.command.cluster;

/// A node of a local cluster.
///
/// @param address names the node: its IP address, followed by its CQL port if an earlier node has the same IP address
/// @param pid of its process; 0 if it was stopped
/// @param started the start time of that process, in the system's own unit; see [NodeProcesses]
record LocalNode(String address, String dataCenter, String rack, long pid, long started) {

    static LocalNode stopped(String address, String dataCenter, String rack) {
        return new LocalNode(address, dataCenter, rack, 0, 0);
    }

    LocalNode stopped() {
        return stopped(address, dataCenter, rack);
    }

    LocalNode running(long ofPid, long since) {
        return new LocalNode(address, dataCenter, rack, ofPid, since);
    }

    /// @param portOffset how far the node's ports are from the usual ones
    static String address(String host, int portOffset) {
        return portOffset == 0 ? host : host + ":" + (Ports.NATIVE + portOffset);
    }

    boolean hasUsualPorts() {
        return !address.contains(":");
    }

    String host() {
        return address.split(":")[0];
    }

    /// @param usual one of [Ports]
    int port(int usual) {
        return hasUsualPorts()
                ? usual
                : usual + Integer.parseInt(address.split(":")[1]) - Ports.NATIVE;
    }
}
