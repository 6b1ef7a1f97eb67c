package io.helenus.engine.query.function;

import io.helenus.engine.cluster.auth.Resource;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.query.value.Evaluation;
import io.helenus.engine.query.value.Slice;
import io.helenus.engine.query.value.Values;
import io.helenus.engine.schema.FunctionSchema;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.ddl.FunctionSupport;
import io.helenus.engine.types.CqlType;
import io.helenus.engine.types.value.NormalForm;
import io.helenus.engine.udf.AggregateState;
import io.helenus.engine.udf.CompiledFunction;
import io.helenus.engine.udf.FunctionRuntime;
import io.helenus.engine.udf.types.JavaCodec;
import io.helenus.sstable.model.ByteWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A user-defined function. It is compiled on its first execution, which never runs on an event loop.
public final class UserFunction implements ScalarFunction {
    private final FunctionSchema schema;
    private final KeyspaceSchema keyspace;
    private final FunctionRuntime runtime;
    private final List<CqlType> argumentTypes;
    private final NormalForm resultForm;
    private volatile @Nullable CompiledFunction compiled;

    UserFunction(FunctionSchema schema, KeyspaceSchema keyspace, FunctionRuntime runtime) {
        this.schema = schema;
        this.keyspace = keyspace;
        this.runtime = runtime;
        argumentTypes = schema.argumentTypes().stream().map(CqlType::freeze).toList();
        resultForm = NormalForm.of(schema.returnType().freeze());
    }

    FunctionSchema schema() {
        return schema;
    }

    @Override
    public String name() {
        return schema.name();
    }

    @Override
    public String qualifiedName() {
        return schema.toString();
    }

    @Override
    public List<CqlType> argumentTypes() {
        return argumentTypes;
    }

    @Override
    public CqlType typeWithCells(int argument) {
        return schema.argumentTypes().get(argument);
    }

    @Override
    public CqlType returnType() {
        return schema.returnType();
    }

    @Override
    public List<Resource> resources() {
        return List.of(Resource.function(schema.keyspace(), schema.signature()));
    }

    /// Nobody knows.
    @Override
    public boolean isPure() {
        return false;
    }

    /// Whether the function is called for these arguments: many are not if one is null.
    ///
    /// @param first stands for the first argument, if there is one
    private boolean takes(@Nullable AggregateState first, Slice[] arguments) {
        if (schema.calledOnNullInput()) {
            return true;
        }
        for (int i = 0; i < arguments.length; i++) {
            boolean isNull =
                    i == 0 && first != null
                            ? first.value() == null
                            : SimpleFunction.isNull(arguments[i], argumentTypes.get(i));
            if (isNull) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void execute(Evaluation evaluation, Slice[] arguments, Slice out) {
        execute(evaluation, null, arguments, out);
    }

    /// @param first stands for the first argument, if there is one
    void execute(
            Evaluation evaluation, @Nullable AggregateState first, Slice[] arguments, Slice out) {
        requireEnabled();
        if (!takes(first, arguments)) {
            out.setNull();
            return;
        }
        ByteWriter arena = evaluation.arena();
        int at = arena.length();
        boolean hasResult =
                compiled().call(decoded(first, arguments), arena, evaluation.functionCalls());
        setResult(hasResult, arena, at, out);
    }

    /// Executes it as the function of an aggregate that takes a row.
    ///
    /// @param first stands for the first argument, if there is one
    /// @param next takes the result
    /// @return false if it was not called
    boolean accumulate(
            Evaluation evaluation,
            @Nullable AggregateState first,
            Slice[] arguments,
            AggregateState next) {
        if (!takes(first, arguments)) {
            return false;
        }
        requireEnabled();
        long bytes = 0;
        for (int i = first == null ? 0 : 1; i < arguments.length; i++) {
            bytes += Math.max(0, arguments[i].length());
        }
        compiled().accumulate(decoded(first, arguments), bytes, next, evaluation.functionCalls());
        return true;
    }

    /// Gives what [#accumulate] has left as a value.
    void write(Evaluation evaluation, AggregateState state, Slice out) {
        ByteWriter arena = evaluation.arena();
        int at = arena.length();
        setResult(compiled().write(state, arena, evaluation.functionCalls()), arena, at, out);
    }

    private void requireEnabled() {
        if (!runtime.isEnabled()) {
            throw CqlException.invalid(FunctionSupport.DISABLED);
        }
    }

    private CompiledFunction compiled() {
        CompiledFunction function = compiled;
        if (function == null) {
            function = runtime.compiled(schema, keyspace);
            compiled = function;
        }
        return function;
    }

    private void setResult(boolean hasResult, ByteWriter arena, int at, Slice out) {
        if (hasResult) {
            out.set(arena.array(), at, arena.length() - at);
            // A function returns sets and maps in any order.
            Values.normalize(resultForm, arena, out);
        } else {
            out.setNull();
        }
    }

    private CompiledFunction.Arguments decoded(@Nullable AggregateState first, Slice[] arguments) {
        return index ->
                index == 0 && first != null ? first.value() : decode(index, arguments[index]);
    }

    private @Nullable Object decode(int index, Slice value) {
        return JavaCodec.decode(
                argumentTypes.get(index), value.array(), value.offset(), value.length());
    }
}
