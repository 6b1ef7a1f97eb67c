package io.helenus.shell.input;

import io.helenus.shell.client.ClientHolder;
import io.helenus.shell.execution.DataLines;
import io.helenus.shell.execution.Output;
import io.helenus.shell.options.ShellExtension;
import io.helenus.shell.syntax.CommandParser;
import io.helenus.shell.syntax.LineCommands;
import io.helenus.shell.syntax.StatementLineParser;
import io.helenus.shell.terminal.Editor;
import io.helenus.shell.terminal.TypedPasswords;
import io.helenus.shell.text.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jline.reader.Completer;
import org.jline.reader.EndOfFileException;
import org.jline.reader.History;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.completer.NullCompleter;
import org.jline.terminal.Attributes;
import org.jline.terminal.Terminal;
import org.jline.utils.InfoCmp;
import org.jline.widget.AutosuggestionWidgets;
import org.jspecify.annotations.Nullable;

/// An interactive terminal session, with prompts, line editing, history and questions to the user. Ctrl-C discards the
/// line or cancels the wait for the server; Ctrl-D exits.
public final class InteractiveInput implements Conversation, DataLines {
    private static final String MORE = "---MORE--- (Enter: next page, q: quit)";
    private static final String NEXT_KEYS = " \r\n";
    private static final String QUIT_KEYS = "qQ\u0003\u0004"; // with Ctrl-C and Ctrl-D
    private static final String INDENT = "    ";
    private static final String COPIED = "[copy] ";

    private final Terminal terminal;
    private final Prompts prompts;
    private final LineReader reader;
    private final LineReader asker;
    private final Editor editor;
    private @Nullable String lastStatement; // which the history may have omitted
    private @Nullable String toEdit;
    private Completer completer = NullCompleter.INSTANCE;

    /// @param historyFile null keeps no history beyond this session
    /// @param color whether what is typed is coloured
    public InteractiveInput(
            Terminal terminal,
            Prompts prompts,
            @Nullable Path historyFile,
            boolean color,
            ShellExtension extension,
            Editor editor) {
        this.editor = editor;
        this.terminal = terminal;
        this.prompts = prompts;
        LineReaderBuilder builder =
                LineReaderBuilder.builder()
                        .terminal(terminal)
                        .appName("helenus")
                        .parser(new StatementLineParser(true, extension.commandNames()))
                        .completer((line, word, offers) -> completer.complete(line, word, offers))
                        .history(new SecretlessHistory())
                        .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                        .option(LineReader.Option.HISTORY_TIMESTAMPED, false)
                        .option(LineReader.Option.CASE_INSENSITIVE, true)
                        .variable(LineReader.INDENTATION, 0);
        if (historyFile != null) {
            builder.variable(LineReader.HISTORY_FILE, historyFile);
        }
        if (color) {
            builder.highlighter(new CqlLineHighlighter());
        }
        reader = builder.build();
        reader.getHistory().attach(reader);
        extension.suggestions().reversed().forEach(reader.getHistory()::add);
        reader.getWidgets().put(LineReader.EDIT_AND_EXECUTE_COMMAND, this::editBuffer);
        reader.getWidgets().put(LineReader.EXPAND_OR_COMPLETE, this::indentOrComplete);
        if (color) { // without colours, a suggestion would look like typed text
            new AutosuggestionWidgets(reader).enable();
        }
        asker =
                LineReaderBuilder.builder()
                        .terminal(terminal)
                        .parser(new StatementLineParser(false, Set.of()))
                        .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                        .variable(LineReader.DISABLE_HISTORY, true)
                        .build();
    }

    /// Creates the history file if it is missing, and makes it private to its owner.
    ///
    /// @return null, after a warning, if its folder cannot be created
    public static @Nullable Path prepareHistory(Path file, Output output) {
        Path folder = file.toAbsolutePath().getParent();
        try {
            if (folder != null) {
                Files.createDirectories(folder);
            }
            makePrivate(file);
            return file;
        } catch (IOException e) {
            output.notice(
                    "Warning: Cannot create directory at `%s`. Command history will not be saved."
                            .formatted(folder));
            return null;
        }
    }

    private static void makePrivate(Path file) {
        var ownerOnly = PosixFilePermissions.fromString("rw-------");
        try {
            if (Files.isRegularFile(file)) { // not /dev/null
                Files.setPosixFilePermissions(file, ownerOnly);
            } else {
                Files.createFile(file, PosixFilePermissions.asFileAttribute(ownerOnly));
            }
        } catch (IOException | UnsupportedOperationException _) {
            // The file system has no modes, or saving the history reports the problem.
        }
    }

    private boolean indentOrComplete() {
        String before = reader.getBuffer().upToCursor();
        int lineBreak = before.lastIndexOf('\n');
        if (lineBreak < 0 || !before.substring(lineBreak).isBlank()) {
            return Objects.requireNonNull(
                            reader.getBuiltinWidgets().get(LineReader.EXPAND_OR_COMPLETE))
                    .apply();
        }
        reader.getBuffer().write(StatementLineParser.isInString(before, lineBreak) ? "\t" : INDENT);
        return true;
    }

    @Override
    public int screenRows() {
        return terminal.getSize().getRows();
    }

    public void completeWith(Completer newCompleter) {
        completer = newCompleter;
    }

    @Override
    public void run(Interpreter interpreter, ClientHolder holder, Output output) {
        Thread shellThread = Thread.currentThread();
        Terminal.SignalHandler before =
                terminal.handle(Terminal.Signal.INT, _ -> shellThread.interrupt());
        try {
            boolean goOn = true;
            while (goOn) {
                goOn = runOnce(interpreter, holder, output);
            }
        } finally {
            terminal.handle(Terminal.Signal.INT, before);
            save(output);
        }
    }

    private boolean runOnce(Interpreter interpreter, ClientHolder holder, Output output) {
        String text;
        try {
            text = read(holder, initialText(output));
        } catch (UserInterruptException _) {
            return true;
        } catch (EndOfFileException e) {
            output.say("");
            output.flush();
            return false;
        }
        if (isStatement(text)) {
            lastStatement = TypedPasswords.mayBeIn(text) ? "" : text;
        }
        return interpreter.runTyped(interpreter.cut(text + "\n"), this);
    }

    private String read(ClientHolder holder, String initialText) {
        String keyspace = holder.client().keyspace();
        reader.setVariable(LineReader.SECONDARY_PROMPT_PATTERN, Prompts.continuation(keyspace));
        String prompt = prompts.first(holder.target().username(), keyspace);
        return reader.readLine(prompt, null, initialText);
    }

    private void save(Output output) {
        try {
            reader.getHistory().save();
        } catch (IOException e) {
            output.notice("Warning: the history could not be saved: " + e.getMessage());
        }
    }

    @Override
    public @Nullable String password(String prompt) {
        try {
            return asker.readLine(prompt, '\0');
        } catch (UserInterruptException | EndOfFileException _) {
            return null;
        }
    }

    @Override
    public @Nullable String next() {
        return ask(COPIED);
    }

    @Override
    public @Nullable String ask(String prompt) {
        try {
            return asker.readLine(prompt.replace("%", "%%"));
        } catch (UserInterruptException | EndOfFileException _) {
            return null;
        }
    }

    @Override
    public boolean more() {
        Attributes before = terminal.enterRawMode();
        try {
            Attributes raw = terminal.getAttributes();
            raw.setLocalFlag(Attributes.LocalFlag.ISIG, false); // Ctrl-C arrives as a key
            terminal.setAttributes(raw);
            terminal.writer().append(MORE).flush();
            int key;
            do {
                key = terminal.reader().read();
            } while (key >= 0 && NEXT_KEYS.indexOf(key) < 0 && QUIT_KEYS.indexOf(key) < 0);
            return NEXT_KEYS.indexOf(key) >= 0;
        } catch (IOException _) {
            return false;
        } finally {
            terminal.setAttributes(before);
            terminal.writer().append("\r" + " ".repeat(MORE.length()) + "\r").flush();
        }
    }

    @Override
    public boolean edit() {
        toEdit =
                lastStatement != null
                        ? lastStatement
                        : history().reversed().stream()
                                .filter(InteractiveInput::isStatement)
                                .findFirst()
                                .orElse("");
        return true;
    }

    private static boolean isStatement(String input) {
        return LineCommands.isStatement(CommandParser.firstWord(input));
    }

    /// Ends the line first, so that the editor gets the terminal in its normal mode.
    private boolean editBuffer() {
        if (reader.getBuffer().length() == 0) {
            edit();
        } else {
            toEdit = reader.getBuffer().toString();
        }
        reader.getBuffer().clear();
        reader.callWidget(LineReader.ACCEPT_LINE);
        return true;
    }

    /// Runs the editor if it was requested, and returns the text with which the next input starts.
    private String initialText(Output output) {
        String text = toEdit;
        toEdit = null;
        if (text == null) {
            return "";
        }
        try {
            return editor.edit(text);
        } catch (IOException e) {
            output.error("The statement is unchanged: " + TextFiles.reason(e) + ".");
            return text;
        }
    }

    @Override
    public void clear() {
        terminal.puts(InfoCmp.Capability.clear_screen);
        terminal.flush();
    }

    @Override
    public List<String> history() {
        List<String> lines = new ArrayList<>();
        for (History.Entry entry : reader.getHistory()) {
            lines.add(entry.line());
        }
        return lines;
    }
}
