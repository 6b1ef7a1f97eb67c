package io.helenus.tools.lib.values;

/// The formats of a column's values, for the types that have several. Any thread.
public record ColumnForms(
        NumberSyntax numbers, BlobForm blobs, DateOrder dates, Notation notation) {
    /// As CQL has them.
    static final ColumnForms CQL = new ColumnForms(NumberForm.STANDARD, BlobForm.CQL);

    public ColumnForms(NumberSyntax numbers, BlobForm blobs) {
        this(numbers, blobs, DateOrder.UNKNOWN, Notation.AUTO);
    }
}
