package io.helenus.tls;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The text between a `BEGIN` and an `END` line of a PEM file. Line ends and indentation do not matter, because
/// editors and YAML change them.
final class PemBlock {
    static final String MARK = "-----BEGIN ";
    private static final Pattern BEGIN = Pattern.compile(MARK + "([A-Z0-9 ]+)-----");
    private static final Pattern ENCRYPTION_HEADER =
            Pattern.compile("Proc-Type:\\s*4,ENCRYPTED\\s+DEK-Info:\\s*(\\S+)");

    private final String label;
    private final @Nullable String encryption;
    private final byte[] bytes;

    private PemBlock(String label, String body) throws TlsException {
        this.label = label;
        Matcher header = ENCRYPTION_HEADER.matcher(body);
        encryption = header.find() ? header.group(1) : null;
        String base64 = encryption == null ? body : body.substring(header.end());
        try {
            bytes = Base64.getDecoder().decode(base64.replaceAll("\\s", ""));
        } catch (IllegalArgumentException e) {
            throw new TlsException("its %s block is not valid Base64".formatted(label), e);
        }
    }

    static List<PemBlock> parseAll(String text) throws TlsException {
        List<PemBlock> blocks = new ArrayList<>();
        Matcher begin = BEGIN.matcher(text);
        while (begin.find()) {
            String label = begin.group(1);
            int end = text.indexOf("-----END " + label + "-----", begin.end());
            if (end < 0) {
                throw new TlsException(
                        "its %s block has no END line; the file is incomplete".formatted(label));
            }
            blocks.add(new PemBlock(label, text.substring(begin.end(), end)));
        }
        return blocks;
    }

    String label() {
        return label;
    }

    boolean isKey() {
        return label.endsWith("PRIVATE KEY");
    }

    boolean isCertificate() {
        return label.endsWith("CERTIFICATE");
    }

    boolean isEncrypted() {
        return encryption != null || label.startsWith("ENCRYPTED");
    }

    /// The block with the line breaks that a strict parser needs.
    String text() {
        String header =
                encryption == null
                        ? ""
                        : "Proc-Type: 4,ENCRYPTED\nDEK-Info: " + encryption + "\n\n";
        return "%s%s-----\n%s%s\n-----END %s-----\n"
                .formatted(
                        MARK, label, header, Base64.getMimeEncoder().encodeToString(bytes), label);
    }

    byte[] bytes() {
        return bytes;
    }
}
