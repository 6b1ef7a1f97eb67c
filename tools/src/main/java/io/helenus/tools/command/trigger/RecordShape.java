package io.helenus.tools.command.trigger;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The paths and values that the records of a table can have, against which filters are checked.
interface RecordShape {
    /// What a path can hold, apart from objects, which no condition matches.
    sealed interface Values {}

    record Any() implements Values {}

    record Text() implements Values {}

    /// @param literals in JSON
    record OneOf(List<String> literals) implements Values {}

    record Missing(String reason) implements Values {}

    /// @param path member names, joined by dots
    Values valuesAt(String path);

    /// Of [StreamRecords].
    record OfStream(String viewType, List<String> keys) implements RecordShape {
        @Override
        public Values valuesAt(String path) {
            return switch (path) {
                case "eventName" -> strings("INSERT", "MODIFY", "REMOVE");
                case "eventSource" -> strings("aws:dynamodb");
                case "userIdentity.type" -> strings("Service");
                case "userIdentity.principalId" -> strings("dynamodb.amazonaws.com");
                case "dynamodb.StreamViewType" -> strings(viewType);
                case "eventID",
                        "eventVersion",
                        "awsRegion",
                        "eventSourceARN",
                        "dynamodb.SequenceNumber" ->
                        new Text();
                case "dynamodb.ApproximateCreationDateTime", "dynamodb.SizeBytes" -> new Any();
                default -> inImage(path);
            };
        }

        private Values inImage(String path) {
            String[] names = path.split("\\.", 3);
            if (names.length < 3
                    || !names[0].equals("dynamodb")
                    || !names[1].matches("Keys|NewImage|OldImage")) {
                return new Missing("a stream's records have no value there");
            }
            if ((names[1].equals("NewImage") && !viewType.contains("NEW"))
                    || (names[1].equals("OldImage") && !viewType.contains("OLD"))) {
                return new Missing("the stream's view type is " + viewType);
            }
            if (names[1].equals("Keys")
                    && keys.stream().noneMatch(key -> isWithin(names[2], key))) {
                return new Missing("the key attributes are " + String.join(" and ", keys));
            }
            int dot = names[2].lastIndexOf('.');
            return switch (dot < 0 ? "" : names[2].substring(dot + 1)) {
                case "S", "N", "B", "SS", "NS", "BS" -> new Text();
                case "BOOL" -> new OneOf(List.of("true", "false"));
                case "NULL" -> new OneOf(List.of("true"));
                default ->
                        new Missing("the path of an attribute ends with its type, such as S or N");
            };
        }
    }

    /// Of [EnvelopeRecords].
    record OfEnvelope(Set<String> columns) implements RecordShape {
        @Override
        public Values valuesAt(String path) {
            String[] names = path.split("\\.", 2);
            return switch (names[0]) {
                case "op" -> names.length == 1 ? strings("c", "u", "d", "t", "m") : missing();
                case "ts_ms" -> names.length == 1 ? new Any() : missing();
                case "source", "message", "range" -> names.length == 1 ? missing() : new Any();
                case "transaction" -> names.length == 1 ? new OneOf(List.of("null")) : new Any();
                case "key", "before", "after" ->
                        names.length == 1 ? new OneOf(List.of("null")) : inColumn(names[1]);
                case "added", "removed", "element_ids" ->
                        names.length == 1 ? missing() : inColumn(names[1]);
                default -> missing();
            };
        }

        private Values inColumn(String path) {
            return columns.stream().anyMatch(column -> isWithin(path, column))
                    ? new Any()
                    : new Missing("the table has no such column");
        }

        private static Values missing() {
            return new Missing("the records of a CQL table have no value there");
        }
    }

    /// The name may itself contain dots.
    private static boolean isWithin(String path, String name) {
        return path.equals(name) || path.startsWith(name + ".");
    }

    private static Values strings(String... values) {
        return new OneOf(Stream.of(values).map(value -> '"' + value + '"').toList());
    }
}
