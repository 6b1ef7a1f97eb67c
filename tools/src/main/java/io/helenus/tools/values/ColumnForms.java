package io.helenus.tools.values;

/// How the values of a column are written, where there are several ways. Any thread.
public record ColumnForms(NumberSyntax numbers, BlobForm blobs) {
    /// As CQL has them.
    static final ColumnForms CQL = new ColumnForms(NumberForm.STANDARD, BlobForm.CQL);
}
