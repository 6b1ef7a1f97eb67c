package io.helenus.testing;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// SeaweedFS behind a proxy that injects faults: `test/s3/server.py`, which describes them. A start takes
/// seconds and may install the server, so only tests tagged `ci` use it.
public final class S3Server implements AutoCloseable {
    public static final Map<String, String> CREDENTIALS =
            Map.of(
                    "AWS_ACCESS_KEY_ID",
                    "helenus",
                    "AWS_SECRET_ACCESS_KEY",
                    "helenus-secret",
                    "AWS_EC2_METADATA_DISABLED",
                    "true");
    private static final String READY = "S3 is ready: ";

    private final Process process;
    private final String endpoint;
    private final HttpClient http = HttpClient.newHttpClient();

    public S3Server(Path directory) throws IOException {
        Path script = Path.of(System.getProperty("helenus.root"), "test", "s3", "server.py");
        process =
                new ProcessBuilder(script.toString(), directory.toString())
                        .redirectErrorStream(true)
                        .start();
        StringBuilder output = new StringBuilder();
        String line;
        while ((line = process.inputReader().readLine()) != null && !line.startsWith(READY)) {
            output.append(line).append('\n');
        }
        if (line == null) {
            throw new IOException("The S3 server did not start:\n" + output);
        }
        endpoint = line.substring(READY.length());
    }

    public String endpoint() {
        return endpoint;
    }

    /// A value for `backup_location`.
    public String location(String prefix) {
        return "s3://helenus/" + prefix + "?endpoint=" + endpoint;
    }

    /// @param rule such as `kind=throttle&count=3&method=PUT`, or `kind=none`
    public void fault(String rule) throws IOException, InterruptedException {
        var _ = send("POST", "/_faults?" + rule);
    }

    /// The requests since the last call: method, path, bytes sent and bytes received, separated by spaces.
    public List<String> requests() throws IOException, InterruptedException {
        return send("GET", "/_requests").lines().toList();
    }

    private String send(String method, String path) throws IOException, InterruptedException {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(endpoint + path))
                        .method(method, HttpRequest.BodyPublishers.noBody())
                        .timeout(Duration.ofMinutes(1))
                        .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IOException(response.body());
        }
        return response.body();
    }

    @Override
    public void close() throws IOException {
        http.shutdownNow();
        process.getOutputStream().close();
        var _ = process.onExit().orTimeout(1, TimeUnit.MINUTES).join();
    }
}
