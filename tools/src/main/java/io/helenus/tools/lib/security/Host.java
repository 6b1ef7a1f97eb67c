package io.helenus.tools.lib.security;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A node's IP address or host name, as the operator wrote it. It is also the stem of the node's file names.
public record Host(String name) {
    private static final Pattern HOST_NAME =
            Pattern.compile("(?![0-9.]+$)[A-Za-z0-9][A-Za-z0-9_-]*(\\.[A-Za-z0-9_-]+)*");
    private static final int CHARS_MAX = 240; // leaves room for a file's suffix

    /// @throws IllegalArgumentException if it is neither an address nor a name
    public Host {
        InetAddress literal = literal(name);
        boolean isValid =
                literal == null
                        ? HOST_NAME.matcher(name).matches() && name.length() <= CHARS_MAX
                        : !literal.isAnyLocalAddress() && name.matches(".*:.*:.*|(\\d+\\.){3}\\d+");
        if (!isValid || name.contains("[") || name.contains("%")) {
            throw new IllegalArgumentException(
                    "'%s' is not the IP address or host name of one machine".formatted(name));
        }
        if (name.equalsIgnoreCase("ca")) {
            throw new IllegalArgumentException(
                    "the files of host 'ca' would replace the authority's; give its full name");
        }
    }

    /// Parses a list that is separated by commas.
    public static List<Host> parseAll(String text) {
        List<Host> hosts = new ArrayList<>();
        for (String part : text.split(",", -1)) {
            Host host = new Host(part.strip());
            if (hosts.stream().anyMatch(other -> other.name.equalsIgnoreCase(host.name))) {
                throw new IllegalArgumentException("'%s' is given twice".formatted(host.name));
            }
            hosts.add(host);
        }
        return List.copyOf(hosts);
    }

    private static @Nullable InetAddress literal(String name) {
        try {
            return InetAddress.ofLiteral(name);
        } catch (IllegalArgumentException notLiteral) {
            return null;
        }
    }

    boolean isAddress() {
        return literal(name) != null;
    }

    /// Empty for a name that does not resolve here.
    List<InetAddress> addresses() {
        try {
            return List.of(InetAddress.getAllByName(name));
        } catch (UnknownHostException e) {
            return List.of();
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
