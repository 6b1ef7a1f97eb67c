package io.helenus.tools.lib.output;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/// Reads the string constants of a class from its class file. The JDK's class file API would take longer to load than a
/// starting node's first log messages take. Stateless.
final class StringConstants {
    private static final int HEADER_BYTES = 8;
    private static final int UTF8 = 1;
    private static final int LONG = 5;
    private static final int DOUBLE = 6;
    private static final int STRING = 8;

    private StringConstants() {}

    /// Empty if the class has no readable file, as a user-defined function has none.
    static List<String> of(String className) {
        try (InputStream file =
                StringConstants.class.getResourceAsStream(
                        "/" + className.replace('.', '/') + ".class")) {
            return file == null
                    ? List.of()
                    : read(new DataInputStream(new ByteArrayInputStream(file.readAllBytes())));
        } catch (IOException _) {
            return List.of();
        }
    }

    private static List<String> read(DataInputStream in) throws IOException {
        in.skipNBytes(HEADER_BYTES);
        String[] pool = new String[in.readUnsignedShort()];
        List<Integer> strings = new ArrayList<>();
        for (int index = 1; index < pool.length; ) {
            int tag = in.readUnsignedByte();
            switch (tag) {
                case UTF8 -> pool[index] = in.readUTF();
                case STRING -> strings.add(in.readUnsignedShort());
                default -> in.skipNBytes(entryBytes(tag));
            }
            index += tag == LONG || tag == DOUBLE ? 2 : 1;
        }
        return strings.stream().map(index -> pool[index]).toList();
    }

    /// By section 4.4 of the JVM specification.
    private static int entryBytes(int tag) throws IOException {
        return switch (tag) {
            case 7, 16, 19, 20 -> 2;
            case 15 -> 3;
            case 3, 4, 9, 10, 11, 12, 17, 18 -> 4;
            case LONG, DOUBLE -> 8;
            default -> throw new IOException("Unknown constant pool tag " + tag);
        };
    }
}
