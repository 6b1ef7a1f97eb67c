package io.helenus.test.arch;

import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Describes what a program can rely on in a type, as lines of text. An incompatible change removes a line.
final class PublicMembers {
    private static final String OURS = "io.helenus.";
    private static final Set<String> OF_ALL_OBJECTS = Set.of("equals", "hashCode", "toString");

    private PublicMembers() {}

    static SortedSet<String> of(Class<?> type) throws IllegalAccessException {
        SortedSet<String> lines = new TreeSet<>();
        if (!Modifier.isPublic(type.getModifiers())) {
            return lines;
        }
        lines.add(type.isInterface() ? "(interface)" : "(class)");
        if (!Modifier.isFinal(type.getModifiers()) && !type.isSealed()) {
            lines.add("(extensible)");
        }
        addSupertypes(type, lines);
        for (Method method : type.getMethods()) {
            if (method.getDeclaringClass().getName().startsWith(OURS)
                    && !method.isBridge()
                    && !OF_ALL_OBJECTS.contains(method.getName())) {
                lines.add(text(method));
                if (method.isDefault() || method.getDefaultValue() != null) {
                    lines.add(text(method) + " default");
                }
            }
        }
        if (!Modifier.isAbstract(type.getModifiers())) {
            for (Constructor<?> constructor : type.getConstructors()) {
                lines.add("new" + parameters(constructor) + exceptions(constructor));
            }
        }
        for (Field field : type.getFields()) {
            if (field.getDeclaringClass().getName().startsWith(OURS)) {
                lines.add(text(field));
            }
        }
        return lines;
    }

    /// The methods that an implementation, or the use of an annotation, must supply.
    static List<String> toImplement(Class<?> type) {
        return Arrays.stream(type.getMethods())
                .filter(method -> method.getDeclaringClass() != Annotation.class)
                .filter(method ->
                        Modifier.isAbstract(method.getModifiers())
                                && method.getDefaultValue() == null)
                .map(PublicMembers::text)
                .toList();
    }

    private static void addSupertypes(Class<?> type, Set<String> lines) {
        List<Class<?>> parents = new ArrayList<>(List.of(type.getInterfaces()));
        if (type.getSuperclass() != null && type.getSuperclass() != Object.class) {
            parents.add(type.getSuperclass());
        }
        for (Class<?> parent : parents) {
            lines.add("(is " + parent.getName() + ")");
            addSupertypes(parent, lines);
        }
    }

    private static String text(Method method) {
        return "%s%s %s%s%s"
                .formatted(
                        method.getName(),
                        parameters(method),
                        method.getGenericReturnType().getTypeName(),
                        modifiers(method.getModifiers() & Modifier.STATIC),
                        exceptions(method));
    }

    /// Includes the value of a constant, which the compiler copies into the program.
    private static String text(Field field) throws IllegalAccessException {
        int constant = Modifier.STATIC | Modifier.FINAL;
        int modifiers = field.getModifiers() & constant;
        boolean isCopied =
                modifiers == constant
                        && (field.getType().isPrimitive() || field.getType() == String.class);
        return "%s %s%s%s"
                .formatted(
                        field.getName(),
                        field.getGenericType().getTypeName(),
                        modifiers(modifiers),
                        isCopied ? " = " + field.get(null) : "");
    }

    private static String modifiers(int modifiers) {
        return modifiers == 0 ? "" : " " + Modifier.toString(modifiers);
    }

    private static String parameters(Executable member) {
        String names = names(member.getGenericParameterTypes());
        return "(" + (member.isVarArgs() ? names.replaceFirst("\\[]$", "...") : names) + ")";
    }

    private static String exceptions(Executable member) {
        Type[] types = member.getExceptionTypes();
        return types.length == 0 ? "" : " throws " + names(types);
    }

    private static String names(Type[] types) {
        return Arrays.stream(types).map(Type::getTypeName).collect(Collectors.joining(", "));
    }
}
