package io.helenus.tools.command.trigger;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import software.amazon.event.ruler.JsonRuleCompiler;
import software.amazon.event.ruler.Machine;
import software.amazon.event.ruler.MatchType;
import software.amazon.event.ruler.Patterns;
import software.amazon.event.ruler.ValuePatterns;

/// A filter pattern of Lambda's event source mappings, matched by Event Ruler, the library behind EventBridge. Any thread.
final class FilterPattern {
    private static final String RULE = "filter";

    /// One for each combination of the branches of `$or`, with the alternatives of each dotted path.
    private final List<Map<String, List<Patterns>>> rules;

    private final Machine machine = Machine.builder().build();

    /// The paths that have the operator `numeric`.
    private final Set<String> numericPaths = new HashSet<>();

    /// @throws IllegalArgumentException that says what is wrong
    FilterPattern(String text) {
        try {
            findNumericPaths("", RecordJson.parse(text.getBytes(StandardCharsets.UTF_8)));
            // With overriding, all but the last condition on a path would be ignored.
            rules = JsonRuleCompiler.compile(text, false);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(e.getOriginalMessage(), e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        rules.forEach(rule -> machine.addPatternRule(RULE, rule));
    }

    private void findNumericPaths(String path, JsonNode pattern) {
        if (pattern.isArray()) {
            pattern.forEach(each -> findNumericPaths(path, each));
        }
        for (Map.Entry<String, JsonNode> member : pattern.properties()) {
            String name = member.getKey();
            if (name.equals("numeric") && member.getValue().path(1).isNumber()) {
                numericPaths.add(path);
            }
            findNumericPaths(name.equals("$or") ? path : child(path, name), member.getValue());
        }
    }

    private static String child(String path, String name) {
        return path.isEmpty() ? name : path + "." + name;
    }

    /// Whether a record matches one of the patterns, or there are none.
    static boolean admits(List<FilterPattern> patterns, byte[] json) {
        if (patterns.isEmpty()) {
            return true;
        }
        JsonNode record = RecordJson.of(json);
        return patterns.stream().anyMatch(pattern -> pattern.matches(record));
    }

    private boolean matches(JsonNode record) {
        JsonNode event = numericPaths.isEmpty() ? record : withDoubles("", record);
        return !machine.rulesForJSONEvent(event).isEmpty();
    }

    /// Event Ruler compares only JSON numbers that a double holds exactly. That would drop DynamoDB's numbers, which are strings, and
    /// large `bigint` values. So a value that `numeric` tests becomes an array of itself and the nearest double.
    private JsonNode withDoubles(String path, JsonNode value) {
        if (value instanceof ObjectNode members) {
            ObjectNode copy = members.objectNode();
            members.forEachEntry(
                    (name, each) -> copy.set(name, withDoubles(child(path, name), each)));
            return copy;
        }
        if (value instanceof ArrayNode elements) {
            ArrayNode copy = elements.arrayNode();
            elements.forEach(each -> copy.add(withDoubles(path, each)));
            return copy;
        }
        if (!numericPaths.contains(path) || !(value.isNumber() || isItemNumber(path))) {
            return value;
        }
        try {
            double nearest = new BigDecimal(value.asText()).doubleValue();
            return RecordJson.array()
                    .add(value)
                    .add(Math.clamp(nearest, -Double.MAX_VALUE, Double.MAX_VALUE));
        } catch (NumberFormatException _) {
            return value; // a CQL column that is named like DynamoDB's type
        }
    }

    private static boolean isItemNumber(String path) {
        return path.endsWith(".N") || path.endsWith(".NS");
    }

    /// @throws IllegalArgumentException if no record of this shape can meet one of the conditions
    void requireSatisfiable(RecordShape shape) {
        for (Map<String, List<Patterns>> rule : rules) {
            new TreeMap<>(rule)
                    .forEach((path, alternatives) -> {
                        if (alternatives.stream()
                                .noneMatch(each -> each.type() == MatchType.ABSENT)) {
                            requireSatisfiable(path, alternatives, shape.valuesAt(path));
                        }
                    });
        }
    }

    private void requireSatisfiable(
            String path, List<Patterns> alternatives, RecordShape.Values values) {
        String obstacle =
                switch (values) {
                    case RecordShape.Any _ -> null;
                    case RecordShape.Missing(String reason) -> reason;
                    case RecordShape.Text _ ->
                            alternatives.stream().anyMatch(each -> canMatchText(path, each))
                                    ? null
                                    : "its values are strings";
                    case RecordShape.OneOf(List<String> literals) ->
                            matchesOneOf(alternatives, literals)
                                    ? null
                                    : "it can only be " + String.join(" or ", literals);
                };
        if (obstacle != null) {
            throw new IllegalArgumentException(
                    "the condition on '%s' matches no record, because %s"
                            .formatted(path, obstacle));
        }
    }

    /// An IP address and `cidr` are ranges, too.
    private boolean canMatchText(String path, Patterns alternative) {
        boolean isNumeric = numericPaths.contains(path);
        return switch (alternative.type()) {
            case EXACT -> ((ValuePatterns) alternative).pattern().startsWith("\"");
            case NUMERIC_EQ -> isNumeric && isItemNumber(path);
            case NUMERIC_RANGE -> !isNumeric || isItemNumber(path);
            default -> true;
        };
    }

    private static boolean matchesOneOf(List<Patterns> alternatives, List<String> literals) {
        Machine single = Machine.builder().build();
        single.addPatternRule(RULE, Map.of("value", alternatives));
        String event = "{\"value\": [%s]}".formatted(String.join(",", literals));
        return !single.rulesForJSONEvent(RecordJson.of(event.getBytes(StandardCharsets.UTF_8)))
                .isEmpty();
    }
}
