package io.helenus.shell.options;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;

/// The terminal of this process.
final class SystemTerminal implements ShellEnvironment.TerminalFactory {
    private static final int COLUMNS = 80;
    private static final int ROWS = 24;
    private static final Pattern STTY_SIZE = Pattern.compile("\\d+ (\\d{1,5})");

    private int columns = -1;

    @Override
    public Terminal open(Charset encoding) throws IOException {
        // Without a question to the terminal, whose late answer would look as if it were typed.
        Terminal terminal =
                TerminalBuilder.builder()
                        .system(true)
                        .graphemeCluster(false)
                        .encoding(encoding)
                        .stdinEncoding(encoding) // or the locale's
                        .stdoutEncoding(encoding)
                        .build();
        if (terminal.getSize().getColumns() <= 0 || terminal.getSize().getRows() <= 0) {
            terminal.setSize(Size.of(COLUMNS, ROWS)); // of a window that nobody has sized
        }
        return terminal;
    }

    /// A system that cannot tell reports neither stream as a terminal.
    @Override
    public boolean showsErrors() {
        return ShellEnvironment.isTerminal(2) || !ShellEnvironment.isTerminal(1);
    }

    /// Asks `stty`, because JLine sets the terminal's attributes, which would stop a background job.
    @Override
    public int columns() {
        if (columns < 0) {
            ProcessBuilder stty =
                    new ProcessBuilder("stty", "size").redirectInput(new File("/dev/tty"));
            try (BufferedReader output = stty.start().inputReader(StandardCharsets.US_ASCII)) {
                Matcher size = STTY_SIZE.matcher(String.valueOf(output.readLine()));
                columns = size.matches() ? Integer.parseInt(size.group(1)) : 0;
            } catch (IOException _) {
                columns = 0;
            }
        }
        return columns;
    }
}
