package io.helenus.testing.build;

import java.io.IOException;
import java.io.PrintWriter;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.spi.ToolProvider;

/// The main or the test sources of one module, and the directory that they are compiled into.
final class SourceRoot {
    private static final Set<String> EVERYTHING = Set.of(Declarations.EVERYTHING);

    /// As in the root pom.
    private static final String OPTIONS =
            "-g -parameters -encoding UTF-8 -proc:none -implicit:none -Xpkginfo:always -Werror"
                    + " -Xlint:all,-processing,-serial,-classfile,-path,-options --release 25";

    private final Path output;
    private final Path stateFile;
    private final String classPath;
    private final Map<String, Source> sources = new TreeMap<>();
    private final Map<String, List<Path>> deleted;
    private final List<Source> edited = new ArrayList<>();
    private final List<Source> compiledByMaven = new ArrayList<>();

    SourceRoot(List<Path> directories, Path output, String classPath) throws IOException {
        this.output = output;
        this.classPath = classPath;
        stateFile = output.resolveSibling(output.getFileName() + ".state");
        for (Path directory : directories) {
            for (String file : ModuleFiles.list(directory)) {
                if (file.endsWith(".java")) {
                    String name = file.substring(0, file.lastIndexOf('.'));
                    sources.put(name, new Source(name, directory.resolve(file)));
                }
            }
        }
        Map<String, String> checksums = new HashMap<>();
        for (String line : ModuleFiles.lines(stateFile)) {
            int space = line.indexOf(' ');
            checksums.put(line.substring(space + 1), line.substring(0, space));
        }
        deleted = classFilesBySource(output);
        for (Source source : sources.values()) {
            source.setClassFiles(deleted.getOrDefault(source.name, List.of()));
            deleted.remove(source.name);
            String recorded = checksums.get(source.compiledAt + " " + source.name);
            if (recorded == null && source.compiledAt != 0) {
                compiledByMaven.add(source);
            }
            if (recorded == null
                    ? mayHaveChanged(source)
                    : Long.parseLong(recorded) != source.checksum) {
                edited.add(source);
            }
        }
    }

    /// For a class file that Maven or a failed run has written. Its source may have been edited during that build, or
    /// replaced by an older copy, which only the inode's change time shows.
    private boolean mayHaveChanged(Source source) throws IOException {
        var changed = (FileTime) Files.getAttribute(source.file, "unix:ctime");
        return Files.getLastModifiedTime(source.file).toMillis() > source.compiledAt
                || (Files.exists(stateFile)
                        && changed.compareTo(Files.getLastModifiedTime(stateFile)) >= 0);
    }

    Collection<Source> sources() {
        return sources.values();
    }

    /// Brings the class files up to date, and marks their users in other roots. Returns false after a compiler error.
    boolean update(Dependents dependents, PrintWriter log) throws IOException {
        // Maven compiles a root as a whole, but may have left out the roots that depend on it.
        long oldest = dependents.oldestAfter(this);
        for (Source source : compiledByMaven) {
            if (source.compiledAt > oldest) {
                dependents.invalidate(
                        source.name,
                        EVERYTHING,
                        user -> user.compiledAt < source.compiledAt && !contains(user));
            }
        }
        for (Source source : edited) {
            source.invalidate();
        }
        for (Map.Entry<String, List<Path>> orphan : deleted.entrySet()) {
            dependents.invalidate(orphan.getKey(), EVERYTHING, _ -> true);
            for (Path file : orphan.getValue()) {
                Files.delete(file);
            }
        }
        for (List<Source> batch = outdated(); !batch.isEmpty(); batch = outdated()) {
            if (!compile(batch, dependents, log)) {
                return false;
            }
        }
        ModuleFiles.write(
                stateFile,
                sources().stream()
                        .map(source ->
                                source.checksum + " " + source.compiledAt + " " + source.name)
                        .toList());
        dependents.finish(this);
        return true;
    }

    boolean contains(Source source) {
        return source.equals(sources.get(source.name));
    }

    private List<Source> outdated() {
        return sources().stream().filter(source -> source.compiledAt == 0).toList();
    }

    /// Compiles beside the output, because the old declarations are needed until the compiler succeeds.
    private boolean compile(List<Source> batch, Dependents dependents, PrintWriter log)
            throws IOException {
        log.println(
                "Compiling " + batch.size() + " of " + sources.size() + " sources to " + output);
        Path staging = output.resolveSibling("recompiled");
        for (String leftover : ModuleFiles.list(staging)) {
            Files.delete(staging.resolve(leftover));
        }
        List<String> arguments = new ArrayList<>(List.of(OPTIONS.split(" ")));
        arguments.addAll(List.of("-cp", classPath, "-d", staging.toString()));
        batch.forEach(source -> arguments.add(source.file.toString()));
        ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
        if (javac.run(log, log, arguments.toArray(String[]::new)) != 0) {
            return false;
        }
        Map<String, List<Path>> compiled = classFilesBySource(staging);
        Set<Source> current = new HashSet<>(batch);
        for (Source source : batch) {
            List<Path> files = compiled.getOrDefault(source.name, List.of());
            if (files.isEmpty()) {
                log.println(source.file + " declares no class in the package of its directory");
                return false;
            }
            dependents.invalidate(
                    source.name,
                    new Declarations(files).changedSince(new Declarations(source.classFiles)),
                    user -> !current.contains(user));
            for (Path old : source.classFiles) {
                Files.delete(old);
            }
            List<Path> moved = new ArrayList<>();
            for (Path file : files) {
                Path target = output.resolve(staging.relativize(file));
                Files.createDirectories(target.getParent());
                moved.add(Files.move(file, target));
            }
            source.setClassFiles(moved);
            dependents.recompiled(source);
        }
        return true;
    }

    private Map<String, List<Path>> classFilesBySource(Path directory) throws IOException {
        Map<String, List<Path>> files = new HashMap<>();
        for (String file : ModuleFiles.list(directory)) {
            if (file.endsWith(".class") && !file.contains("/jmh_generated/")) {
                Path path = directory.resolve(file);
                String name = file.substring(0, file.indexOf(file.contains("$") ? '$' : '.'));
                if (!sources.containsKey(name)) {
                    name = name.substring(0, name.lastIndexOf('/') + 1) + sourceName(path);
                }
                files.computeIfAbsent(name, _ -> new ArrayList<>()).add(path);
            }
        }
        return files;
    }

    private static String sourceName(Path classFile) throws IOException {
        return ClassFile.of()
                .parse(classFile)
                .findAttribute(Attributes.sourceFile())
                .map(source -> source.sourceFile().stringValue().replace(".java", ""))
                .orElse("");
    }
}
