package io.helenus.engine.config;

import io.helenus.engine.server.authentication.AuthenticationOptions;
import io.helenus.engine.server.authentication.AuthenticatorKind;
import io.helenus.engine.util.tls.TlsOptions;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/// The settings of client authentication.
final class AuthenticationSettings {
    private static final String VALIDATOR = "authenticator.parameters.validator_class_name";

    private final Setting<AuthenticatorKind> authenticator;
    private final Setting<Boolean> transitional;

    AuthenticationSettings() {
        authenticator =
                Setting.of(
                        "authenticator.class_name",
                        new ValueKind<>(
                                (text, _) -> kind(text), AuthenticatorKind::simpleName, false),
                        AuthenticatorKind.ALLOW_ALL);
        var _ = AuthorizationSettings.className(VALIDATOR, List.of("SpiffeCertificateValidator"));
        transitional = Setting.of("auth_transitional_mode", ValueKind.booleans(), false);
    }

    private static AuthenticatorKind kind(String text) throws InvalidValueException {
        for (AuthenticatorKind kind : AuthenticatorKind.values()) {
            String name = kind.simpleName();
            if (text.equals(name) || text.equals(AuthenticatorKind.PACKAGE + name)) {
                return kind;
            }
        }
        throw new InvalidValueException(
                Arrays.stream(AuthenticatorKind.values())
                        .map(AuthenticatorKind::simpleName)
                        .collect(Collectors.joining(", ", "one of ", "")));
    }

    /// Adds the conflicts with other settings to `problems`.
    void check(SettingValues values, TlsOptions clientTls, List<String> problems) {
        AuthenticationOptions options = options(values);
        if (options.transitional() && !options.isEnabled()) {
            problems.add(
                    "auth_transitional_mode is true, so authenticator must not be AllowAllAuthenticator");
        }
        if (options.kind().acceptsCertificates()
                && (!clientTls.isEnabled()
                        || clientTls.clientAuth() == TlsOptions.ClientAuth.NONE)) {
            problems.add(
                    ("authenticator is %s, so client_encryption_options.enabled must be true and"
                                    + " client_encryption_options.require_client_auth true or optional")
                            .formatted(options.kind().simpleName()));
        }
    }

    AuthenticationOptions options(SettingValues values) {
        return new AuthenticationOptions(values.get(authenticator), values.get(transitional));
    }
}
