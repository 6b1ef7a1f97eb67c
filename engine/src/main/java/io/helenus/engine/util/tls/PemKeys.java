package io.helenus.engine.util.tls;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/// Converts the private key blocks that OpenSSL writes to PKCS#8, the only form that the JDK reads. The JDK does all
/// cryptography. Object identifiers are given as the hex of their DER content.
final class PemKeys {
    private static final String RSA = "2a864886f70d010101";
    private static final String EC = "2a8648ce3d0201";
    private static final String PBES2 = "2a864886f70d01050d";
    private static final String PBKDF2 = "2a864886f70d01050c";
    private static final int OBJECT_IDENTIFIER = 0x06;
    private static final int NULL = 0x05;
    private static final int CURVE_FIELD = 0xa0;
    private static final int SALT_BYTES = 8;
    private static final String CONVERT = "; convert it with 'openssl pkcs8 -topk8 -v2 aes256'";

    private static final Map<String, String> KEY_ALGORITHMS =
            Map.of(
                    RSA,
                    "RSA",
                    EC,
                    "EC",
                    "2a864886f70d01010a",
                    "RSASSA-PSS",
                    "2b6570",
                    "Ed25519",
                    "2b6571",
                    "Ed448");

    private static final Map<String, String> HMACS =
            Map.of(
                    "2a864886f70d0207", "SHA1",
                    "2a864886f70d0208", "SHA224",
                    "2a864886f70d0209", "SHA256",
                    "2a864886f70d020a", "SHA384",
                    "2a864886f70d020b", "SHA512");

    private static final List<BlockCipher> CIPHERS =
            List.of(
                    new BlockCipher("AES-128-CBC", "608648016503040102", "AES", 16),
                    new BlockCipher("AES-192-CBC", "608648016503040116", "AES", 24),
                    new BlockCipher("AES-256-CBC", "60864801650304012a", "AES", 32),
                    new BlockCipher("DES-EDE3-CBC", "2a864886f70d0307", "DESede", 24));

    private record BlockCipher(String name, String identifier, String algorithm, int keyBytes) {
        static BlockCipher named(String nameOrIdentifier) throws TlsException {
            for (BlockCipher cipher : CIPHERS) {
                if (cipher.name.equals(nameOrIdentifier)
                        || cipher.identifier.equals(nameOrIdentifier)) {
                    return cipher;
                }
            }
            throw new TlsException(
                    "its key is encrypted with a cipher other than AES-CBC or triple DES"
                            + CONVERT);
        }

        @SuppressWarnings("InsecureCryptoUsage") // the file's format dictates the cipher
        byte[] decrypt(byte[] key, byte[] iv, byte[] encrypted) throws GeneralSecurityException {
            Cipher cipher = Cipher.getInstance(algorithm + "/CBC/PKCS5Padding");
            cipher.init(
                    Cipher.DECRYPT_MODE,
                    new SecretKeySpec(key, 0, keyBytes, algorithm),
                    new IvParameterSpec(iv));
            return cipher.doFinal(encrypted);
        }
    }

    private PemKeys() {}

    static PrivateKey read(PemBlock block, @Nullable String password) throws TlsException {
        String header = block.encryption();
        boolean isEncrypted = header != null || block.label().startsWith("ENCRYPTED");
        if (isEncrypted && password == null) {
            throw new TlsException("its private key is encrypted, and no password is set");
        }
        String secret = password == null ? "" : password;
        try {
            byte[] bytes =
                    header == null ? block.bytes() : decryptLegacy(block.bytes(), header, secret);
            return fromPkcs8(
                    switch (block.label()) {
                        case "PRIVATE KEY" -> bytes;
                        case "ENCRYPTED PRIVATE KEY" -> decryptPkcs8(bytes, secret);
                        case "RSA PRIVATE KEY" -> wrap(RSA, new Der(NULL, new byte[0]), bytes);
                        case "EC PRIVATE KEY" -> wrap(EC, curveOf(bytes), bytes);
                        default ->
                                throw new TlsException(
                                        "it has a key of type %s; TLS needs an RSA, EC or PKCS#8 key"
                                                .formatted(block.label()));
                    });
        } catch (NoSuchAlgorithmException e) {
            throw new TlsException("its key needs an unsupported algorithm" + CONVERT, e);
        } catch (GeneralSecurityException | RuntimeException e) {
            throw new TlsException(
                    isEncrypted
                            ? "the password does not decrypt its private key"
                            : "its private key is damaged, or uses an unsupported curve",
                    e);
        }
    }

    private static PrivateKey fromPkcs8(byte[] bytes)
            throws GeneralSecurityException, TlsException {
        String algorithm = KEY_ALGORITHMS.get(Der.parse(bytes).child(1).child(0).hex());
        if (algorithm == null) {
            throw new TlsException("its private key is not an RSA, EC or EdDSA key");
        }
        return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(bytes));
    }

    private static Der curveOf(byte[] key) {
        return Der.parse(key).children().stream()
                .filter(field -> field.tag() == CURVE_FIELD)
                .findFirst()
                .orElseThrow()
                .child(0);
    }

    private static byte[] wrap(String algorithm, Der parameters, byte[] key) {
        Der identifier = new Der(OBJECT_IDENTIFIER, HexFormat.of().parseHex(algorithm));
        return Der.sequence(
                        new Der(Der.INTEGER, new byte[1]),
                        Der.sequence(identifier, parameters),
                        new Der(Der.OCTET_STRING, key))
                .encoded();
    }

    /// The JDK's own PBES2 lacks triple DES, which is the default of `openssl req`.
    private static byte[] decryptPkcs8(byte[] bytes, String password)
            throws GeneralSecurityException, TlsException {
        Der scheme = Der.parse(bytes).child(0);
        byte[] encrypted = Der.parse(bytes).child(1).content();
        if (!scheme.child(0).hex().equals(PBES2)) {
            return decryptPbes1(bytes, password);
        }
        Der derivation = scheme.child(1).child(0);
        Der encryption = scheme.child(1).child(1);
        List<Der> parameters = derivation.child(1).children();
        Der last = parameters.getLast();
        String hmac = last.tag() == Der.SEQUENCE ? HMACS.get(last.child(0).hex()) : "SHA1";
        if (!derivation.child(0).hex().equals(PBKDF2) || hmac == null) {
            throw new TlsException("its key is not protected with PBKDF2 and SHA" + CONVERT);
        }
        BlockCipher cipher = BlockCipher.named(encryption.child(0).hex());
        PBEKeySpec spec =
                new PBEKeySpec(
                        password.toCharArray(),
                        parameters.get(0).content(),
                        parameters.get(1).intValue(),
                        cipher.keyBytes() * Byte.SIZE);
        SecretKey key = SecretKeyFactory.getInstance("PBKDF2WithHmac" + hmac).generateSecret(spec);
        return cipher.decrypt(key.getEncoded(), encryption.child(1).content(), encrypted);
    }

    @SuppressWarnings("InsecureCryptoUsage") // the file's format dictates the cipher
    private static byte[] decryptPbes1(byte[] bytes, String password)
            throws GeneralSecurityException, TlsException {
        EncryptedPrivateKeyInfo info;
        try {
            info = new EncryptedPrivateKeyInfo(bytes);
        } catch (IOException e) {
            throw new TlsException("its encrypted private key is damaged", e);
        }
        SecretKey key =
                SecretKeyFactory.getInstance(info.getAlgName())
                        .generateSecret(new PBEKeySpec(password.toCharArray()));
        Cipher cipher = Cipher.getInstance(info.getAlgName());
        cipher.init(Cipher.DECRYPT_MODE, key, info.getAlgParameters());
        return info.getKeySpec(cipher).getEncoded();
    }

    /// OpenSSL's traditional format derives the key by two rounds of MD5 over the password and the IV's first bytes.
    private static byte[] decryptLegacy(byte[] encrypted, String header, String password)
            throws GeneralSecurityException, TlsException {
        int comma = header.indexOf(',');
        BlockCipher cipher = BlockCipher.named(header.substring(0, comma));
        byte[] iv = HexFormat.of().parseHex(header.substring(comma + 1));
        MessageDigest md5 = MessageDigest.getInstance("MD5");
        int round = md5.getDigestLength();
        byte[] key = new byte[2 * round];
        for (int offset = 0; offset < key.length; offset += round) {
            md5.update(key, 0, offset);
            md5.update(password.getBytes(StandardCharsets.UTF_8));
            md5.update(iv, 0, SALT_BYTES);
            int _ = md5.digest(key, offset, round);
        }
        return cipher.decrypt(key, iv, encrypted);
    }
}
