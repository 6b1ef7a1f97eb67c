package io.helenus.shell.tls;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/// Explains a failed TLS connection in one line.
public final class TlsFailures {
    /// For a server that answers a handshake in plain text, or by closing the connection.
    public static final String NO_TLS = "the server does not accept TLS; leave out --ssl";

    private static final String SETTINGS = " (usercert and userkey in [ssl] of the cqlshrc)";
    private static final Pattern ALERT = Pattern.compile("Received fatal alert: (\\w+)");

    private TlsFailures() {}

    public static String describe(SSLException failure, TlsOptions options) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ServerValidation.Rejection rejection) {
                return String.valueOf(rejection.getMessage());
            }
        }
        String text = String.valueOf(failure.getMessage());
        Matcher alert = ALERT.matcher(text);
        if (alert.find()) {
            String problem = alert(alert.group(1), options.userCertificate() != null);
            return problem.endsWith(SETTINGS) && !TlsOptions.isRequired(options)
                    ? problem + ", which is sent only with --ssl"
                    : problem;
        }
        boolean isPlain =
                text.startsWith("not an SSL/TLS record")
                        || text.contains("nrecognized SSL message")
                        || text.contains("Unrecognized record version")
                        || text.contains("closed while SSL/TLS handshake")
                        || text.contains("Remote host terminated the handshake");
        if (!isPlain) {
            return "the TLS handshake failed: " + text;
        }
        return switch (options.use()) {
            case REQUIRED -> NO_TLS;
            case PREFERRED -> "the server responded neither to a plain request nor to TLS";
            case FOR_TOKEN ->
                    "the server does not accept TLS, without which the saved token is not sent";
        };
    }

    private static String alert(String name, boolean hasCertificate) {
        if (hasCertificate && name.equals("internal_error")) {
            // Netty's native TLS, in Helenus and Cassandra, reports an unknown issuer this way.
            return "the server rejected the client certificate, probably for its issuer: "
                    + name
                    + SETTINGS;
        }
        if (!name.contains("certificate") && !name.equals("unknown_ca")) {
            return "the server ended the TLS handshake with the alert " + name;
        }
        return hasCertificate
                ? "the server rejected the client certificate: " + name + SETTINGS
                : "the server requires a client certificate" + SETTINGS;
    }
}
