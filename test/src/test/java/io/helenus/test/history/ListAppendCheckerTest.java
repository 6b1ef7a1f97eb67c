package io.helenus.test.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.helenus.test.history.Anomaly.Kind;
import io.helenus.test.history.Operation.Append;
import io.helenus.test.history.Operation.Outcome;
import io.helenus.test.history.Operation.Read;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Written-out histories. `1-4 ok x=1,2 y+3` began at 1, was acknowledged at 4, read `[1, 2]` in x and appended 3 to y.
/// `fail` is an abort and `?` an unknown outcome.
final class ListAppendCheckerTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    serial                       | 1-2 ok x= x+1 y+1; 3-4 ok x=1 x+2; 5-6 ok x=1,2 y=1
                    concurrent, reordered        | 1-4 ok x+1; 2-5 ok x+2; 6-7 ok x=2,1
                    read before concurrent write | 1-4 ok x+1 y+1; 2-3 ok x= y=; 5-6 ok x=1 y=1
                    ends as the next begins      | 1-2 ok x+1; 2-3 ok x=; 4-5 ok x=1
                    two appends to one key       | 1-2 ok x+1 x+2; 3-4 ok x=1,2
                    abort without effect         | 1-2 fail x+1; 3-4 ok x=
                    unknown, never applied       | 1-2 ? x+1 y+1; 3-4 ok x= y=
                    unknown, applied much later  | 1-2 ? x+1 y+1; 3-4 ok x= x+2; 5-6 ok x=2,1 y=1
                    write after the last read    | 1-2 ok x=; 3-4 ok x+1
                    """)
    void aStrictlySerializableHistoryPasses(String name, String history) {
        assertThat(check(history)).as(name).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    value of another key  | GARBAGE_READ       | 1-2 ok y+1; 3-4 ok x=1
                    retry applied twice   | DUPLICATE_APPEND   | 1-2 ? x+1; 3-4 ok x=1,1
                    aborted read          | ABORTED_READ       | 1-2 fail x+1; 3-4 ok x=1
                    read between appends  | INTERMEDIATE_READ  | 1-4 ok x+1 x+2; 2-3 ok x=1; 5-6 ok x=1,2
                    second append missing | INTERMEDIATE_READ  | 1-4 ? x+1 x+2; 5-6 ok x=1
                    appends reversed      | INTERMEDIATE_READ  | 1-2 ok x+1 x+2; 3-4 ok x=2,1
                    appends interleaved   | INTERMEDIATE_READ  | 1-3 ok x+1 x+2; 2-4 ok x+3; 5-6 ok x=1,3,2
                    overwritten append    | INCOMPATIBLE_ORDER | 1-9 ok x+1; 1-9 ok x+2; 2-3 ok x=1; 4-5 ok x=2
                    lost append           | LOST_APPEND        | 1-2 ok x+1; 1-2 ok x+2; 3-4 ok x=2
                    """)
    void anImpossibleReadIsFound(String name, Kind kind, String history) {
        assertThat(check(history)).as(name).map(Anomaly::kind).contains(kind);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    write cycle           | write-write write-write | 1-4 ok x+1 y+1; 2-3 ok x+2 y+2; 5-6 ok x=1,2 y=2,1
                    circular information  | write-read write-read   | 1-4 ok y=1 x+1; 2-3 ok x=1 y+1
                    read of own append    | write-read              | 1-2 ok x=1 x+1
                    fractured read        | write-read read-write   | 1-4 ok x+1 y+1; 2-3 ok x=1 y=
                    half-applied unknown  | write-read read-write   | 1-2 ? x+1 y+1; 3-4 ok x=1 y=
                    lost update           | write-write read-write  | 1-4 ok x= x+1; 2-3 ok x= x+2; 5-6 ok x=1,2
                    write skew            | read-write read-write   | 1-4 ok x= y+1; 2-3 ok y= x+1
                    stale read            | read-write real-time    | 1-2 ok x+1; 3-4 ok x=; 5-6 ok x=1
                    read from the future  | write-read real-time    | 1-2 ok x=1; 3-4 ? x+1
                    appends out of order  | write-write real-time   | 1-2 ok x+1; 3-4 ok x+2; 5-6 ok x=2,1
                    unknown seen, then not | write-read real-time read-write | 1-2 ? x+1; 3-4 ok x=1; 5-6 ok x=
                    long fork | write-read read-write write-read read-write | 1-9 ok x+1; 1-9 ok y+1; 1-9 ok x=1 y=; 1-9 ok x= y=1
                    """)
    void aCycleIsFound(String name, String dependencies, String history) {
        Anomaly anomaly = check(history).orElseThrow();

        assertThat(anomaly.kind()).as(name).isEqualTo(Kind.CYCLE);
        assertThat(anomaly.explanation().lines().skip(1))
                .map(line -> line.substring(line.indexOf('(') + 1, line.indexOf(')')))
                .containsExactlyInAnyOrder(dependencies.split(" "));
    }

    @Test
    void aCounterexampleNamesOnlyTheOperationsThatMatter() {
        String history =
                "1-2 ok x+1; 3-4 ok y+1; 5-6 ok z=; 7-8 ok x= y=1; 9-10 ok x=1 y=1; 1-9 ok z=";

        assertThat(check(history).orElseThrow())
                .hasToString(
                        """
                        CYCLE: no serial order exists, because
                          T2 precedes T4: T4 read 1 in y (write-read)
                          T4 precedes T1: T4 read x without 1 (read-write)
                          T1 precedes T2: T1 ended before T2 began (real-time)
                        where
                          T2 (COMMITTED, 3 to 4): [y += 1]
                          T4 (COMMITTED, 7 to 8): [x = [], y = [1]]
                          T1 (COMMITTED, 1 to 2): [x += 1]\
                        """);
    }

    @Test
    void aChainOfRealTimeDependenciesIsShownAsOne() {
        Anomaly anomaly =
                check("1-2 ok x+1; 3-4 ok y=; 5-6 ok y=; 7-8 ok x=; 9-10 ok x=1").orElseThrow();

        assertThat(anomaly.operations()).map(Operation::name).containsExactly("T4", "T1");
    }

    @Test
    void aValueMayBeAppendedOnlyOnce() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> check("1-2 ok x+1; 3-4 ok x+1"))
                .withMessage("The history has x += 1 twice");
    }

    private static Optional<Anomaly> check(String text) {
        List<Operation> history = new ArrayList<>();
        for (String operation : text.split("; ", -1)) {
            history.add(parse("T" + (history.size() + 1), List.of(operation.split(" "))));
        }
        return ListAppendChecker.check(history);
    }

    private static Operation parse(String name, List<String> words) {
        String[] times = words.getFirst().split("-", -1);
        Outcome outcome =
                switch (words.get(1)) {
                    case "ok" -> Outcome.COMMITTED;
                    case "fail" -> Outcome.ABORTED;
                    default -> Outcome.UNKNOWN;
                };
        List<Read> reads = new ArrayList<>();
        List<Append> appends = new ArrayList<>();
        for (String step : words.subList(2, words.size())) {
            String key = step.substring(0, 1);
            List<Integer> values =
                    Arrays.stream(step.substring(2).split(","))
                            .filter(value -> !value.isEmpty())
                            .map(Integer::valueOf)
                            .toList();
            if (step.charAt(1) == '=') {
                reads.add(new Read(key, values));
            } else {
                appends.add(new Append(key, values.getFirst()));
            }
        }
        return new Operation(
                name, Long.parseLong(times[0]), Long.parseLong(times[1]), outcome, reads, appends);
    }
}
