package io.helenus.test.bench.shapes;

import static io.helenus.test.bench.shapes.Values.any;

import com.datastax.oss.driver.api.core.ProtocolVersion;
import com.datastax.oss.driver.api.core.cql.BoundStatementBuilder;
import com.datastax.oss.driver.api.core.cql.ColumnDefinition;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.cql.Statement;
import com.datastax.oss.driver.api.core.type.DataType;
import com.datastax.oss.driver.api.core.type.DataTypes;
import com.datastax.oss.driver.api.core.type.codec.TypeCodec;
import com.datastax.oss.driver.api.core.type.codec.registry.CodecRegistry;
import io.helenus.tools.command.bench.profile.ValueGenerator;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A statement of a [ShapeFile], with a generator for each of its values. The first call prepares it; then any thread.
final class StatementTemplate {
    private static final Pattern NUMBER = Pattern.compile("(n|r|any|\\d+)((?: *[-+*/%] *\\d+)*)");
    private static final Pattern OPERATION = Pattern.compile("([-+*/%]) *(\\d+)");
    private static final Pattern SIZE = Pattern.compile("size (\\d+)");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^}]*)}");

    /// Random values are generated in advance, since the client shares its cores with the servers.
    private static final int POOL_VALUES_MAX = 8_192;

    private static final int POOL_BYTES_MAX = 8 << 20;

    /// @param n counts the requests
    /// @param r is random, and the same for all values of a request
    private record Request(int n, int r) {}

    private final Server server;
    private final String cql;
    private final Map<String, String> values;
    private final boolean isPrepared;
    private volatile @Nullable Function<Request, Statement<?>> statements;

    StatementTemplate(
            Server server, String cql, @Nullable Map<String, String> values, boolean isPrepared) {
        this.server = server;
        this.cql = cql;
        this.values = values == null ? Map.of() : values;
        this.isPrepared = isPrepared;
    }

    Statement<?> statement(int n) {
        Function<Request, Statement<?>> known = statements;
        if (known == null) {
            known = isPrepared ? prepare() : text(cql).andThen(SimpleStatement::newInstance);
            statements = known;
        }
        return known.apply(new Request(n, any(Integer.MAX_VALUE)));
    }

    private Function<Request, Statement<?>> prepare() {
        PreparedStatement prepared = server.session.prepare(cql);
        Set<String> unused = new HashSet<>(values.keySet());
        List<Function<Request, ByteBuffer>> markers = new ArrayList<>();
        for (ColumnDefinition marker : prepared.getVariableDefinitions()) {
            String name = marker.getName().asInternal();
            unused.remove(name);
            markers.add(generator(marker.getType(), values.get(name)));
        }
        if (!unused.isEmpty()) {
            throw new IllegalArgumentException("No marker is named " + unused + " in " + cql);
        }
        return request -> {
            BoundStatementBuilder bound = prepared.boundStatementBuilder();
            for (int i = 0; i < markers.size(); i++) {
                bound = bound.setBytesUnsafe(i, markers.get(i).apply(request));
            }
            return bound.build();
        };
    }

    private static Function<Request, ByteBuffer> generator(DataType type, @Nullable String value) {
        TypeCodec<Object> codec = CodecRegistry.DEFAULT.codecFor(type);
        Function<Object, ByteBuffer> encoder =
                each -> Objects.requireNonNull(codec.encode(each, ProtocolVersion.DEFAULT));
        if (value == null) {
            return random(ValueGenerator.of(type), encoder);
        }
        Matcher size = SIZE.matcher(value);
        if (size.matches()) {
            return random(ValueGenerator.ofSize(type, Integer.parseInt(size.group(1))), encoder);
        }
        if (NUMBER.matcher(value).matches()) {
            ValueGenerator generator = ValueGenerator.of(type);
            ToLongFunction<Request> number = number(value);
            return request -> encoder.apply(generator.pick(number.applyAsLong(request)));
        }
        return type.equals(DataTypes.TEXT) || type.equals(DataTypes.ASCII)
                ? text(value).andThen(encoder)
                : text(value).andThen(codec::parse).andThen(encoder);
    }

    private static Function<Request, ByteBuffer> random(
            ValueGenerator generator, Function<Object, ByteBuffer> encoder) {
        List<ByteBuffer> pool = new ArrayList<>();
        for (int bytes = 0; bytes < POOL_BYTES_MAX && pool.size() < POOL_VALUES_MAX; ) {
            pool.add(encoder.apply(generator.pick(ThreadLocalRandom.current().nextLong())));
            bytes += pool.getLast().remaining();
        }
        return _ -> pool.get(any(pool.size())).duplicate();
    }

    private static Function<Request, String> text(String template) {
        List<Function<Request, Object>> parts = new ArrayList<>();
        Matcher placeholder = PLACEHOLDER.matcher(template);
        int from = 0;
        for (; placeholder.find(); from = placeholder.end()) {
            String before = template.substring(from, placeholder.start());
            parts.add(_ -> before);
            parts.add(placeholder(placeholder.group(1)));
        }
        String rest = template.substring(from);
        return request -> {
            StringBuilder text = new StringBuilder(2 * template.length());
            parts.forEach(part -> text.append(part.apply(request)));
            return text.append(rest).toString();
        };
    }

    private static Function<Request, Object> placeholder(String name) {
        return switch (name) {
            case "word" -> _ -> Values.word();
            case "uuid" -> _ -> Values.uuid();
            default -> number(name)::applyAsLong;
        };
    }

    private static ToLongFunction<Request> number(String expression) {
        Matcher parts = NUMBER.matcher(expression);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "Expected a number such as n/10 or r%100+1, but found: " + expression);
        }
        ToLongFunction<Request> result =
                switch (parts.group(1)) {
                    case "n" -> Request::n;
                    case "r" -> Request::r;
                    case "any" -> _ -> any(Integer.MAX_VALUE);
                    case String digits -> _ -> Long.parseLong(digits);
                };
        for (Matcher operation = OPERATION.matcher(parts.group(2)); operation.find(); ) {
            ToLongFunction<Request> left = result;
            long right = Long.parseLong(operation.group(2));
            result =
                    switch (operation.group(1)) {
                        case "+" -> request -> left.applyAsLong(request) + right;
                        case "-" -> request -> left.applyAsLong(request) - right;
                        case "*" -> request -> left.applyAsLong(request) * right;
                        case "/" -> request -> left.applyAsLong(request) / right;
                        default -> request -> left.applyAsLong(request) % right;
                    };
        }
        return result;
    }
}
