package io.helenus.shell.format;

/// The formats of `--format`, each with one record per row.
public enum RecordFormat {
    CSV,
    JSON,
    MARKDOWN
}
