package io.helenus.tools.command.security;

import io.helenus.shell.oidc.IdentityProvider;
import io.helenus.shell.oidc.IdentityProvider.Client;
import io.helenus.shell.oidc.TokenFile;
import io.helenus.shell.oidc.UntrustedProviderException;
import io.helenus.shell.options.ShellEnvironment;
import io.helenus.shell.options.ShellOptions;
import io.helenus.tools.lib.cli.ArgumentParser;
import io.helenus.tools.lib.cli.ArgumentParser.Option;
import io.helenus.tools.lib.cli.ArgumentParser.Parsed;
import io.helenus.tools.lib.cli.Command;
import io.helenus.tools.lib.cli.Context;
import io.helenus.tools.lib.cli.StartFailure;
import io.helenus.tools.lib.cli.UsageException;
import io.helenus.tools.lib.client.HostAddress;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// `helenus login`: gets an OpenID Connect token from the provider, and saves it for the shell and all tools.
public final class LoginCommand implements Command {
    private static final String SECRET_VARIABLE = "HELENUS_CLIENT_SECRET";
    private static final Option ISSUER =
            new Option("--issuer", "URL", "The identity provider, as in oidc.issuer.");
    private static final Option CLIENT_ID =
            new Option("--client-id", "ID", "A client of the provider, listed in oidc.audience.");
    private static final Option SECRET_FILE =
            new Option(
                    "--client-secret-file",
                    "FILE",
                    "The client's secret, if the provider requires one (default: $"
                            + SECRET_VARIABLE
                            + ").");
    private static final Option SCOPE =
            new Option(
                    "--scope",
                    "'A B'",
                    "The scopes to request (default: openid, and offline_access if the provider has it).");
    private static final Option CA_FILE =
            new Option(
                    "--ca-file",
                    "FILE",
                    "The certificates to trust for the provider (default: Java's, then $SSL_CERTFILE).");
    private static final Option REDIRECT_URI =
            new Option(
                    "--redirect-uri",
                    "URL",
                    "Use the authorization code flow with this loopback URL (default without a device flow: "
                            + IdentityProvider.DEFAULT_REDIRECT_URI
                            + ").");
    private static final Option HOSTS =
            new Option(
                    "--hosts",
                    "HOST,HOST",
                    "The nodes that tools use the token for (default: 127.0.0.1).");
    private static final Option LOGOUT =
            new Option("--logout", "", "Delete the saved token, and revoke its refresh token.");

    @Override
    public int run(List<String> arguments, Context context)
            throws UsageException, InterruptedException {
        ArgumentParser parser =
                new ArgumentParser(
                        "login",
                        "Log in through an OpenID Connect provider, and save the token in ~/.helenus/token or"
                                + " $HELENUS_TOKEN_FILE. Without --issuer, the options default to those of the last login.",
                        List.of(
                                ISSUER,
                                CLIENT_ID,
                                SECRET_FILE,
                                SCOPE,
                                CA_FILE,
                                REDIRECT_URI,
                                HOSTS,
                                LOGOUT));
        Parsed parsed = parser.parse(arguments);
        if (parsed.help()) {
            context.out().print(parser.help());
            return DONE;
        }
        ShellEnvironment environment =
                ScopedValue.where(ShellEnvironment.VARIABLES, context.variables())
                        .call(ShellEnvironment::ofProcess);
        TokenFile file = environment.tokenFile();
        try {
            if (!parsed.has(LOGOUT.name())) {
                logIn(login(parsed, environment), environment, context.out());
            } else if (parsed.values().size() > 1) {
                throw new UsageException("--logout takes no other option");
            } else if (Files.exists(file.path())) {
                file.logOut();
            }
            return DONE;
        } catch (IOException e) {
            context.err().println("helenus login: " + StartFailure.text(e));
            return FAILED;
        }
    }

    /// An empty scope stands for the provider's default.
    private static TokenFile.Login login(Parsed parsed, ShellEnvironment environment)
            throws UsageException, IOException {
        TokenFile file = environment.tokenFile();
        TokenFile.Login last =
                !parsed.has(ISSUER.name()) && Files.exists(file.path()) ? file.login() : null;
        if (last == null) {
            last =
                    new TokenFile.Login(
                            new Client("", "", null, null),
                            "",
                            "",
                            List.of(ShellOptions.DEFAULT_HOST));
        }
        String issuer = parsed.value(ISSUER.name()).orElse(last.client().issuer());
        String id = parsed.value(CLIENT_ID.name()).orElse(last.client().id());
        if (issuer.isEmpty() || id.isEmpty()) {
            throw new UsageException("--issuer and --client-id are required");
        }
        String secret = secret(parsed, environment);
        return new TokenFile.Login(
                new Client(
                        issuer,
                        id,
                        secret == null && id.equals(last.client().id())
                                ? last.client().secret()
                                : secret,
                        parsed.value(CA_FILE.name())
                                .map(environment::path)
                                .orElse(last.client().caFile())),
                parsed.value(SCOPE.name()).orElse(last.scope()),
                parsed.value(REDIRECT_URI.name()).orElse(last.redirectUri()),
                parsed.value(HOSTS.name()).map(LoginCommand::hosts).orElse(last.hosts()));
    }

    /// No option takes the secret itself, because other users can read a command line.
    private static @Nullable String secret(Parsed parsed, ShellEnvironment environment)
            throws IOException {
        String file = parsed.value(SECRET_FILE.name()).orElse(null);
        if (file == null) {
            String secret = environment.variables().getOrDefault(SECRET_VARIABLE, "");
            return secret.isEmpty() ? null : secret;
        }
        String secret = Files.readString(environment.path(file)).strip();
        if (secret.isEmpty()) {
            throw new IOException("%s %s is empty".formatted(SECRET_FILE.name(), file));
        }
        return secret;
    }

    private static List<String> hosts(String list) {
        return Stream.of(list.split(",", -1)).map(String::strip).map(HostAddress::name).toList();
    }

    /// `$SSL_CERTFILE` usually has the cluster's CA, so it is trusted only for a provider that Java does not trust.
    private static IdentityProvider discover(Client client, ShellEnvironment environment)
            throws IOException {
        try {
            return new IdentityProvider(client, environment.variables());
        } catch (UntrustedProviderException e) {
            String certificates = environment.variables().getOrDefault("SSL_CERTFILE", "");
            if (client.caFile() != null || certificates.isEmpty()) {
                throw e;
            }
            return new IdentityProvider(
                    new Client(
                            client.issuer(),
                            client.id(),
                            client.secret(),
                            environment.path(certificates)),
                    environment.variables());
        }
    }

    private static void logIn(TokenFile.Login given, ShellEnvironment environment, PrintStream out)
            throws IOException, InterruptedException {
        IdentityProvider provider = discover(given.client(), environment);
        TokenFile.Login login =
                new TokenFile.Login(
                        provider.client(),
                        given.scope().isEmpty() ? provider.defaultScope() : given.scope(),
                        given.redirectUri(),
                        given.hosts());
        IdentityProvider.Tokens tokens =
                provider.logIn(
                        login.scope(),
                        login.redirectUri(),
                        prompt -> {
                            out.println(prompt);
                            out.flush();
                        },
                        environment.pause()::sleep);
        TokenFile file = environment.tokenFile();
        file.save(login, tokens);
        out.println(
                "Saved the token for %s in %s. %s."
                        .formatted(
                                String.join(", ", login.hosts()),
                                file.path(),
                                tokens.refreshToken() == null
                                        ? "It expires at "
                                                + Instant.ofEpochSecond(tokens.expiresSeconds())
                                        : "Tools renew it when it expires"));
    }
}
