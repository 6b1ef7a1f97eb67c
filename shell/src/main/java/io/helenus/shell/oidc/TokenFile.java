package io.helenus.shell.oidc;

import io.helenus.shell.text.TextFiles;
import java.io.IOException;
import java.io.StringReader;
import java.io.Writer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A file with a token; the package has its format. It is read for each connection, so a replaced token takes effect.
/// Any thread.
///
/// @param variables the environment, for the proxy of a refresh
public record TokenFile(Path path, Map<String, String> variables) {
    /// Names another file than `~/.helenus/token`.
    public static final String VARIABLE = "HELENUS_TOKEN_FILE";

    /// The user name that makes a node take the role from the token.
    public static final String USERNAME = "token";

    private static final Pattern JWT = Pattern.compile("[\\w-]++\\.[\\w-]++\\.[\\w-]++");
    private static final long REFRESH_AHEAD_SECONDS = 30;
    private static final String ID_TOKEN = "id_token";
    private static final String REFRESH_TOKEN = "refresh_token";
    private static final String EXPIRES = "expires";

    /// A file lock excludes only other processes.
    private static final Object REFRESH = new Object();

    /// The arguments of `helenus login`.
    ///
    /// @param redirectUri empty unless the user chose the authorization code flow
    public record Login(
            IdentityProvider.Client client, String scope, String redirectUri, List<String> hosts) {
        public boolean isFor(String host) {
            return hosts.stream()
                    .anyMatch(each -> canonical(each).equalsIgnoreCase(canonical(host)));
        }

        private static String canonical(String host) {
            return host.equals("localhost") ? "127.0.0.1" : host;
        }
    }

    /// Null if the file contains just a token.
    public @Nullable Login login() throws IOException {
        return login(read());
    }

    private static @Nullable Login login(Properties saved) {
        if (!saved.containsKey("issuer")) {
            return null;
        }
        String caFile = saved.getProperty("ca_file");
        return new Login(
                new IdentityProvider.Client(
                        saved.getProperty("issuer"),
                        saved.getProperty("client_id", ""),
                        saved.getProperty("client_secret"),
                        caFile == null ? null : Path.of(caFile)),
                saved.getProperty("scope", ""),
                saved.getProperty("redirect_uri", ""),
                List.of(saved.getProperty("hosts", "").split(",", -1)));
    }

    /// The token, after a refresh if it is about to expire.
    ///
    /// @throws IOException if there is no valid token; the message is one line
    public String token() throws IOException {
        Properties saved = read();
        if (secondsLeft(saved) > REFRESH_AHEAD_SECONDS) {
            return saved.getProperty(ID_TOKEN);
        }
        synchronized (REFRESH) {
            try (FileChannel channel = openLock();
                    FileLock _ = channel.lock()) {
                return refresh(read());
            } catch (IOException e) {
                if (secondsLeft(saved) > 0) {
                    return saved.getProperty(ID_TOKEN);
                }
                throw new IOException(
                        "the token in %s has expired, and %s; run `helenus login`"
                                .formatted(path, e.getMessage()),
                        e);
            }
        }
    }

    private FileChannel openLock() throws IOException {
        return FileChannel.open(
                path.resolveSibling(path.getFileName() + ".lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
    }

    private String refresh(Properties saved) throws IOException {
        if (secondsLeft(saved) > REFRESH_AHEAD_SECONDS) {
            return saved.getProperty(ID_TOKEN); // another process has refreshed it
        }
        Login login = login(saved);
        String refreshToken = saved.getProperty(REFRESH_TOKEN);
        if (login == null || refreshToken == null) {
            throw new IOException("the provider has issued no refresh token");
        }
        IdentityProvider provider = new IdentityProvider(login.client(), variables);
        Map<String, String> response = provider.refresh(refreshToken, login.scope());
        if (!response.getOrDefault(REFRESH_TOKEN, refreshToken).equals(refreshToken)) {
            // The provider may have invalidated the old one, even if its response has no usable ID
            // token.
            saved.setProperty(REFRESH_TOKEN, response.get(REFRESH_TOKEN));
            write(saved);
        }
        IdentityProvider.Tokens tokens = provider.tokens(response, refreshToken);
        save(login, tokens);
        return tokens.idToken();
    }

    private static long secondsLeft(Properties saved) {
        String expires = saved.getProperty(EXPIRES, "");
        return expires.matches("[0-9]{1,18}")
                ? Long.parseLong(expires) - Instant.now().getEpochSecond()
                : Long.MAX_VALUE;
    }

    private Properties read() throws IOException {
        Properties saved = new Properties();
        try {
            String text = Files.readString(path).strip();
            if (JWT.matcher(text).matches()) {
                saved.setProperty(ID_TOKEN, text);
                return saved; // Kubernetes chooses the permissions of such a file
            }
            saved.load(new StringReader(text));
        } catch (IOException e) {
            throw new IOException(path + ": " + TextFiles.reason(e), e);
        } catch (IllegalArgumentException _) {
            saved.clear();
        }
        if (!JWT.matcher(saved.getProperty(ID_TOKEN, "")).matches()) {
            throw new IOException(path + " contains no token");
        }
        if (isPosix()
                && !PosixFilePermissions.toString(Files.getPosixFilePermissions(path))
                        .endsWith("------")) {
            throw new IOException("other users can access " + path + "; run `chmod 600` on it");
        }
        return saved;
    }

    private boolean isPosix() {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    public void save(Login login, IdentityProvider.Tokens tokens) throws IOException {
        Properties saved = new Properties();
        IdentityProvider.Client client = login.client();
        saved.setProperty("issuer", client.issuer());
        saved.setProperty("client_id", client.id());
        if (client.secret() != null) {
            saved.setProperty("client_secret", client.secret());
        }
        if (client.caFile() != null) {
            saved.setProperty("ca_file", client.caFile().toString());
        }
        saved.setProperty("redirect_uri", login.redirectUri());
        saved.setProperty("scope", login.scope());
        saved.setProperty("hosts", String.join(",", login.hosts()));
        saved.setProperty(ID_TOKEN, tokens.idToken());
        saved.setProperty(EXPIRES, Long.toString(tokens.expiresSeconds()));
        if (tokens.refreshToken() != null) {
            saved.setProperty(REFRESH_TOKEN, tokens.refreshToken());
        }
        write(saved);
    }

    private void write(Properties saved) throws IOException {
        Path directory = Files.createDirectories(path.toAbsolutePath().getParent());
        Path temporary = Files.createTempFile(directory, "token", ".tmp"); // has the mode 600
        try {
            try (Writer out = Files.newBufferedWriter(temporary)) {
                saved.store(out, "Written by helenus login");
            }
            Files.move(temporary, path, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    /// Deletes the file, and then asks the provider to revoke its refresh token.
    public void logOut() throws IOException {
        Properties saved = read();
        Files.delete(path);
        Login login = login(saved);
        String refreshToken = saved.getProperty(REFRESH_TOKEN);
        if (login != null && refreshToken != null) {
            try {
                new IdentityProvider(login.client(), variables).revoke(refreshToken);
            } catch (IOException e) {
                throw new IOException(
                        "deleted %s, but its refresh token is not revoked: %s"
                                .formatted(path, e.getMessage()),
                        e);
            }
        }
    }

    /// Omits the variables, which may have passwords.
    @Override
    public String toString() {
        return "TokenFile[" + path + "]";
    }
}
