package io.helenus.shell.execution;

import io.helenus.shell.client.CqlClient.Column;
import io.helenus.shell.client.CqlClient.Page;
import io.helenus.shell.client.SchemaNames;
import io.helenus.shell.format.FittedTable;
import io.helenus.shell.format.FormattedText;
import io.helenus.shell.format.Paint;
import io.helenus.shell.format.RecordFormat;
import io.helenus.shell.format.RecordFormatter;
import io.helenus.shell.format.ValueFormatter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/// Prints one result page by page, as a table or in the format of `--format`. It holds one page at a time.
final class ResultPrinter {
    /// `step` and `detail` in the result of `EXPLAIN`, which is printed without its nulls.
    private static final int PLAN_TEXT_COLUMNS = 2;

    private final Settings settings;
    private final Output output;
    private final SchemaNames names;
    private final boolean typed;
    private final FittedTable fitted = new FittedTable();
    private boolean isFirstPage = true;
    private long rowCount;

    /// @param typed whether each page is a table of its own, for a reader at a terminal
    ResultPrinter(Settings settings, Output output, SchemaNames names, boolean typed) {
        this.settings = settings;
        this.output = output;
        this.names = names;
        this.typed = typed;
    }

    void print(Page page) throws InterruptedException {
        RecordFormat format = output.format();
        if (format != null) {
            printRecords(page, format);
        } else if (isFirstPage) {
            output.result("");
            printTable(page);
        } else if (!page.rows().isEmpty()) {
            printTable(page);
        }
        isFirstPage = false;
        rowCount += page.rows().size();
    }

    void printRowCount() {
        if (output.format() == null) {
            if (!typed) {
                output.result("");
            }
            output.result("(" + rowCount + " rows)");
        }
    }

    private void printRecords(Page page, RecordFormat format) {
        RecordFormatter formatter =
                new RecordFormatter(
                        format,
                        page.columns().stream().map(Column::name).toList(),
                        page.columns().stream().map(Column::type).toList());
        if (isFirstPage) {
            output.beginRecords();
            formatter.header().forEach(output::record);
        }
        page.rows().forEach(row -> output.record(formatter.row(row)));
    }

    private void printTable(Page page) throws InterruptedException {
        ValueFormatter formatter = output.formatter();
        Column first = page.columns().getFirst();
        boolean isPlan = first.keyspace().equals("system") && first.table().equals("explain");
        List<List<FormattedText>> rows = new ArrayList<>(page.rows().size());
        for (List<@Nullable ByteBuffer> cells : page.rows()) {
            List<FormattedText> row = new ArrayList<>(cells.size());
            for (int i = 0; i < cells.size(); i++) {
                row.add(
                        isPlan && cells.get(i) == null
                                ? FormattedText.plain("")
                                : formatter.value(page.columns().get(i).type(), cells.get(i)));
            }
            rows.add(row);
        }
        int width = settings.expand || settings.fit ? output.resultColumns() : 0;
        FittedTable.Content content =
                new FittedTable.Content(
                        columnNames(page.columns(), formatter),
                        rows,
                        rowCount + 1,
                        isPlan ? PLAN_TEXT_COLUMNS : 0,
                        formatter.color());
        if (settings.expand && !rows.isEmpty()) {
            FittedTable.vertical(content, width).forEach(output::result);
            return;
        }
        if (isPlan && !FittedTable.fits(content, width)) {
            content = withMeasurementsAsDetail(content);
        }
        fitted.lines(content, isFirstPage || typed, width).forEach(output::result);
        if ((typed || rows.isEmpty()) && !fitted.isVertical()) {
            output.result("");
        }
    }

    /// Most measurements of `EXPLAIN ANALYZE` are blank, so a vertical plan would be long and nearly empty.
    private static FittedTable.Content withMeasurementsAsDetail(FittedTable.Content plan) {
        List<List<FormattedText>> rows = new ArrayList<>();
        for (List<FormattedText> row : plan.rows()) {
            rows.add(row.subList(0, PLAN_TEXT_COLUMNS));
            StringJoiner measured = new StringJoiner(" ");
            for (int i = PLAN_TEXT_COLUMNS; i < row.size(); i++) {
                if (row.get(i).width() > 0) {
                    measured.add(plan.names().get(i).plain() + "=" + row.get(i).plain());
                }
            }
            if (measured.length() > 0) {
                rows.add(
                        List.of(FormattedText.plain(""), FormattedText.plain(measured.toString())));
            }
        }
        List<FormattedText> header = plan.names().subList(0, PLAN_TEXT_COLUMNS);
        return new FittedTable.Content(header, rows, 1, PLAN_TEXT_COLUMNS, plan.color());
    }

    private List<FormattedText> columnNames(List<Column> columns, ValueFormatter formatter)
            throws InterruptedException {
        List<FormattedText> texts = new ArrayList<>();
        for (Column column : columns) {
            Paint paint = Paint.COLUMN;
            if (formatter.color() && !column.table().isEmpty()) {
                Map<String, Paint> roles = names.columns(column.keyspace(), column.table());
                paint = roles.getOrDefault(column.name(), Paint.COLUMN);
            }
            texts.add(formatter.columnName(column.name(), paint));
        }
        return texts;
    }
}
