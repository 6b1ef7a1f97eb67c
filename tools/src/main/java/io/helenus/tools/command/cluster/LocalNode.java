package io.helenus.tools.command.cluster;

/// A node of a local cluster.
///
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
}
