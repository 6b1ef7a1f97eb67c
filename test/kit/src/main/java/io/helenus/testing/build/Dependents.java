package io.helenus.testing.build;

import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds the sources that use a changed declaration, by the names in their class files and in their text. A class file
/// omits some uses, such as imports, type arguments and constants in annotations.
final class Dependents {
    private static final String PREFIX = "io/helenus/";

    private record User(Source source, String text, boolean isClassFile) {}

    /// The root that is being updated, and those that follow it.
    private final List<SourceRoot> roots;

    private final Map<String, List<User>> users = new HashMap<>();

    Dependents(List<SourceRoot> roots) {
        this.roots = new ArrayList<>(roots);
    }

    /// Excludes a root that is up to date: it cannot depend on a later one.
    void finish(SourceRoot root) {
        roots.remove(root);
    }

    /// Marks the `candidates` that use one of these members of a source, also through a subtype or a `throws` clause.
    void invalidate(String name, Set<String> members, Predicate<Source> candidates)
            throws IOException {
        if (members.isEmpty()) {
            return;
        }
        if (users.isEmpty()) {
            for (SourceRoot root : roots) {
                for (Source source : root.sources()) {
                    index(source);
                }
            }
        }
        boolean followsThrows = members.contains(Declarations.EVERYTHING);
        Set<String> seen = new HashSet<>(Set.of(name));
        Deque<String> pending = new ArrayDeque<>(seen);
        while (!pending.isEmpty()) {
            String changed = pending.remove();
            for (User user : users.getOrDefault(changed, List.of())) {
                if (candidates.test(user.source)
                        && roots.stream().anyMatch(root -> root.contains(user.source))
                        && members.stream().anyMatch(user.text::contains)) {
                    user.source.invalidate();
                }
                if (user.isClassFile
                        && extendsOrThrows(user, changed, followsThrows)
                        && seen.add(user.source.name)) {
                    pending.add(user.source.name);
                }
            }
        }
    }

    void recompiled(Source source) throws IOException {
        if (!users.isEmpty()) {
            index(source);
        }
    }

    /// The time of the oldest class file of the roots that follow this one.
    long oldestAfter(SourceRoot root) {
        return roots.stream()
                .skip(roots.indexOf(root) + 1L)
                .flatMap(later -> later.sources().stream())
                .mapToLong(source -> source.compiledAt)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private void index(Source source) throws IOException {
        for (Path file : source.classFiles) {
            String text = Files.readString(file, StandardCharsets.ISO_8859_1);
            Set<String> names = new HashSet<>();
            for (int at = text.indexOf(PREFIX); at >= 0; at = text.indexOf(PREFIX, at + 1)) {
                names.add(topLevelName(text, at));
            }
            add(new User(source, text, true), names);
        }
        String text = Files.readString(source.file, StandardCharsets.ISO_8859_1);
        add(
                new User(source, text, false),
                namesInSource(text, source.name.substring(0, source.name.lastIndexOf('/') + 1)));
    }

    private void add(User user, Set<String> names) {
        names.forEach(name -> users.computeIfAbsent(name, _ -> new ArrayList<>()).add(user));
    }

    /// Takes each capitalized word for a class of the package that precedes it, or else of the source's own package.
    private static Set<String> namesInSource(String text, String ownPackage) {
        Set<String> names = new HashSet<>();
        int start = 0;
        for (int at = 0; at < text.length(); at++) {
            char letter = text.charAt(at);
            if (Character.isUpperCase(letter)) {
                String word = topLevelName(text, at);
                names.add(
                        (start == at ? ownPackage : text.substring(start, at).replace('.', '/'))
                                + word);
                at += word.length();
                start = at + 1;
            } else if (letter != '.' && !Character.isJavaIdentifierPart(letter)) {
                start = at + 1;
            }
        }
        names.removeIf(name -> !name.startsWith(PREFIX));
        return names;
    }

    private static boolean extendsOrThrows(User user, String name, boolean followsThrows) {
        ClassModel type = ClassFile.of().parse(user.text.getBytes(StandardCharsets.ISO_8859_1));
        Stream<ClassEntry> thrown =
                type.methods().stream()
                        .flatMap(method -> method.findAttribute(Attributes.exceptions()).stream())
                        .flatMap(clause -> clause.exceptions().stream());
        return Stream.concat(
                        Stream.concat(type.superclass().stream(), type.interfaces().stream()),
                        followsThrows ? thrown : Stream.empty())
                .anyMatch(parent -> topLevelName(parent.asInternalName(), 0).equals(name));
    }

    private static String topLevelName(String text, int start) {
        int end = start;
        while (end < text.length()
                && (Character.isLetterOrDigit(text.charAt(end))
                        || "/_".indexOf(text.charAt(end)) >= 0)) {
            end++;
        }
        return text.substring(start, end);
    }
}
