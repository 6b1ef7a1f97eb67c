package io.helenus.tools;

import io.helenus.testing.JavaCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A command in a process of its own, on the class path of the tests.
final class Program implements AutoCloseable {

    /// How a process ended.
    record Ended(int exitCode, String out, String err) {}

    private final Process process;
    private final BufferedReader out;
    private final Path err;

    private Program(Process process, Path err) {
        this.process = process;
        this.err = err;
        out =
                new BufferedReader(
                        new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
    }

    static Program start(Path workDirectory, String... arguments) throws IOException {
        List<String> command =
                JavaCommand.of(
                        List.of("-Dhelenus.home=" + JavaCommand.root()),
                        Main.class.getName(),
                        List.of(arguments));
        Path err = Files.createTempFile(workDirectory, "stderr", ".txt");
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(err.toFile());
        builder.environment().put("TMPDIR", workDirectory.toString());
        return new Program(builder.start(), err);
    }

    /// The next line of standard output; null at its end.
    String line() throws IOException {
        String line = out.readLine();
        return line == null ? "(no more output) " + Files.readString(err) : line;
    }

    void input(String text) throws IOException {
        process.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().close();
    }

    /// Writes a line and leaves standard input open.
    void type(String line) throws IOException {
        process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
    }

    List<ProcessHandle> children() {
        return process.children().toList();
    }

    /// Sends SIGTERM.
    Ended terminate() throws IOException, InterruptedException {
        boolean _ = process.toHandle().destroy(); // unlike its own, leaves the streams open
        return end();
    }

    /// Sends SIGKILL.
    void kill() throws InterruptedException {
        process.destroyForcibly();
        int _ = process.waitFor();
    }

    Ended end() throws IOException, InterruptedException {
        StringBuilder rest = new StringBuilder();
        out.lines().forEach(line -> rest.append(line).append('\n'));
        return new Ended(
                process.waitFor(), rest.toString(), Files.readString(err, StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        process.destroyForcibly();
        try {
            int _ = process.waitFor();
            out.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
