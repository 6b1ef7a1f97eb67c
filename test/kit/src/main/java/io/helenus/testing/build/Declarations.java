package io.helenus.testing.build;

import java.io.IOException;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/// What other sources can see of the classes of one source.
final class Declarations {
    /// Stands for a change that concerns every user, whichever members it names.
    static final String EVERYTHING = "";

    private static final Pattern LOCAL_CLASS = Pattern.compile("\\$\\d");

    /// What a user can depend on without naming it in its class file: supertypes, abstract methods and constants.
    private final Set<String> implicit = new HashSet<>();

    private final Map<String, Set<String>> members = new HashMap<>();

    Declarations(Collection<Path> classFiles) throws IOException {
        for (Path file : classFiles) {
            if (!LOCAL_CLASS.matcher(file.getFileName().toString()).find()) {
                byte[] bytes = Files.readAllBytes(file);
                ClassModel type = ClassFile.of().parse(bytes);
                add(type);
                if (type.flags()
                        .has(AccessFlag.ANNOTATION)) { // its targets, retention and defaults
                    implicit.add(HexFormat.of().formatHex(bytes));
                }
            }
        }
    }

    /// The names of the members that differ, or [#EVERYTHING].
    Set<String> changedSince(Declarations old) {
        // A new class can hide another of the same name.
        if (old.implicit.isEmpty() || !implicit.containsAll(old.implicit)) {
            return Set.of(EVERYTHING);
        }
        Set<String> names = new HashSet<>(members.keySet());
        names.addAll(old.members.keySet());
        names.removeIf(name -> Objects.equals(members.get(name), old.members.get(name)));
        return names;
    }

    private void add(ClassModel type) {
        String owner = type.thisClass().asInternalName();
        var header = new StringBuilder(owner + type.flags().flagsMask() + signature(type));
        header.append(names(type.superclass().stream().toList())).append(names(type.interfaces()));
        type.findAttribute(Attributes.permittedSubclasses())
                .ifPresent(sealed -> header.append(names(sealed.permittedSubclasses())));
        // The modifiers of a nested class are only in this attribute.
        type.findAttribute(Attributes.innerClasses()).stream()
                .flatMap(nested -> nested.classes().stream())
                .filter(nested -> nested.innerClass().asInternalName().equals(owner))
                .forEach(nested -> header.append(nested.flagsMask()));
        for (FieldModel field : type.fields()) {
            String name = field.fieldName().stringValue();
            String text = owner + name + field.fieldType().stringValue() + signature(field);
            // The order of a record's components gives a pattern its meaning.
            if (field.flags().has(AccessFlag.ENUM)
                    || (type.findAttribute(Attributes.record()).isPresent()
                            && !field.flags().has(AccessFlag.STATIC))) {
                header.append(text);
            } else if (!field.flags().has(AccessFlag.PRIVATE)) {
                String declaration = text + field.flags().flagsMask();
                addMember(name, declaration);
                field.findAttribute(Attributes.constantValue())
                        .ifPresent(c -> implicit.add(declaration + c.constant().constantValue()));
            }
        }
        for (MethodModel method : type.methods()) {
            String name = method.methodName().stringValue();
            String text =
                    (owner + name + method.methodType().stringValue() + signature(method))
                            + method.flags().flagsMask()
                            + method.findAttribute(Attributes.exceptions())
                                    .map(thrown -> names(thrown.exceptions()));
            if (method.flags().has(AccessFlag.ABSTRACT)) {
                header.append(text);
            } else if (!method.flags().has(AccessFlag.PRIVATE)) {
                addMember(name, text);
            }
        }
        implicit.add(header.toString());
    }

    private void addMember(String name, String declaration) {
        members.computeIfAbsent(name, _ -> new HashSet<>()).add(declaration);
    }

    /// Includes deprecation, because warnings are errors.
    private static String signature(AttributedElement element) {
        return element.findAttribute(Attributes.signature())
                        .map(generic -> generic.signature().stringValue())
                        .orElse("")
                + element.findAttribute(Attributes.deprecated()).isPresent();
    }

    private static List<String> names(List<ClassEntry> types) {
        return types.stream().map(ClassEntry::asInternalName).toList();
    }
}
