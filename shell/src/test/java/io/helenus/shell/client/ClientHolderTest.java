package io.helenus.shell.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.shell.FakeClient;
import io.helenus.shell.client.ClientFactory.Target;
import io.helenus.shell.oidc.TokenFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClientHolderTest {
    @Test
    void aRenewedTokenReplacesTheConnectionOnce(@TempDir Path directory) throws Exception {
        TokenFile tokens =
                new TokenFile(Files.writeString(directory.resolve("token"), "a.b.c"), Map.of());
        Duration timeout = Duration.ofSeconds(1);
        List<Target> opened = new ArrayList<>();
        ClientFactory factory =
                target -> {
                    opened.add(target);
                    return new FakeClient();
                };
        try (ClientHolder holder =
                new ClientHolder(
                        factory,
                        new Target(
                                "db", 9042, null, "token", "a.b.c", null, timeout, timeout, null,
                                tokens))) {
            var _ = holder.query("USE shop");
            holder.renewLogin();
            assertThat(opened).hasSize(1);

            Files.writeString(tokens.path(), "d.e.f");
            holder.renewLogin();
            holder.renewLogin();
            Files.delete(tokens.path());
            holder.renewLogin();
            assertThat(opened).hasSize(2);
            assertThat(opened.getLast().keyspace()).isEqualTo("shop");
            assertThat(opened.getLast().tokens()).isEqualTo(tokens);
        }
    }
}
