package io.helenus.test.where;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// One random table, of which servers are asked random statements. What they answer is compared with what
/// the statements mean, and the servers with each other. All of it is determined by the seed.
final class Trial {
    static final char REFUSED = 'x';
    static final char ANSWERED = '.';
    static final char UNKNOWN = '?';
    private static final int ROWS = 30;
    private static final int WRITES_BETWEEN_ROWS = 4;

    private final Random random;
    private final RandomTable table;
    private final PlainRows content;
    private final String name;
    private final List<Server> servers;
    private final List<Question> questions = new ArrayList<>();
    private final StringBuilder verdicts = new StringBuilder();
    private final List<String> differences = new ArrayList<>();
    private final Map<String, Integer> words = new HashMap<>();
    private int timestamp = 1;

    /// @param servers the one that is tried, and the one that is right, if there is one
    Trial(long seed, String name, List<Server> servers) {
        this.name = name;
        this.servers = servers;
        random = new Random(seed * 0x9E37_79B9_7F4A_7C15L);
        table = new RandomTable(random);
        content = new PlainRows(table);
    }

    /// For each statement whether the last server refused it; `?` if it does not know.
    String verdicts() {
        return verdicts.toString();
    }

    /// The statements on whose refusal another's verdicts differ. They end where it stopped.
    List<String> refusedOtherwise(String others) {
        List<String> otherwise = new ArrayList<>();
        for (int i = 0; i < others.length(); i++) {
            char verdict = others.charAt(i);
            if (verdict != UNKNOWN
                    && verdicts.charAt(i) != UNKNOWN
                    && verdict != verdicts.charAt(i)) {
                otherwise.add(questions.get(i).toString());
            }
        }
        return otherwise;
    }

    /// For people.
    List<String> differences() {
        return differences;
    }

    /// Pairs of different messages for the same mistake.
    Map<String, Integer> words() {
        return words;
    }

    void run(int selects, int writes) throws IOException {
        String create = table.create(name);
        for (Server server : servers) {
            require(server.ask(new Question(create)), create);
        }
        insert(ROWS);
        List<RandomSelect> all = new ArrayList<>();
        for (int i = 0; i < selects; i++) {
            all.add(new RandomSelect(random, table, name));
        }
        List<Question> questions = all.stream().map(RandomSelect::question).toList();
        List<List<Answer>> answers = new ArrayList<>();
        for (Server server : servers) {
            answers.add(server.ask(questions));
        }
        for (int i = 0; i < selects; i++) {
            int number = i;
            RandomSelect select = all.get(i);
            compare(
                    select.question(),
                    answers.stream().map(each -> each.get(number)).toList(),
                    select.isBeyondPeer(),
                    select.hasMeaning() ? select.rows(content) : null);
        }
        for (int i = 0; i < writes && write(); i++) {
            if (i % WRITES_BETWEEN_ROWS == 0) {
                insert(ROWS / 4);
            }
        }
        for (Server server : servers) {
            require(server.ask(new Question("DROP TABLE " + name)), "DROP TABLE");
        }
    }

    private static void require(Answer answer, String cql) {
        if (answer.isRefusal()) {
            throw new IllegalStateException(cql + ": " + answer);
        }
    }

    private List<Answer> askAll(Question question) throws IOException {
        List<Answer> answers = new ArrayList<>();
        for (Server server : servers) {
            answers.add(server.ask(question));
        }
        return answers;
    }

    private void insert(int rows) throws IOException {
        List<Question> inserts = new ArrayList<>();
        for (int i = 0; i < rows; i++) {
            Map<Column, @Nullable Object> values = new HashMap<>();
            boolean ofPartition = !table.clustering.isEmpty() && random.nextInt(15) == 0;
            for (Column column : table.columns()) {
                if ((column.isKey() || random.nextInt(4) > 0)
                        && (!ofPartition || column.isOfPartition())) {
                    values.put(column, column.random(random));
                }
            }
            List<Column> given = List.copyOf(values.keySet());
            inserts.add(
                    new Question(
                            "INSERT INTO %s (%s) VALUES (%s) USING TIMESTAMP %d"
                                    .formatted(
                                            name,
                                            given.stream()
                                                    .map(Column::name)
                                                    .collect(Collectors.joining(", ")),
                                            given.stream()
                                                    .map(_ -> "?")
                                                    .collect(Collectors.joining(", ")),
                                            timestamp++),
                            given.stream()
                                    .map(column ->
                                            Bound.of(
                                                    column.type()
                                                            .bytes(
                                                                    Objects.requireNonNull(
                                                                            values.get(column),
                                                                            column.name()))))
                                    .toList()));
            boolean onlyKey =
                    given.stream().allMatch(column -> column.role() == Column.Role.PARTITION);
            if (ofPartition && onlyKey) {
                inserts.removeLast();
            } else {
                content.write(values, true);
            }
        }
        for (Server server : servers) {
            server.ask(inserts).forEach(answer -> require(answer, inserts.getFirst().cql()));
        }
    }

    /// @return false if the servers have no longer the same rows
    private boolean write() throws IOException {
        RandomWrite write = new RandomWrite(random, table, name, timestamp++);
        if (write.isBeyondPeer()) {
            return true; // not asked: the two would have different rows from here on
        }
        String before = rows();
        List<Answer> answers = askAll(write.question());
        int known = differences.size();
        compare(write.question(), answers, false, write.hasMeaning() ? List.of() : null);
        if (answers.stream().anyMatch(answer -> !answer.isRefusal())) {
            if (!write.hasMeaning() || answers.stream().anyMatch(Answer::isRefusal)) {
                return false;
            }
            write.apply(content);
        }
        Question all = new Question("SELECT * FROM " + name);
        List<String> expected = new ArrayList<>();
        for (PlainRows.Partition partition : content.partitions()) {
            if (partition.rows.isEmpty()) {
                expected.add(Answer.row(table.columns(), partition));
            }
            partition.rows.forEach(row -> expected.add(Answer.row(table.columns(), row)));
        }
        List<Answer> after = askAll(all);
        if (differences.size() == known
                && after.stream().anyMatch(answer -> !answer.rows().equals(expected))) {
            differences.add(
                    "%s%n%s%n%safter it%n  expected %s%n%s"
                            .formatted(
                                    write.question(),
                                    table.create(name),
                                    before,
                                    String.join("\n    ", expected),
                                    texts(after)));
        }
        return differences.size() == known;
    }

    private String rows() {
        StringBuilder rows = new StringBuilder();
        for (PlainRows.Partition partition : content.partitions()) {
            List<? extends PlainRows.Values> all =
                    partition.rows.isEmpty() ? List.of(partition) : partition.rows;
            for (PlainRows.Values row : all) {
                for (Column column : table.columns()) {
                    Object value = row.get(column);
                    rows.append(value == null ? "null" : column.type().literal(value)).append("  ");
                }
                rows.append('\n');
            }
        }
        return rows.toString();
    }

    private static String texts(List<Answer> answers) {
        return answers.stream().map(answer -> "  was " + answer).collect(Collectors.joining("\n"));
    }

    /// @param expected rows of a statement that is valid; null if nobody knows
    private void compare(
            Question question,
            List<Answer> all,
            boolean beyondPeer,
            @Nullable List<String> expected) {
        List<Answer> answers = all;
        Answer right = answers.getLast();
        questions.add(question);
        boolean alone = answers.size() == 1;
        boolean failed = right.errorCode() == Answer.SERVER_ERROR;
        verdicts.append(beyondPeer || failed ? UNKNOWN : right.isRefusal() ? REFUSED : ANSWERED);
        if (!alone && (beyondPeer || failed)) {
            // It has failed: then the answer is right if it is the expected one, and so is a
            // refusal.
            answers = answers.subList(0, 1);
        }
        Answer first = answers.getFirst();
        if (expected == null && first.isRefusal() != right.isRefusal() && first.rows().isEmpty()) {
            return; // null or nothing for a value, which one of them has not come to look at
        }
        boolean same =
                answers.stream()
                        .allMatch(answer ->
                                answer.isRefusal() == first.isRefusal()
                                        && answer.rows().equals(first.rows()));
        same &= first.errorCode() != Answer.SERVER_ERROR;
        if (same && (first.isRefusal() || expected == null || first.rows().equals(expected))) {
            if (first.isRefusal() && !answers.getFirst().error().equals(right.error())) {
                words.merge(answers.getFirst().error() + "\n  " + right.error(), 1, Integer::sum);
            }
            return;
        }
        differences.add(
                "%s%n%s%n%s%s%n  expected %s"
                        .formatted(
                                question,
                                table.create(name),
                                rows(),
                                texts(answers),
                                expected == null
                                        ? "anything"
                                        : expected.size()
                                                + " rows\n    "
                                                + String.join("\n    ", expected)));
    }
}
