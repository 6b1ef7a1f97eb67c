package io.helenus.testing.build;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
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

/// Finds the sources that use a changed declaration, by the names in their class files.
final class Dependents {
    private static final String PREFIX = "io/helenus/";

    private record User(Source source, String classFile) {}

    private final List<SourceRoot> roots;
    private final Map<String, List<User>> users = new HashMap<>();

    Dependents(List<SourceRoot> roots) {
        this.roots = roots;
    }

    /// Marks the `candidates` that use one of these members of a source, also through a subtype.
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
        Set<String> seen = new HashSet<>(Set.of(name));
        Deque<String> pending = new ArrayDeque<>(seen);
        while (!pending.isEmpty()) {
            String changed = pending.remove();
            for (User user : users.getOrDefault(changed, List.of())) {
                if (candidates.test(user.source)
                        && members.stream().anyMatch(user.classFile::contains)) {
                    user.source.invalidate();
                }
                if (isSubtype(user, changed) && seen.add(user.source.name)) {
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
            var user = new User(source, text);
            names.forEach(name -> users.computeIfAbsent(name, _ -> new ArrayList<>()).add(user));
        }
    }

    private static boolean isSubtype(User user, String name) {
        ClassModel type =
                ClassFile.of().parse(user.classFile.getBytes(StandardCharsets.ISO_8859_1));
        return Stream.concat(type.superclass().stream(), type.interfaces().stream())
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
