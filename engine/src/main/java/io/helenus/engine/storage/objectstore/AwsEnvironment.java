package io.helenus.engine.storage.objectstore;

import com.github.davidmoten.aws.lw.client.Credentials;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds a bucket's endpoint, region and credentials where the AWS command line looks for them: in the
/// location's options, then in environment variables, then in the profile's files.
///
/// @param home the directory that holds `.aws`
public record AwsEnvironment(Map<String, String> variables, Path home) {
    private static final String DEFAULT_PROFILE = "default";
    private static final String DEFAULT_REGION = "us-east-1";

    /// @param bucketUrl ends with a slash
    record Access(String bucketUrl, String region, Credentials credentials) {}

    Access resolve(StoreLocation.Bucket bucket) throws ObjectStoreException {
        String chosen = bucket.options().get("profile");
        String name =
                Objects.requireNonNullElse(first(chosen, variable("AWS_PROFILE")), DEFAULT_PROFILE);
        Path credentialsFile = file("AWS_SHARED_CREDENTIALS_FILE", "credentials");
        Map<String, String> profile = section(file("AWS_CONFIG_FILE", "config"), name);
        profile.putAll(section(credentialsFile, name));
        String region =
                Objects.requireNonNullElse(
                        first(
                                bucket.options().get("region"),
                                variable("AWS_REGION"),
                                variable("AWS_DEFAULT_REGION"),
                                profile.get("region")),
                        DEFAULT_REGION);
        if (!region.matches("[A-Za-z0-9_-]+")) {
            throw new ObjectStoreException(
                    "the region '%s' is not a name like eu-west-1".formatted(region));
        }
        Credentials credentials = chosen == null ? credentials(variables, true) : null;
        credentials = credentials == null ? credentials(profile, false) : credentials;
        if (credentials == null) {
            throw new ObjectStoreException(
                    ("there are no credentials; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or"
                                    + " aws_access_key_id and aws_secret_access_key in the profile [%s] of %s")
                            .formatted(name, credentialsFile));
        }
        String endpoint =
                first(
                        bucket.options().get("endpoint"),
                        variable("AWS_ENDPOINT_URL_S3"),
                        variable("AWS_ENDPOINT_URL"),
                        profile.get("endpoint_url"));
        return new Access(bucketUrl(endpoint, bucket.name(), region), region, credentials);
    }

    private static String bucketUrl(@Nullable String endpoint, String bucket, String region)
            throws ObjectStoreException {
        if (endpoint == null) {
            String host =
                    "s3." + region + ".amazonaws.com" + (region.startsWith("cn-") ? ".cn" : "");
            // Amazon's certificate does not match a host name with further dots.
            return bucket.matches("[a-z0-9-]+")
                    ? "https://" + bucket + "." + host + "/"
                    : "https://" + host + "/" + bucket + "/";
        } else if (!StoreLocation.Bucket.isEndpoint(endpoint)) {
            throw new ObjectStoreException(
                    "the endpoint in AWS_ENDPOINT_URL or the profile is not http://host:port or https://host:port");
        }
        // The Host header is signed, and is sent without a default port.
        URI url = URI.create(endpoint);
        boolean hasPort =
                url.getPort() != -1 && url.getPort() != (url.getScheme().equals("http") ? 80 : 443);
        return url.getScheme()
                + "://"
                + url.getHost()
                + (hasPort ? ":" + url.getPort() : "")
                + "/"
                + bucket
                + "/";
    }

    private static @Nullable Credentials credentials(
            Map<String, String> values, boolean upperCase) {
        String[] found =
                Stream.of("aws_access_key_id", "aws_secret_access_key", "aws_session_token")
                        .map(name -> upperCase ? name.toUpperCase(Locale.ROOT) : name)
                        .map(name -> values.getOrDefault(name, "").strip())
                        .toArray(String[]::new);
        if (found[0].isEmpty() || found[1].isEmpty()) {
            return null;
        }
        return found[2].isEmpty()
                ? Credentials.of(found[0], found[1])
                : Credentials.of(found[0], found[1], found[2]);
    }

    private @Nullable String variable(String name) {
        String value = variables.getOrDefault(name, "").strip();
        return value.isEmpty() ? null : value;
    }

    private static @Nullable String first(@Nullable String... values) {
        return Stream.of(values).filter(Objects::nonNull).findFirst().orElse(null);
    }

    private Path file(String variable, String name) {
        String path = variable(variable);
        return path == null ? home.resolve(".aws").resolve(name) : Path.of(path);
    }

    /// The values of `[name]` or `[profile name]` in an INI file; none if the file does not exist.
    private static Map<String, String> section(Path file, String name) throws ObjectStoreException {
        Map<String, String> values = new HashMap<>();
        boolean inside = false;
        for (String line : text(file).lines().map(String::strip).toList()) {
            String[] keyAndValue = line.split("\\s*=\\s*", 2);
            if (line.startsWith("[")) {
                inside = line.replaceAll("^\\[\\s*(profile\\s+)?|\\s*].*$", "").equals(name);
            } else if (inside && keyAndValue.length == 2 && !keyAndValue[1].isEmpty()) {
                values.put(keyAndValue[0].toLowerCase(Locale.ROOT), keyAndValue[1]);
            }
        }
        return values;
    }

    private static String text(Path file) throws ObjectStoreException {
        try {
            byte[] bytes = Files.readAllBytes(file);
            // PowerShell writes UTF-16, and Notepad a byte order mark.
            boolean utf16 = bytes.length > 0 && (bytes[0] & 0xFE) == 0xFE;
            return new String(bytes, utf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8)
                    .replace("\uFEFF", "");
        } catch (NoSuchFileException _) {
            return "";
        } catch (IOException e) {
            throw new ObjectStoreException("%s cannot be read (%s)".formatted(file, e), e);
        }
    }

    /// Without the variables, which hold secrets.
    @Override
    public String toString() {
        return "AwsEnvironment[" + home + "]";
    }
}
