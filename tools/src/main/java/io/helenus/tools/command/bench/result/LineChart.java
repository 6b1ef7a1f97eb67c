package io.helenus.tools.command.bench.result;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleFunction;
import java.util.function.ToDoubleFunction;

/// A line chart as inline SVG. The style sheet of the report colours its lines.
final class LineChart {
    private static final int WIDTH = 520;
    private static final int HEIGHT = 250;
    private static final int LEFT = 58;
    private static final int RIGHT = WIDTH - 38;
    private static final int TOP = 10;
    private static final int BOTTOM = HEIGHT - 26;
    private static final int TICKS = 5;

    /// A longer series is thinned by keeping the highest of neighbouring points.
    private static final int POINTS_MAX = 1_000;

    record Point(double x, double y) {}

    /// @param style its CSS classes
    record Series(String name, String style, List<Point> points) {}

    /// Tick `i` is at `(first + i) * step`; on a logarithmic axis these are exponents.
    private record Axis(long first, long last, double step, DoubleFunction<String> label) {
        static Axis linear(double maximum) {
            double rough = Math.max(maximum, 1e-3) / TICKS;
            double power = Math.pow(10, Math.floor(Math.log10(rough)));
            double step =
                    power
                            * (rough <= power
                                    ? 1
                                    : rough <= 2 * power ? 2 : rough <= 5 * power ? 5 : 10);
            // The last interval of a run ends a moment after a whole second, which is not worth
            // another tick.
            return new Axis(
                    0,
                    Math.max(1, (long) Math.ceil(maximum / step - 0.05)),
                    step,
                    LineChart::plain);
        }

        static Axis decades(double minimum, double maximum, DoubleFunction<String> label) {
            long first = (long) Math.floor(minimum);
            return new Axis(first, Math.max(first + 1, (long) Math.ceil(maximum)), 1, label);
        }

        double position(double value, int from, int to) {
            return from + (value / step - first) / (last - first) * (to - from);
        }
    }

    private LineChart() {}

    /// Seconds against values from zero.
    static String overTime(String title, List<Series> series) {
        return draw(
                title,
                series,
                Axis.linear(max(series, Point::x)),
                Axis.linear(max(series, Point::y)));
    }

    /// Seconds against milliseconds on a logarithmic axis.
    static String latencyOverTime(String title, List<Series> series) {
        List<Series> exponents = logarithms(series);
        return draw(title, exponents, Axis.linear(max(series, Point::x)), latencyAxis(exponents));
    }

    /// The number of nines of a percentile against milliseconds on a logarithmic axis.
    static String percentiles(String title, List<Series> series) {
        List<Series> exponents = logarithms(series);
        Axis nines =
                Axis.decades(
                        0, max(series, Point::x), n -> plain(100 - 100 / Math.pow(10, n)) + "%");
        return draw(title, exponents, nines, latencyAxis(exponents));
    }

    private static Axis latencyAxis(List<Series> exponents) {
        return Axis.decades(
                -max(exponents, point -> -point.y()),
                max(exponents, Point::y),
                exponent -> plain(Math.pow(10, exponent)));
    }

    private static List<Series> logarithms(List<Series> series) {
        return series.stream()
                .map(each ->
                        new Series(
                                each.name(),
                                each.style(),
                                each.points().stream()
                                        .filter(point -> point.y() > 0)
                                        .map(point -> new Point(point.x(), Math.log10(point.y())))
                                        .toList()))
                .toList();
    }

    private static double max(List<Series> series, ToDoubleFunction<Point> coordinate) {
        return series.stream()
                .flatMap(each -> each.points().stream())
                .mapToDouble(coordinate)
                .max()
                .orElse(0);
    }

    private static String draw(String title, List<Series> series, Axis x, Axis y) {
        StringBuilder svg = new StringBuilder();
        String caption = HtmlReport.escape(title);
        append(
                svg,
                "<figure><figcaption>%s</figcaption><svg viewBox='0 0 %d %d' role='img' aria-label='%s'>",
                caption,
                WIDTH,
                HEIGHT,
                caption);
        for (long tick = x.first(); tick <= x.last(); tick++) {
            double at = x.position(tick * x.step(), LEFT, RIGHT);
            append(svg, "<path class='grid' d='M%.1f %dV%d'/>", at, TOP, BOTTOM);
            append(
                    svg,
                    "<text x='%.1f' y='%d' text-anchor='middle'>%s</text>",
                    at,
                    HEIGHT - 8,
                    x.label().apply(tick * x.step()));
        }
        for (long tick = y.first(); tick <= y.last(); tick++) {
            double at = y.position(tick * y.step(), BOTTOM, TOP);
            append(svg, "<path class='grid' d='M%d %.1fH%d'/>", LEFT, at, RIGHT);
            append(
                    svg,
                    "<text x='%d' y='%.1f' text-anchor='end'>%s</text>",
                    LEFT - 6,
                    at + 4,
                    y.label().apply(tick * y.step()));
        }
        for (Series each : series) {
            append(svg, "<polyline class='line %s' points='", each.style());
            for (Point point : thin(each.points())) {
                append(
                        svg,
                        "%.1f,%.1f ",
                        x.position(point.x(), LEFT, RIGHT),
                        y.position(point.y(), BOTTOM, TOP));
            }
            svg.append("'/>");
        }
        svg.append("</svg><ul class='legend'>");
        for (Series each : series) {
            append(
                    svg,
                    "<li><svg viewBox='0 0 26 8'><path class='line %s' d='M1 4H25'/></svg>%s</li>",
                    each.style(),
                    HtmlReport.escape(each.name()));
        }
        return svg.append("</ul></figure>\n").toString();
    }

    private static List<Point> thin(List<Point> points) {
        if (points.size() == 1) {
            return List.of(points.getFirst(), points.getFirst()); // drawn as a dot
        }
        int group = Math.max(1, Math.ceilDiv(points.size(), POINTS_MAX));
        List<Point> kept = new ArrayList<>();
        for (int i = 0; i < points.size(); i += group) {
            kept.add(
                    points.subList(i, Math.min(points.size(), i + group)).stream()
                            .max(Comparator.comparingDouble(Point::y))
                            .orElseThrow());
        }
        return kept;
    }

    private static String plain(double value) {
        return value >= 1_000 || !Double.isFinite(value)
                ? Numbers.rounded(value)
                : new BigDecimal(value, new MathContext(12)).stripTrailingZeros().toPlainString();
    }

    @SuppressWarnings("AnnotateFormatMethod") // the annotation is no dependency of this module
    private static void append(StringBuilder svg, String format, Object... arguments) {
        svg.append(String.format(Locale.ROOT, format, arguments));
    }
}
