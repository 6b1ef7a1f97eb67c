package io.helenus.shell.input;

import io.helenus.shell.terminal.TypedPasswords;
import java.time.Instant;
import java.util.regex.Pattern;
import org.jline.reader.impl.history.DefaultHistory;

/// A command history that does not store passwords.
final class SecretlessHistory extends DefaultHistory {
    private static final Pattern SECRET =
            Pattern.compile("\\b(password|login)\\b", Pattern.CASE_INSENSITIVE);

    /// Errs on the side of forgetting: a mistyped statement may have its password anywhere.
    static boolean mayHavePassword(String line) {
        return SECRET.matcher(line).find() || TypedPasswords.mayBeIn(line);
    }

    @Override
    public void add(Instant time, String line) {
        if (!mayHavePassword(line)) {
            super.add(time, line);
        }
    }
}
