package io.helenus.tls;

import java.io.IOException;
import java.io.StringReader;
import java.security.GeneralSecurityException;
import java.security.spec.InvalidKeySpecException;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcePEMDecryptorProviderBuilder;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcePKCSPBEInputDecryptorProviderBuilder;

/// Decrypts OpenSSL's private keys with BouncyCastle, and converts them to PKCS#8 for the JDK. The library is slow to
/// load, so callers bypass this class for an unencrypted PKCS#8 key.
final class OpenSslKeys {
    private OpenSslKeys() {}

    static byte[] toPkcs8(String pem, char[] password) throws GeneralSecurityException {
        try (PEMParser parser = new PEMParser(new StringReader(pem))) {
            PrivateKeyInfo key =
                    switch (parser.readObject()) {
                        case PEMKeyPair pair -> pair.getPrivateKeyInfo();
                        case PEMEncryptedKeyPair pair ->
                                pair.decryptKeyPair(
                                                new JcePEMDecryptorProviderBuilder()
                                                        .setProvider(new BouncyCastleProvider())
                                                        .build(password))
                                        .getPrivateKeyInfo();
                        case PKCS8EncryptedPrivateKeyInfo info ->
                                info.decryptPrivateKeyInfo(
                                        new JcePKCSPBEInputDecryptorProviderBuilder()
                                                .setProvider(new BouncyCastleProvider())
                                                .build(password));
                        case null, default ->
                                throw new InvalidKeySpecException("not a private key");
                    };
            return key.getEncoded();
        } catch (IOException | PKCSException | RuntimeException e) {
            throw new InvalidKeySpecException(e);
        }
    }
}
