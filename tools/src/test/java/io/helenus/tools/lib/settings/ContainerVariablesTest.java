package io.helenus.tools.lib.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.engine.config.Machine;
import io.helenus.engine.config.SettingNote;
import io.helenus.engine.config.Settings;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContainerVariablesTest {
    private static final String IMAGE = "HELENUS_CONTAINER=true ";

    private final Settings.Builder builder =
            Settings.builder(new Machine(1L << 30, 2, Path.of("/home/ada")));

    private static Map<String, String> pairs(String text) {
        return Arrays.stream(text.strip().split(" "))
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }

    private Settings with(String variables) {
        ContainerVariables.apply(
                builder,
                pairs(variables),
                Optional.empty(),
                () -> InetAddress.ofLiteral("172.17.0.2"));
        return builder.build();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    CASSANDRA_SEEDS= | listen_address=172.17.0.2 rpc_address=0.0.0.0 broadcast_rpc_address=172.17.0.2 seeds=
                    CASSANDRA_SEEDS=a,b CASSANDRA_CLUSTER_NAME=auto CASSANDRA_NUM_TOKENS=4 | seeds=a,b cluster_name=auto num_tokens=4
                    CASSANDRA_BROADCAST_ADDRESS=10.0.0.1 | listen_address=172.17.0.2 broadcast_rpc_address=10.0.0.1
                    CASSANDRA_LISTEN_ADDRESS=0.0.0.0 CASSANDRA_BROADCAST_ADDRESS=auto | listen_address=0.0.0.0 broadcast_address=172.17.0.2
                    CASSANDRA_RPC_ADDRESS=10.0.0.2 CASSANDRA_BROADCAST_RPC_ADDRESS=10.0.0.3 | rpc_address=10.0.0.2 broadcast_rpc_address=10.0.0.3
                    CASSANDRA_ENDPOINT_SNITCH=GossipingPropertyFileSnitch | data_center=dc1 rack=rack1
                    CASSANDRA_DC=east CASSANDRA_RACK=r2 | data_center=east rack=r2
                    CASSANDRA_ENDPOINT_SNITCH=SimpleSnitch CASSANDRA_DC=dc1 CASSANDRA_RACK=r2 | data_center=datacenter1 rack=rack1
                    CASSANDRA_SEEDS="a,b,a," CASSANDRA_NUM_TOKENS='4' CASSANDRA_DC="" | seeds=a,b num_tokens=4 data_center=datacenter1
                    """)
    void variablesAreThoseOfTheOfficialImage(String variables, String settings) {
        assertThat(with(IMAGE + variables).texts()).containsAllEntriesOf(pairs(settings));
    }

    @Test
    void defaultsReplaceOnlyTheStockAddresses() {
        builder.set("listen_address", "localhost").set("rpc_address", "127.0.0.1");
        builder.set("seeds", "127.0.0.1:7000");

        assertThat(with(IMAGE).texts())
                .containsAllEntriesOf(
                        pairs("listen_address=172.17.0.2 rpc_address=127.0.0.1 seeds="));
    }

    @ParameterizedTest
    @CsvSource({
        "CASSANDRA_PASSWORD=hunter2, HELENUS_SUPERUSER_PASSWORD",
        "CASSANDRA_AUTHENTICATOR=PasswordAuthenticator, the setting authenticator",
        "CASSANDRA_CLIENT_ENCRYPTION=true, client_encryption_options",
        "JVM_OPTS=-Dcom.sun.management.jmxremote.authenticate=true, there is no JMX",
        "JVM_OPTS=-Djdk.tls.disabledAlgorithms=TLSv1.2, accepted_protocols",
        "JVM_OPTS=-Dcassandra.auth_bcrypt_gensalt_log2_rounds=12, not supported"
    })
    void aProtectionThatWouldBeIgnoredIsRefused(String variable, String advice) {
        assertThatThrownBy(
                        () -> {
                            new CassandraProperties(pairs(variable)).apply(builder);
                            with(IMAGE + variable);
                        })
                .hasMessageContaining(advice)
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void aProtectionThatIsOffIsIgnored() {
        new CassandraProperties(pairs("JVM_OPTS=-Dcom.sun.management.jmxremote.ssl=false"))
                .apply(builder);

        assertThat(
                        with(IMAGE
                                        + "CASSANDRA_AUTHORIZER=AllowAllAuthorizer CASSANDRA_PASSWORD=a HELENUS_SUPERUSER_PASSWORD=a")
                                .notes())
                .hasSize(3);
    }

    @Test
    void variablesAreNotReadOutsideTheImage() {
        assertThat(with("CASSANDRA_DC=east").texts())
                .containsAllEntriesOf(pairs("data_center=datacenter1 rpc_address=127.0.0.1"));
    }

    @Test
    void otherVariablesAreNamedWithoutTheirValues() {
        assertThat(SettingNote.notice(with(IMAGE + "CASSANDRA_KEYSTORE_PASSWORD=hunter2").notes()))
                .get()
                .asString()
                .endsWith(": CASSANDRA_KEYSTORE_PASSWORD");
    }

    @Test
    void anErrorNamesTheVariable() {
        assertThatThrownBy(() -> with(IMAGE + "CASSANDRA_NUM_TOKENS=many"))
                .hasMessageEndingWith("from 1 to 1024 (variable CASSANDRA_NUM_TOKENS)");
    }
}
