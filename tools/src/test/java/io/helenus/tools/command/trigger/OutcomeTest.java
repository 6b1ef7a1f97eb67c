package io.helenus.tools.command.trigger;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutcomeTest {
    private static final List<EventRecord> BATCH =
            Stream.of("a", "b", "c").map(id -> new EventRecord(id, 0, new byte[0])).toList();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    204 | false | ''                                                                       | SUCCESS       | 3
                    200 | false | null                                                                     | SUCCESS       | 3
                    200 | false | OK                                                                       | SUCCESS       | 3
                    200 | false | {"batchItemFailures": null}                                              | SUCCESS       | 3
                    200 | false | {"batchItemFailures": []}                                                | SUCCESS       | 3
                    200 | false | {"batchItemFailures": [{"itemIdentifier": "c"}, {"itemIdentifier": "b"}]} | RECORD_FAILED | 1
                    200 | false | {"batchItemFailures": [{"itemIdentifier": "c"}, {"itemIdentifier": "z"}]} | BATCH_FAILED  | 0
                    200 | false | {"batchItemFailures": [{"itemIdentifier": null}]}                        | BATCH_FAILED  | 0
                    200 | false | {"batchItemFailures": [{"id": "b"}]}                                     | BATCH_FAILED  | 0
                    200 | false | {"batchItemFailures": "b"}                                               | BATCH_FAILED  | 0
                    200 | false | {"errorType": "Error", "errorMessage": "secret"}                         | BATCH_FAILED  | 0
                    200 | false | {"errorMessage": "secret"}                                               | BATCH_FAILED  | 0
                    200 | true  | null                                                                     | BATCH_FAILED  | 0
                    200 | false | Task timed out after 3.00 seconds                                        | BATCH_FAILED  | 0
                    200 | false | {"batchItemFailures": [                                                  | BATCH_FAILED  | 0
                    500 | false | {}                                                                       | BATCH_FAILED  | 0
                    413 | false | ''                                                                       | BATCH_FAILED  | 0
                    302 | false | ''                                                                       | UNAVAILABLE   | 0
                    401 | false | {"errorMessage": "secret"}                                               | UNAVAILABLE   | 0
                    502 | false | <html>Bad Gateway</html>                                                 | UNAVAILABLE   | 0
                    502 | false | {"errorType": "Runtime.ExitError", "errorMessage": "secret"}             | BATCH_FAILED  | 0
                    503 | false | ''                                                                       | UNAVAILABLE   | 0
                    """)
    void onlyAnUnderstoodResponseIsASuccess(
            int status, boolean hasErrorHeader, String body, Outcome.Kind kind, int done) {
        Outcome outcome = Outcome.of(status, hasErrorHeader, body.getBytes(UTF_8), BATCH);
        assertThat(outcome.kind()).isEqualTo(kind);
        assertThat(outcome.done()).isEqualTo(done);
        assertThat(outcome.reason()).doesNotContain("secret");
    }
}
