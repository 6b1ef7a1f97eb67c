package io.helenus.tools.command.copy;

import io.helenus.engine.types.CqlType;
import io.helenus.shell.format.ControlCharacters;
import io.helenus.tools.lib.values.FormulaEscaping;
import io.helenus.tools.lib.values.ValueReader;
import io.helenus.tools.lib.values.ValueWriter;
import java.util.List;

/// Writes CSV as `cqlsh` does: a field with a delimiter or line break is quoted, and the escape character
/// precedes itself and the quote. Immutable.
final class FieldWriter {
    private static final String LINE_END = "\r\n";

    private final CopyOptions options;
    private final ValueWriter values;
    private final char delimiter;
    private final char quote;
    private final char escape;
    private final boolean isForTerminal;

    /// @param isForTerminal whether control characters are escaped
    FieldWriter(CopyOptions options, boolean isForTerminal) {
        this.isForTerminal = isForTerminal;
        this.options = options;
        values = new ValueWriter(options.style);
        delimiter = options.dialect.delimiter();
        quote = options.dialect.quote();
        escape = options.dialect.escape();
    }

    /// The names of columns.
    void header(List<CopyColumn> columns, StringBuilder out) {
        for (int i = 0; i < columns.size(); i++) {
            int start = begin(i, out);
            out.append(columns.get(i).name());
            if (options.escapesFormulas) {
                FormulaEscaping.escape(out, start);
            }
            end(start, columns.size(), out);
        }
        out.append(LINE_END);
    }

    /// Begins a field.
    ///
    /// @return where it begins
    int begin(int index, StringBuilder out) {
        if (index > 0) {
            out.append(delimiter);
        }
        return out.length();
    }

    /// Ends a field of a row with so many: puts into quotes what needs them.
    void end(int start, int fields, StringBuilder out) {
        boolean isQuoted = fields == 1 && out.length() == start;
        boolean isEscaped = false;
        for (int i = start; i < out.length(); i++) {
            char c = out.charAt(i);
            isQuoted |= c == delimiter || c == '\n' || c == '\r';
            isQuoted |= options.escapesFormulas && FormulaEscaping.isSeparator(c);
            isEscaped |= c == quote || c == escape;
        }
        if (isEscaped) {
            isQuoted |= options.doublesQuotes;
            String text = out.substring(start);
            out.setLength(start);
            for (int i = 0; i < text.length(); i++) {
                char c = text.charAt(i);
                if (c == quote || c == escape) {
                    out.append(escape);
                }
                out.append(c);
            }
        }
        if (isQuoted) {
            out.insert(start, quote).append(quote);
        }
        if (isForTerminal) {
            out.replace(start, out.length(), ControlCharacters.escape(out.substring(start)));
        }
    }

    void endRow(StringBuilder out) {
        out.append(LINE_END);
    }

    /// Appends a value that is not null, without what CSV needs.
    void value(CqlType type, byte[] value, int offset, int length, StringBuilder out) {
        int start = out.length();
        values.field(type, value, offset, length, out);
        if (options.escapesFormulas && ValueReader.isText(type)) {
            FormulaEscaping.escape(out, start);
        }
    }
}
