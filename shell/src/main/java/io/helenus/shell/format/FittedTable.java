package io.helenus.shell.format;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.IntPredicate;

/// Lays out the pages of one result for a terminal's width, without omitting any text. A table that is too wide has its
/// long values wrapped. If that is not enough, this page and all later ones are shown vertically.
public final class FittedTable {
    /// One page of a result.
    ///
    /// @param firstRow the number of its first row in the result, from 1
    /// @param proseColumns how many columns, from the first, are left-aligned
    public record Content(
            List<FormattedText> names,
            List<List<FormattedText>> rows,
            long firstRow,
            int proseColumns,
            boolean color) {}

    /// A column is not wrapped below this width.
    private static final int WRAPPED_WIDTH_MIN = 20;

    /// Columns up to this width stay whole, which covers timestamps and UUIDs.
    private static final int UNWRAPPED_WIDTH_MAX = 36;

    private static final int CELL_LINES_MAX = 6;
    private static final int PADDING = " | ".length();
    private static final FormattedText BLANK = FormattedText.plain("");

    private boolean isVertical;

    public boolean isVertical() {
        return isVertical;
    }

    /// @param width of the terminal; 0 for no limit
    public List<String> lines(Content page, boolean withHeader, int width) {
        int[] natural = TableFormatter.widths(page.names, page.rows);
        if (!isVertical && (width <= 0 || total(natural) <= width)) {
            return TableFormatter.table(
                    page.names, page.rows, withHeader, page.color, page.proseColumns);
        }
        if (page.rows.isEmpty()) {
            List<String> names = page.names.stream().map(FormattedText::plain).toList();
            return TextWrapper.wrap(FormattedText.plain(String.join(" | ", names)), width - 1)
                    .stream()
                    .map(line -> " " + line.plain())
                    .toList();
        }
        if (natural.length == 1) {
            return singleColumn(page, withHeader, width);
        }
        int[] widths = narrow(page, natural, width);
        isVertical |= total(widths) > width;
        return isVertical ? vertical(page, width) : wrapped(page, withHeader, natural, widths);
    }

    /// Whether the page can be shown as a table, possibly with wrapped values.
    public static boolean fits(Content page, int width) {
        return width <= 0
                || total(narrow(page, TableFormatter.widths(page.names, page.rows), width))
                        <= width;
    }

    private static long total(int[] widths) {
        return Arrays.stream(widths).asLongStream().sum() + (long) PADDING * widths.length - 1;
    }

    /// Lowers a common limit on the long columns until the table fits, or each is at its minimum.
    private static int[] narrow(Content page, int[] natural, int width) {
        int[] widths = natural.clone();
        for (int limit = width; limit >= WRAPPED_WIDTH_MIN && total(widths) > width; limit--) {
            for (int i = 0; i < widths.length; i++) {
                if (natural[i] > UNWRAPPED_WIDTH_MAX || i < page.proseColumns) {
                    int least = Math.max(page.names.get(i).width(), natural[i] / CELL_LINES_MAX);
                    widths[i] = Math.clamp(limit, least, natural[i]);
                }
            }
        }
        return widths;
    }

    /// Leaves the wrapping to the terminal, so that a value such as a JSON document can be copied in one piece.
    private static List<String> singleColumn(Content page, boolean withHeader, int width) {
        List<String> lines = new ArrayList<>();
        if (withHeader) {
            lines.add(" " + page.names.getFirst().padRight(0, page.color));
            lines.add("-".repeat(width));
        }
        page.rows.forEach(row -> lines.add(" " + row.getFirst().padRight(0, page.color)));
        return lines;
    }

    private static List<String> wrapped(
            Content page, boolean withHeader, int[] natural, int[] widths) {
        List<List<FormattedText>> lines = new ArrayList<>();
        for (List<FormattedText> row : page.rows) {
            int first = lines.size();
            for (int column = 0; column < widths.length; column++) {
                int line = first;
                for (FormattedText part : TextWrapper.wrap(row.get(column), widths[column])) {
                    if (line == lines.size()) {
                        lines.add(new ArrayList<>(Collections.nCopies(widths.length, BLANK)));
                    }
                    lines.get(line++).set(column, part);
                }
            }
        }
        IntPredicate isLeftAligned = i -> i < page.proseColumns || widths[i] < natural[i];
        return TableFormatter.table(page.names, lines, withHeader, page.color, isLeftAligned);
    }

    /// @param width of the terminal; 0 for no limit
    public static List<String> vertical(Content page, int width) {
        return TableFormatter.expanded(page.names, page.rows, page.firstRow, page.color, width);
    }
}
