package io.helenus.shell.copy;

/// Copies rows between a table and CSV files, like `COPY` in `cqlsh`.
public interface TableCopier {
    /// Copies, and tells the console what came of it.
    void copy(CopyRequest request, CopyConsole console) throws InterruptedException;
}
