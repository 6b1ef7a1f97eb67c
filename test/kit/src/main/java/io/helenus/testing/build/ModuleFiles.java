package io.helenus.testing.build;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/// Updates the resources and the jar of a module. Files are replaced by renaming, because other processes may have
/// them open, and are left alone if they are current, because a newer jar invalidates the start-up caches.
final class ModuleFiles {
    private ModuleFiles() {}

    /// The sorted relative names of the files below a directory, which need not exist.
    static List<String> list(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        int prefix = directory.toString().length() + 1;
        try (Stream<Path> files =
                Files.find(directory, Integer.MAX_VALUE, (_, file) -> file.isRegularFile())) {
            return files.map(f -> f.toString().substring(prefix).replace(File.separatorChar, '/'))
                    .sorted()
                    .toList();
        }
    }

    static List<String> lines(Path file) throws IOException {
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }

    static void write(Path file, Collection<String> lines) throws IOException {
        Files.move(Files.write(temporary(file), lines), file, ATOMIC_MOVE);
    }

    /// @param resources the source of each name in the output directory
    static void copyResources(Map<String, Path> resources, Path output) throws IOException {
        Path record = output.resolveSibling(output.getFileName() + ".resources");
        for (String name : lines(record)) {
            if (!resources.containsKey(name)) {
                Files.deleteIfExists(output.resolve(name));
            }
        }
        for (Map.Entry<String, Path> resource : resources.entrySet()) {
            copy(resource.getValue(), output.resolve(resource.getKey()));
        }
        write(record, resources.keySet());
    }

    static void copy(Path from, Path to) throws IOException {
        if (!Files.exists(to) || Files.mismatch(from, to) >= 0) {
            Files.move(Files.copy(from, temporary(to), REPLACE_EXISTING), to, ATOMIC_MOVE);
        }
    }

    /// Packs the directory again if it has changed, and keeps the entries that Maven has added.
    static void updateJar(Path classes, Path jar) throws IOException {
        FileTime packed = Files.getLastModifiedTime(jar);
        try (Stream<Path> newer =
                Files.find(
                        classes,
                        Integer.MAX_VALUE,
                        (_, file) -> file.lastModifiedTime().compareTo(packed) > 0)) {
            if (newer.findAny().isEmpty()) {
                return;
            }
        }
        Path next = temporary(jar);
        try (var old = new ZipFile(jar.toFile());
                var out =
                        new ZipOutputStream(
                                new BufferedOutputStream(Files.newOutputStream(next)))) {
            out.setLevel(Deflater.NO_COMPRESSION);
            for (ZipEntry entry : Collections.list(old.entries())) {
                if (entry.getName().matches("META-INF/(MANIFEST.MF|maven/.*)")) {
                    out.putNextEntry(new ZipEntry(entry.getName()));
                    old.getInputStream(entry).transferTo(out);
                }
            }
            Set<String> directories = new HashSet<>();
            for (String name : list(classes)) {
                for (int end = name.indexOf('/'); end >= 0; end = name.indexOf('/', end + 1)) {
                    if (directories.add(name.substring(0, end))) {
                        out.putNextEntry(new ZipEntry(name.substring(0, end + 1)));
                    }
                }
                out.putNextEntry(new ZipEntry(name));
                out.write(Files.readAllBytes(classes.resolve(name)));
            }
        }
        Files.move(next, jar, ATOMIC_MOVE);
    }

    private static Path temporary(Path file) throws IOException {
        Files.createDirectories(file.getParent());
        return file.resolveSibling(file.getFileName() + ".new");
    }
}
