package io.helenus.tools.lib.records;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the data files in directories as Spark, Hive and pandas write them: beside marker files, and in partition directories
/// named `column=value`.
public final class InputDirectories {
    private static final Pattern PARTITION = Pattern.compile("([^=.][^=]*)=(.*)");
    private static final String NULL_VALUE = "__HIVE_DEFAULT_PARTITION__";

    /// A file of a split export has its table's name, which may begin with an underscore.
    private static final Pattern MARKER =
            Pattern.compile("\\..*|_(?!\\w*-\\d{5,}\\.).*|.*_\\$folder\\$");

    private InputDirectories() {}

    /// The data files in a directory and in its partition directories, sorted.
    public static List<Path> files(Path directory) throws IOException {
        for (String log : List.of("_delta_log", ".hoodie")) {
            if (Files.isDirectory(directory.resolve(log))) {
                throw new IOException(
                        "%s is a table with a transaction log (%s), so its files can hold deleted rows; export it as plain Parquet"
                                .formatted(directory, log));
            }
        }
        List<Path> files = new ArrayList<>();
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : entries.sorted().toList()) {
                if (Files.isDirectory(entry) && match(PARTITION, entry).matches()) {
                    files.addAll(files(entry));
                } else if (Files.isRegularFile(entry) && !match(MARKER, entry).matches()) {
                    files.add(entry);
                }
            }
        }
        return files;
    }

    /// The values in the names of the partition directories directly above a file, by column.
    public static Map<String, @Nullable String> partitionValues(Path file) {
        Map<String, @Nullable String> values = new TreeMap<>();
        for (Path parent = file.toAbsolutePath().normalize().getParent();
                parent != null;
                parent = parent.getParent()) {
            Matcher name = match(PARTITION, parent);
            if (!name.matches()) {
                break;
            }
            values.putIfAbsent(
                    decode(name.group(1)),
                    name.group(2).equals(NULL_VALUE) ? null : decode(name.group(2)));
        }
        return values;
    }

    private static Matcher match(Pattern pattern, Path path) {
        return pattern.matcher(String.valueOf(path.getFileName()));
    }

    /// Unlike in a URL's query, a plus and a lone percent sign stand for themselves.
    private static String decode(String text) {
        return URLDecoder.decode(
                text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"),
                StandardCharsets.UTF_8);
    }
}
