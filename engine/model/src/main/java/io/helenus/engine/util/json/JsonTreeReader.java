package io.helenus.engine.util.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.io.NumberInput;
import io.helenus.engine.util.budget.Charge;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Builds a [Json] tree from the tokens of Jackson's parser, and charges it to the request.
///
/// Errors give a position. They omit Jackson's message, which quotes whole tokens: a token may be a password.
final class JsonTreeReader {
    private static final int DEPTH_MAX = 64;
    private static final int DIGITS_MAX = 1_000;
    private static final int VALUE_BYTES = 48;

    /// How many digits a `double` always keeps.
    private static final int DOUBLE_DIGITS = 15;

    private static final Pattern ZERO = Pattern.compile("-?[0.]+([eE].*)?");

    // Names may be clients' data, so they must not stay in a shared symbol table. Callers limit the
    // text's length.
    private static final JsonFactory FACTORY =
            JsonFactory.builder()
                    .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
                    .streamReadConstraints(
                            StreamReadConstraints.builder()
                                    .maxNameLength(Integer.MAX_VALUE)
                                    .maxStringLength(Integer.MAX_VALUE)
                                    .maxNumberLength(Integer.MAX_VALUE)
                                    .build())
                    .build();

    private final JsonParser in;
    private final boolean isLenient;

    private JsonTreeReader(JsonParser in, boolean isLenient) {
        this.in = in;
        this.isLenient = isLenient;
    }

    /// @param consumer gets the members of the outermost object, which then stays empty
    static Json read(String text, boolean isLenient, @Nullable BiConsumer<String, Json> consumer) {
        try (JsonParser in = FACTORY.createParser(text)) {
            if (in.nextToken() == null) {
                throw new IllegalArgumentException("not valid JSON: the text is empty");
            }
            JsonTreeReader reader = new JsonTreeReader(in, isLenient);
            Json value = reader.value(0, consumer);
            if (in.nextToken() != null) {
                throw new IllegalArgumentException(reader.expected("nothing more"));
            }
            return value;
        } catch (JsonProcessingException e) {
            long offset = e.getLocation().getCharOffset();
            throw new IllegalArgumentException(
                    e.getOriginalMessage().startsWith("Unexpected end-of-input")
                            ? "not valid JSON: the text is incomplete"
                            : "not valid JSON: syntax error near character "
                                    + Math.min(offset + 1, text.length()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Json value(int depth, @Nullable BiConsumer<String, Json> consumer) throws IOException {
        Charge.memory(VALUE_BYTES, "a JSON document");
        if (depth > DEPTH_MAX) {
            throw beyondLimit("at most %s levels".formatted(DEPTH_MAX));
        }
        return switch (in.currentToken()) {
            case START_OBJECT -> members(depth, consumer);
            case START_ARRAY -> items(depth);
            case VALUE_STRING -> new Json.Text(in.getText());
            case VALUE_NUMBER_INT -> whole();
            case VALUE_NUMBER_FLOAT -> real();
            case VALUE_TRUE, VALUE_FALSE -> new Json.Bool(in.getBooleanValue());
            default -> new Json.Nothing();
        };
    }

    private Json members(int depth, @Nullable BiConsumer<String, Json> consumer)
            throws IOException {
        Charge.memory(2 * VALUE_BYTES, "a JSON document");
        Json.Members members = Json.object();
        BiConsumer<String, Json> target = consumer == null ? members::put : consumer;
        for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
            if (!isLenient && members.get(name) != null) {
                throw new IllegalArgumentException(
                        expected("a name other than '%s', which came before".formatted(name)));
            }
            in.nextToken();
            target.accept(name, value(depth + 1, null));
        }
        return members;
    }

    private Json items(int depth) throws IOException {
        List<Json> items = new ArrayList<>();
        while (in.nextToken() != JsonToken.END_ARRAY) {
            items.add(value(depth + 1, null));
        }
        return new Json.Items(items);
    }

    private Json whole() throws IOException {
        if (in.getTextLength() <= DIGITS_MAX + 1) {
            if (in.getNumberType() != JsonParser.NumberType.BIG_INTEGER) {
                return new Json.Whole(in.getLongValue());
            }
            if (isLenient && (in.getTextLength() <= DIGITS_MAX || in.getText().startsWith("-"))) {
                return new Json.Large(in.getText());
            }
        }
        throw beyondLimit("a number that 64 bits can hold");
    }

    private Json real() throws IOException {
        String digits = in.getText();
        if (isLenient && digits.length() > DOUBLE_DIGITS) {
            return new Json.Large(digits);
        }
        double value = NumberInput.parseDouble(digits, true);
        boolean underflows = Math.abs(value) < Double.MIN_NORMAL && !ZERO.matcher(digits).matches();
        if (isLenient && (underflows || Double.isInfinite(value))) {
            return new Json.Large(digits);
        }
        if (Double.isInfinite(value)) {
            throw beyondLimit("a number that 64 bits can hold");
        }
        return new Json.Real(value);
    }

    private JsonLimitException beyondLimit(String limit) {
        return new JsonLimitException(expected(limit), limit);
    }

    private String expected(String what) {
        return "not valid JSON: expected %s at character %s"
                .formatted(what, in.currentTokenLocation().getCharOffset() + 1);
    }
}
