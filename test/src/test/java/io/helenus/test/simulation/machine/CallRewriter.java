package io.helenus.test.simulation.machine;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.LoadableConstantEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Rewrites class files so that they call the [Replaces] methods of some classes.
final class CallRewriter {
    private static final ClassDesc SYSTEM_CALLS = ClassDesc.of(SystemCalls.class.getName());
    private static final Set<String> ATOMIC_UPDATES =
            Set.of(
                    "compareAndSet",
                    "getAndSet",
                    "incrementAndGet",
                    "decrementAndGet",
                    "getAndIncrement",
                    "getAndDecrement",
                    "getAndAdd");

    private final ClassFile classFiles =
            ClassFile.of(
                    ClassFile.ClassHierarchyResolverOption.of(
                            ClassHierarchyResolver.ofResourceParsing(
                                            ClassLoader.getSystemClassLoader())
                                    .cached()));
    private final Map<String, DirectMethodHandleDesc> replacements = new HashMap<>();
    private final Set<String> replacedNames = new HashSet<>();
    private final boolean preempts;

    /// @param preempts whether to insert [SystemCalls#preempt] and [SystemCalls#assertionFailed]
    CallRewriter(Class<?> calls, boolean preempts) {
        this.preempts = preempts;
        for (Method method : calls.getMethods()) {
            Replaces replaces = method.getAnnotation(Replaces.class);
            if (replaces != null) {
                requireClass(replaces.value());
                MethodType type =
                        MethodType.methodType(method.getReturnType(), method.getParameterTypes());
                replacements.put(
                        replaces.value(),
                        MethodHandleDesc.ofMethod(
                                DirectMethodHandleDesc.Kind.STATIC,
                                ClassDesc.of(calls.getName()),
                                method.getName(),
                                type.describeConstable().orElseThrow()));
                replacedNames.add(replaces.value().substring(replaces.value().indexOf('.') + 1));
            }
        }
    }

    /// After a class has moved, simulated nodes would otherwise use the real sockets, files or clock.
    private static void requireClass(String replaced) {
        if (replaced.startsWith("io/helenus/")) {
            String file = replaced.substring(0, replaced.indexOf('.')) + ".class";
            if (ClassLoader.getSystemResource(file) == null) {
                throw new IllegalStateException("Cannot replace " + replaced + ": no such class");
            }
        }
    }

    /// Null if the class needs no change.
    byte @Nullable [] rewrite(byte[] bytes) {
        ClassModel model = classFiles.parse(bytes);
        List<MethodModel> affected = model.methods().stream().filter(this::isAffected).toList();
        return affected.isEmpty()
                ? null
                : classFiles.transformClass(
                        model,
                        ClassTransform.transformingMethodBodies(affected::contains, this::rewrite));
    }

    private void rewrite(CodeBuilder code, CodeElement element) {
        if (isPreemptionPoint(element)) {
            code.invokestatic(SYSTEM_CALLS, "preempt", ConstantDescs.MTD_void);
        }
        DirectMethodHandleDesc target = replacementOf(element);
        if (element instanceof FieldInstruction field && isIterationSalt(field)) {
            code.loadConstant(
                    field.typeSymbol().equals(ConstantDescs.CD_long)
                            ? (ConstantDesc) 0L
                            : (ConstantDesc) 0);
        } else if (target == null || isOverload(element, target)) {
            code.with(element);
        } else if (element instanceof InvokeDynamicInstruction lambda) {
            ConstantDesc[] arguments = lambda.bootstrapArgs().toArray(ConstantDesc[]::new);
            arguments[1] = target;
            code.invokedynamic(lambda.invokedynamic().asSymbol().withArgs(arguments));
        } else {
            code.invokestatic(target.owner(), target.methodName(), target.invocationType());
            ClassDesc expected = ((InvokeInstruction) element).typeSymbol().returnType();
            if (!expected.equals(ConstantDescs.CD_Object)
                    && target.invocationType().returnType().equals(ConstantDescs.CD_Object)) {
                code.checkcast(expected);
            }
        }

        if (createsAssertionError(element)) {
            code.dup()
                    .invokestatic(
                            SYSTEM_CALLS,
                            "assertionFailed",
                            MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Throwable));
        }
    }

    private boolean createsAssertionError(CodeElement element) {
        return preempts
                && element instanceof InvokeInstruction call
                && call.owner().name().equalsString("java/lang/AssertionError")
                && call.name().equalsString(ConstantDescs.INIT_NAME);
    }

    private static boolean isOverload(CodeElement element, DirectMethodHandleDesc target) {
        return element instanceof InvokeInstruction call
                && call.typeSymbol().parameterCount()
                                + (call.opcode() == Opcode.INVOKESTATIC ? 0 : 1)
                        != target.invocationType().parameterCount();
    }

    private boolean isAffected(MethodModel method) {
        for (CodeElement element : method.code().map(CodeModel::elementList).orElse(List.of())) {
            if (replacementOf(element) != null
                    || isPreemptionPoint(element)
                    || createsAssertionError(element)
                    || element instanceof FieldInstruction field && isIterationSalt(field)) {
                return true;
            }
        }
        return false;
    }

    /// Of a call or a method reference.
    private @Nullable DirectMethodHandleDesc replacementOf(CodeElement element) {
        MemberRefEntry method = element instanceof InvokeInstruction call ? call.method() : null;
        if (element instanceof InvokeDynamicInstruction lambda) {
            List<LoadableConstantEntry> arguments = lambda.invokedynamic().bootstrap().arguments();
            method =
                    arguments.size() > 1 && arguments.get(1) instanceof MethodHandleEntry handle
                            ? handle.reference()
                            : null;
        }
        return method == null || !replacedNames.contains(method.name().stringValue())
                ? null
                : replacements.get(
                        method.owner().asInternalName() + "." + method.name().stringValue());
    }

    private boolean isPreemptionPoint(CodeElement element) {
        return preempts
                && (element instanceof MonitorInstruction monitor
                                && monitor.opcode() == Opcode.MONITORENTER
                        || element instanceof InvokeInstruction call
                                && ATOMIC_UPDATES.contains(call.name().stringValue()));
    }

    private static boolean isIterationSalt(FieldInstruction field) {
        return (field.name().equalsString("SALT32L") || field.name().equalsString("REVERSE"))
                && field.owner().name().equalsString("java/util/ImmutableCollections");
    }
}
