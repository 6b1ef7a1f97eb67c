package io.helenus.testing.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/// A Java file and its class files.
final class Source {
    /// The internal name of its top-level class.
    final String name;

    final Path file;
    final long checksum;
    final List<Path> classFiles = new ArrayList<>();

    /// The time of the first class file in milliseconds, or 0 if the source must be compiled.
    long compiledAt;

    Source(String name, Path file) throws IOException {
        this.name = name;
        this.file = file;
        var crc = new CRC32C();
        crc.update(Files.readAllBytes(file));
        checksum = crc.getValue();
    }

    void setClassFiles(List<Path> files) throws IOException {
        classFiles.clear();
        classFiles.addAll(files);
        compiledAt = files.isEmpty() ? 0 : Files.getLastModifiedTime(files.getFirst()).toMillis();
    }

    void invalidate() throws IOException {
        if (compiledAt != 0) {
            compiledAt = 0;
            for (Path classFile : classFiles) {
                Files.setLastModifiedTime(classFile, FileTime.fromMillis(0));
            }
        }
    }
}
