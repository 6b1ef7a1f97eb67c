package io.helenus.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.config.Machine;
import io.helenus.engine.config.Settings;
import io.helenus.engine.node.options.NodeOptions;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeAccessTest {
    @Test
    void theWarningNamesEachAddressBeyondLoopback() {
        assertThat(exposed("127.0.0.2", 7000, "::1")).isEmpty();
        assertThat(exposed("127.0.0.1", 7000, "0.0.0.0")).containsExactly("rpc_address 0.0.0.0");
        assertThat(exposed("192.0.2.1", 7000, "127.0.0.1"))
                .containsExactly("listen_address 192.0.2.1");
        assertThat(exposed("192.0.2.1", 0, "127.0.0.1")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "192.0.2.1, all,  false, true,     false",
        "192.0.2.1, none, false, true,     true",
        "192.0.2.1, dc,   false, true,     true",
        "192.0.2.1, all,  true,  true,     true",
        "192.0.2.1, all,  false, optional, true",
        "127.0.0.2, none, false, false,    false"
    })
    void onlyRequiredMutualTlsKeepsOtherMachinesFromActingAsNodes(
            String address, String scope, String optional, String clientAuth, boolean admits) {
        String section = "server_encryption_options.";
        Settings settings =
                Settings.builder(Machine.ofProcess())
                        .set(section + "keystore", "unused")
                        .set(section + "truststore", "unused")
                        .set(section + "internode_encryption", scope)
                        .set(section + "optional", optional)
                        .set(section + "require_client_auth", clientAuth)
                        .build();

        assertThat(
                        NodeAccess.admitsAnyNode(
                                InetAddress.ofLiteral(address), settings.internodeTls()))
                .isEqualTo(admits);
    }

    private static List<String> exposed(String listenAddress, int storagePort, String rpcAddress) {
        Settings settings =
                Settings.builder(Machine.ofProcess())
                        .set("listen_address", listenAddress)
                        .set("broadcast_address", "127.0.0.1")
                        .set("storage_port", Integer.toString(storagePort))
                        .set("start_admin", "false")
                        .build();
        InetSocketAddress clients = new InetSocketAddress(InetAddress.ofLiteral(rpcAddress), 9042);
        return NodeAccess.exposedAddresses(NodeOptions.of(settings, clients, () -> {}));
    }
}
