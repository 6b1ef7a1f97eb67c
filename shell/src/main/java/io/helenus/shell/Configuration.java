package io.helenus.shell;

import io.helenus.shell.oidc.IdentityProvider;
import io.helenus.shell.oidc.TokenFile;
import io.helenus.shell.options.Cqlshrc;
import io.helenus.shell.options.ShellEnvironment;
import io.helenus.shell.options.ShellOptions.InvalidOptionException;
import io.helenus.shell.text.TextFiles;
import io.helenus.shell.tls.TlsOptions;
import io.helenus.shell.tls.TlsOptions.Use;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The settings from the configuration file of `cqlsh` and the credentials file next to it. They apply where the
/// command line gives no value. `~/.helenus/cqlshrc` takes precedence over `~/.cassandra/cqlshrc`.
final class Configuration {
    static final String USERNAME_VARIABLE = "HELENUS_USERNAME";
    static final String PASSWORD_VARIABLE = "HELENUS_PASSWORD";

    private static final String AUTHENTICATION = "authentication";
    private static final String AUTH_PROVIDER = "auth_provider";
    private static final String PLAIN_TEXT = "PlainTextAuthProvider";
    private static final String CERTIFICATE_FILE = "certfile";
    private static final Set<PosixFilePermission> OF_OTHERS =
            EnumSet.of(
                    PosixFilePermission.GROUP_READ,
                    PosixFilePermission.GROUP_WRITE,
                    PosixFilePermission.OTHERS_READ,
                    PosixFilePermission.OTHERS_WRITE);

    private final ShellEnvironment environment;
    private final List<String> warnings = new ArrayList<>();
    private final Cqlshrc cqlshrc;
    private final Cqlshrc credentials;
    private final Path file;
    private final boolean hasOwnCredentials;

    /// @param cqlshrcFile null for the default file
    /// @param credentialsFile null for the file that the cqlshrc names, or the one beside it
    /// @param usesDefaultFiles false to read only named files
    Configuration(
            ShellEnvironment environment,
            @Nullable String cqlshrcFile,
            @Nullable String credentialsFile,
            boolean usesDefaultFiles) {
        this.environment = environment;
        file = cqlshrcFile == null ? defaultFile() : existing(cqlshrcFile);
        boolean usesFile = usesDefaultFiles || cqlshrcFile != null;
        cqlshrc = usesFile && Files.exists(file) ? read(file) : Cqlshrc.EMPTY;
        hasOwnCredentials = credentialsFile == null;
        String secret =
                hasOwnCredentials ? cqlshrc.get(AUTHENTICATION, "credentials") : credentialsFile;
        Path secrets = secret == null ? file.resolveSibling("credentials") : existing(secret);
        credentials =
                (usesFile || secret != null) && Files.exists(secrets) && isPrivate(secrets)
                        ? read(secrets)
                        : Cqlshrc.EMPTY;
        requirePlainText();
    }

    private Path defaultFile() {
        Path ours = environment.home().resolve(".helenus").resolve("cqlshrc");
        return Files.exists(ours)
                ? ours
                : environment.home().resolve(".cassandra").resolve("cqlshrc");
    }

    /// Going on without a named file would connect to another cluster, or with another login.
    private Path existing(String name) {
        Path path = environment.path(name);
        if (!Files.exists(path)) {
            throw new InvalidOptionException(name + ": there is no such file");
        }
        return path;
    }

    Path file() {
        return file;
    }

    private static Cqlshrc read(Path file) {
        try {
            return Cqlshrc.read(file);
        } catch (IOException e) {
            throw new InvalidOptionException(file + ": " + TextFiles.reason(e));
        }
    }

    private boolean isPrivate(Path file) {
        try {
            boolean isPrivate =
                    Files.getPosixFilePermissions(file).stream().noneMatch(OF_OTHERS::contains);
            if (!isPrivate) {
                warnings.add(
                        ("Warning: Credentials file '%s' exists but is not used, because other"
                                        + " users can access it; run `chmod 600` on it.")
                                .formatted(file));
            }
            return isPrivate;
        } catch (IOException | UnsupportedOperationException e) {
            return true; // where there are no such permissions
        }
    }

    private void requirePlainText() {
        String provider = cqlshrc.get(AUTH_PROVIDER, "classname");
        if (provider != null && !provider.equals(PLAIN_TEXT)) {
            throw new InvalidOptionException(
                    "auth_provider %s in the cqlshrc is a Python class; only %s is supported"
                            .formatted(provider, PLAIN_TEXT));
        }
    }

    /// What somebody should know, but nothing that is wrong.
    List<String> warnings() {
        return List.copyOf(warnings);
    }

    Cqlshrc cqlshrc() {
        return cqlshrc;
    }

    @Nullable String get(String section, String name) {
        return cqlshrc.get(section, name);
    }

    /// `username` or `password`: of the credentials first.
    private @Nullable String login(String name) {
        String found = credential(name);
        if (found == null) {
            found = cqlshrc.get(AUTH_PROVIDER, name);
        }
        return found == null ? cqlshrc.get(AUTHENTICATION, name) : found;
    }

    private @Nullable String credential(String name) {
        String found = credentials.get(PLAIN_TEXT, name);
        return found == null ? credentials.get("plain_text_auth", name) : found;
    }

    boolean isOn(String section, String name) {
        return Boolean.TRUE.equals(onOff(section, name));
    }

    /// Null if it is not said.
    @Nullable Boolean onOff(String section, String name) {
        String value = cqlshrc.get(section, name);
        if (value == null) {
            return null;
        }
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "1", "yes", "true", "on" -> true;
            case "0", "no", "false", "off" -> false;
            default -> throw wrong(section, name, value, "on or off");
        };
    }

    @Nullable Integer number(String section, String name) {
        String value = cqlshrc.get(section, name);
        if (value == null || value.equalsIgnoreCase("none")) {
            return null;
        }
        try {
            return Integer.valueOf(value);
        } catch (NumberFormatException e) {
            throw wrong(section, name, value, "a whole number");
        }
    }

    private static InvalidOptionException wrong(
            String section, String name, String value, String expected) {
        return new InvalidOptionException(
                "%s in [%s] of the cqlshrc is '%s', must be %s"
                        .formatted(name, section, value, expected));
    }

    /// Whether the cqlshrc, or the credentials file that belongs to it, supplies the user name, the password or a client
    /// certificate for a command line with these options.
    boolean suppliesLogin(@Nullable String username, @Nullable String password, boolean ssl) {
        if ((ssl || isOn("connection", "ssl")) && cqlshrc.get("ssl", "usercert") != null) {
            return true;
        }
        if (!hasOwnCredentials && credential("password") != null) {
            return false;
        }
        String user = username == null ? variable(USERNAME_VARIABLE) : username;
        return user == null
                ? !namesTokenFile() && login("username") != null
                : password == null
                        && variablePassword(user) == null
                        && storedPassword(user) != null;
    }

    /// Completes the options of a command line from the environment and the files.
    ClientSecurity security(
            @Nullable String username, @Nullable String password, boolean ssl, String host) {
        String user = username == null ? variable(USERNAME_VARIABLE) : username;
        TlsOptions tls =
                ssl || isOn("connection", "ssl") ? tls(host) : unasked(Use.PREFERRED, host);
        if (user == null && password == null && namesTokenFile()) {
            try {
                return withToken(environment.tokenFile(), tls);
            } catch (IOException e) {
                throw new InvalidOptionException("$" + TokenFile.VARIABLE + ": " + e.getMessage());
            }
        }
        if (user == null) {
            user = login("username");
        }
        if (user == null && password == null) {
            // Every command in a node's container can read this variable anyway. It goes to no
            // other host.
            String own = variable("HELENUS_SUPERUSER_PASSWORD");
            return own != null
                            && Boolean.parseBoolean(variable("HELENUS_CONTAINER"))
                            && IdentityProvider.isLoopback(host)
                    ? new ClientSecurity("cassandra", own, tls)
                    : withSavedToken(host, tls);
        }
        return new ClientSecurity(
                user, password == null && user != null ? password(user) : password, tls);
    }

    private boolean namesTokenFile() {
        return !environment.variables().getOrDefault(TokenFile.VARIABLE, "").isEmpty();
    }

    private static ClientSecurity withToken(TokenFile tokens, @Nullable TlsOptions tls)
            throws IOException {
        return new ClientSecurity(TokenFile.USERNAME, tokens.token(), tls, tokens);
    }

    /// No option has asked for the token of `helenus login`, so it goes only to its own hosts, and beyond loopback only
    /// to a verified node. A problem with it is only a warning, because the node may need no login.
    private ClientSecurity withSavedToken(String host, @Nullable TlsOptions tls) {
        TokenFile tokens = environment.tokenFile();
        try {
            TokenFile.Login login = Files.exists(tokens.path()) ? tokens.login() : null;
            if (login != null && login.isFor(host)) {
                if (TlsOptions.isRequired(tls) || IdentityProvider.isLoopback(host)) {
                    return withToken(tokens, tls);
                } else if (tls != null && tls.validate()) {
                    return withToken(tokens, unasked(Use.FOR_TOKEN, host));
                }
                warnings.add(
                        "Warning: The saved token is not sent to %s, because the node is not verified. Give --ssl, or its CA in $SSL_CERTFILE."
                                .formatted(host));
            }
        } catch (IOException e) {
            warnings.add("Warning: The saved token is not used: " + e.getMessage() + ".");
        }
        return new ClientSecurity(null, null, tls);
    }

    /// A password that is stored for one user is not sent for another.
    private @Nullable String password(String user) {
        String variable = variablePassword(user);
        return variable == null ? storedPassword(user) : variable;
    }

    private @Nullable String variablePassword(String user) {
        String owner = variable(USERNAME_VARIABLE);
        return owner == null || owner.equals(user) ? variable(PASSWORD_VARIABLE) : null;
    }

    private @Nullable String storedPassword(String user) {
        String owner = login("username");
        return owner == null || owner.equals(user) ? login("password") : null;
    }

    private @Nullable Path certificates(String host) {
        String certificates = variable("SSL_CERTFILE");
        if (certificates == null) {
            certificates = cqlshrc.get("certfiles", host.toLowerCase(Locale.ROOT));
        }
        return path(certificates == null ? cqlshrc.get("ssl", CERTIFICATE_FILE) : certificates);
    }

    /// Null if the cqlshrc turns TLS off.
    private @Nullable TlsOptions unasked(Use use, String host) {
        if (Boolean.FALSE.equals(onOff("connection", "ssl"))) {
            return null;
        }
        return TlsOptions.unasked(
                use,
                isCheckOn("SSL_VALIDATE", "validate") ? certificates(host) : null,
                isCheckOn("SSL_CHECK_HOSTNAME", "check_hostname"));
    }

    private TlsOptions tls(String host) {
        Path userCertificate = path(cqlshrc.get("ssl", "usercert"));
        Path userKey = path(cqlshrc.get("ssl", "userkey"));
        if (userCertificate == null && userKey != null) {
            throw new InvalidOptionException("userkey in [ssl] of the cqlshrc needs usercert");
        }
        boolean validate = isCheckOn("SSL_VALIDATE", "validate");
        if (!validate) {
            warnings.add(
                    "Warning: The server's certificate is not validated ($SSL_VALIDATE, or validate"
                            + " in [ssl] of the cqlshrc).");
        }
        String password = variable("SSL_USERKEY_PASSWORD");
        return new TlsOptions(
                certificates(host),
                userCertificate,
                userKey,
                validate,
                isCheckOn("SSL_CHECK_HOSTNAME", "check_hostname"),
                null,
                password == null ? cqlshrc.get("ssl", "userkey_password") : password);
    }

    /// As in `cqlsh`, only the value `false` of the variable turns a check off.
    private boolean isCheckOn(String variableName, String name) {
        String variable = variable(variableName);
        return variable == null
                ? !Boolean.FALSE.equals(onOff("ssl", name))
                : !variable.equalsIgnoreCase("false");
    }

    @Nullable String variable(String name) {
        String value = environment.variables().get(name);
        return value == null || value.isEmpty() ? null : value;
    }

    private @Nullable Path path(@Nullable String file) {
        return file == null ? null : environment.path(file);
    }
}
