package io.helenus.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.tls.CertificateAuthority.Validity;
import java.net.InetAddress;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.security.SignatureException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class CertificateAuthorityTest {
    private static final String SECRET = "0123456789abcdef0123456789abcdef";

    private static X509Certificate parse(CertificateAuthority.Issued issued) throws Exception {
        return KeyStores.certificates(KeyStoreSource.ofText("test", issued.certificate()))
                .getFirst();
    }

    private static X509Certificate authority(String secret) throws Exception {
        return parse(CertificateAuthority.derive(secret, new SecureRandom()).own());
    }

    /// Nodes of different releases must agree. The digest is of the key that OpenSSL computes from the same scalar.
    @Test
    void theDerivationNeverChanges() throws Exception {
        X509Certificate derived = authority(SECRET);
        byte[] digest =
                MessageDigest.getInstance("SHA-256").digest(derived.getPublicKey().getEncoded());

        assertThat(HexFormat.of().formatHex(digest))
                .isEqualTo("9b360090315572260cbadfc97a80f7e815be6809f146e228ef4d9f532c20a0a2");
        assertThat(derived.getSubjectX500Principal().getName()).isEqualTo("CN=Helenus CA 9b360090");
    }

    @Test
    void allNodesWriteTheSameCertificate() throws Exception {
        X509Certificate derived = authority(SECRET);

        assertThat(derived.getEncoded()).isEqualTo(authority(SECRET).getEncoded());
        derived.verify(derived.getPublicKey());
    }

    @Test
    void onlyTheSameSecretVerifiesANodesCertificate() throws Exception {
        X509Certificate node =
                parse(
                        CertificateAuthority.derive(SECRET, new SecureRandom())
                                .issueNode(
                                        "node",
                                        List.of("db"),
                                        List.of(InetAddress.ofLiteral("192.0.2.1")),
                                        Validity.UNLIMITED));

        node.verify(authority(SECRET).getPublicKey());
        assertThatThrownBy(() -> node.verify(authority(SECRET + "0").getPublicKey()))
                .isInstanceOf(SignatureException.class);
    }
}
