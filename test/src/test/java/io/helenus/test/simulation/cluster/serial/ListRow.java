package io.helenus.test.simulation.cluster.serial;

/// A row with the list `l`, and with `last`, which every append sets to its value.
record ListRow(ListTable table, int p, int c) {
    boolean sharesPartition(ListRow other) {
        return p == other.p && table.equals(other.table);
    }

    @Override
    public String toString() {
        return table.name() + "/" + p + "/" + c;
    }
}
