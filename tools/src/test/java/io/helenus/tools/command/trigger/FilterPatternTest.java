package io.helenus.tools.command.trigger;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FilterPatternTest {
    private static final byte[] RECORD =
            """
            {"name": "Order-7", "n": 5.0, "none": null, "ok": true, "tags": ["a", "b"], "big": 9007199254740993, "a.b": {"c": 1},
             "image": {"price": {"N": "12.5"}, "code": {"S": "13"}, "lines": {"L": [{"S": "x"}, {"S": "y"}]}}}\
            """
                    .getBytes(UTF_8);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {"name": ["x", "Order-7"], "ok": [true]}                 | true
                    {"name": ["Order-7"], "ok": [false]}                     | false
                    {"n": [5]}                                               | true
                    {"n": ["5"]}                                             | false
                    {"none": [null]}                                         | true
                    {"missing": [null]}                                      | false
                    {"tags": ["b"]}                                          | true
                    {"name": [{"prefix": "Order"}]}                          | true
                    {"name": [{"suffix": "Order"}]}                          | false
                    {"name": [{"equals-ignore-case": "ORDER-7"}]}            | true
                    {"name": [{"anything-but": ["x", "Order-7"]}]}           | false
                    {"name": [{"anything-but": {"prefix": "x"}}]}            | true
                    {"missing": [{"anything-but": "x"}]}                     | false
                    {"n": [{"numeric": [">", 0, "<=", 5]}]}                  | true
                    {"n": [{"numeric": [">", 0, "<", 5]}]}                   | false
                    {"image": {"price": {"N": [{"numeric": [">", 9]}]}}}     | true
                    {"image": {"code": {"S": [{"numeric": [">", 9]}]}}}      | false
                    {"image": {"lines": {"L": {"S": ["y"]}}}}                | true
                    {"image": {"gone": {"S": [{"exists": false}]}}}          | true
                    {"image": {"code": {"S": [{"exists": false}]}}}          | false
                    {"image": {"code": [{"exists": true}]}}                  | false
                    {"image.code.S": ["13"]}                                 | true
                    {"image": {"code.S": ["14"]}}                            | false
                    {"image.price.N": [{"numeric": [">", 9]}]}               | true
                    {"image.price.N": [{"numeric": [">", 13]}]}              | false
                    {"image.price.N": ["12.5", {"numeric": [">", 13]}]}      | true
                    {"a.b": {"c": [1]}}                                      | true
                    {"name": [{"wildcard": "O*-7"}]}                         | true
                    {"big": [{"numeric": [">", 0]}]}                         | true
                    {"big": [9007199254740993]}                              | true
                    {"big": [9007199254740992]}                              | false
                    {"$or": [{"n": [1]}, {"ok": [true]}]}                    | true
                    {"$or": [{"n": [1]}, {"ok": [true]}], "tags": ["c"]}     | false
                    """)
    void matchesAsLambdaDoes(String pattern, boolean matches) {
        assertThat(FilterPattern.admits(List.of(new FilterPattern(pattern)), RECORD))
                .isEqualTo(matches);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    [1]                              | not an object
                    {}                               | Empty objects are not allowed
                    {"a": "x"}                       | must be an object or an array
                    {"a": []}                        | Empty arrays are not allowed
                    {"a": [1]} {"b": [1]}            | Trailing token
                    {"a": [{"near": 1}]}             | Unrecognized match type near
                    {"a": [{"prefix": 1}]}           | must be a string
                    {"a": [{"numeric": [">", "1"]}]} | must be numeric
                    {"a.b": [1], "a": {"b": [2]}}    | multiple times
                    """)
    void refusesAnInvalidPattern(String pattern, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new FilterPattern(pattern))
                .withMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {"eventName": ["INSERT"], "dynamodb.NewImage.a.M.b.S": ["x"]} |
                    {"dynamodb.NewImage.n.N": [{"numeric": [">", 1]}]}            |
                    {"dynamodb.NewImage.ip.S": [{"cidr": "10.0.0.0/8"}]}          |
                    {"dynamodb.OldImage": [{"exists": false}]}                    |
                    {"dynamodb.Keys.id.S": [{"exists": true}]}                    |
                    {"eventname": ["INSERT"]}                                     | no value there
                    {"eventName": ["UPDATE"]}                                     | can only be "INSERT" or
                    {"dynamodb.NewImage": [{"exists": true}]}                     | no value there
                    {"dynamodb.OldImage.a.S": ["x"]}                              | view type is NEW_IMAGE
                    {"dynamodb.NewImage.state": ["paid"]}                         | ends with its type
                    {"dynamodb.NewImage.n.N": [5]}                                | values are strings
                    {"dynamodb.NewImage.a.S": [{"numeric": [">", 1]}]}            | values are strings
                    {"dynamodb.NewImage.a.BOOL": ["true"]}                        | can only be true or false
                    {"dynamodb.Keys.a.S": ["x"]}                                  | key attributes are id
                    """)
    void refusesAConditionThatNoStreamRecordMeets(String pattern, @Nullable String reason) {
        check(pattern, new RecordShape.OfStream("NEW_IMAGE", List.of("id")), reason);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {"op": ["c", "u"], "after": {"address": {"city": ["Oslo"]}}} |
                    {"after": [null], "source.operation": ["delete"]}            |
                    {"op": ["insert"]}                                           | can only be "c" or
                    {"after": {"adress": ["x"]}}                                 | no such column
                    {"$or": [{"op": ["d"]}, {"eventName": ["REMOVE"]}]}          | no value there
                    """)
    void refusesAConditionThatNoEnvelopeMeets(String pattern, @Nullable String reason) {
        check(pattern, new RecordShape.OfEnvelope(Set.of("id", "address")), reason);
    }

    /// @param reason null if the pattern is accepted
    private static void check(String pattern, RecordShape shape, @Nullable String reason) {
        FilterPattern filter = new FilterPattern(pattern);
        if (reason == null) {
            filter.requireSatisfiable(shape);
        } else {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> filter.requireSatisfiable(shape))
                    .withMessageContaining(reason);
        }
    }

    @Test
    void filtersARecordOfAnySize() {
        byte[] record =
                "{\"text\": \"%s\", \"n\": 1}".formatted("x".repeat(21_000_000)).getBytes(UTF_8);
        assertThat(FilterPattern.admits(List.of(new FilterPattern("{\"n\": [2]}")), record))
                .isFalse();
    }
}
