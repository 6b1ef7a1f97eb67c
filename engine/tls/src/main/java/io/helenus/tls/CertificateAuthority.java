package io.helenus.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.ECPublicKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import javax.crypto.KDF;
import javax.crypto.spec.HKDFParameterSpec;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.nist.NISTObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.CRLNumber;
import org.bouncycastle.asn1.x509.CRLReason;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x9.X9ECParameters;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.cert.X509v2CRLBuilder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CRLHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v2CRLBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.crypto.Signer;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.signers.DSADigestSigner;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;
import org.bouncycastle.crypto.util.PrivateKeyFactory;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.bc.BcECContentSignerBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.Nullable;

/// Issues and revokes the certificates of nodes and clients.
@SuppressWarnings("JavaUtilDate") // Bouncy Castle takes dates
public final class CertificateAuthority {
    private static final Duration CLOCK_SKEW = Duration.ofDays(1);
    private static final int SERIAL_BITS = 120;
    private static final int COMMON_NAME_MAX = 64;
    private static final int PEM_LINE = 64;
    private static final String CURVE = "secp256r1";

    /// 64 bits more than the curve's order, so that the remainder is uniform (FIPS 186-5, A.2.1).
    private static final int DERIVED_BYTES = 40;

    private final PrivateKey key;
    private final X509Certificate certificate;
    private final SecureRandom random;

    /// When a certificate is valid.
    public record Validity(Instant from, Instant until) {
        /// Independent of any clock. The end is RFC 5280's value for "no expiry".
        public static final Validity UNLIMITED =
                new Validity(Instant.EPOCH, Instant.parse("9999-12-31T23:59:59Z"));

        /// Begins early enough for a peer whose clock is behind.
        public static Validity of(Instant now, Duration length) {
            return new Validity(now.minus(CLOCK_SKEW), now.plus(length));
        }
    }

    /// A private key and its certificate, as PEM text.
    public record Issued(String key, String certificate, Instant expiry) {
        static Issued of(PrivateKey key, X509Certificate certificate)
                throws GeneralSecurityException {
            return new Issued(
                    pem("PRIVATE KEY", key.getEncoded()),
                    pem("CERTIFICATE", certificate.getEncoded()),
                    certificate.getNotAfter().toInstant());
        }

        /// Omits the key.
        @Override
        public String toString() {
            return certificate;
        }
    }

    private CertificateAuthority(PrivateKey key, X509Certificate certificate, SecureRandom random) {
        this.key = key;
        this.certificate = certificate;
        this.random = random;
    }

    /// A new authority with a random key.
    public static CertificateAuthority create(Validity validity, SecureRandom random)
            throws IOException, GeneralSecurityException {
        return selfSigned(newKeys(random), validity, random);
    }

    /// The authority of a secret. Its key and its name are the same wherever it is derived, so the derivation is part of
    /// the internode protocol, and must never change.
    public static CertificateAuthority derive(String secret, SecureRandom random)
            throws IOException, GeneralSecurityException {
        byte[] bytes =
                KDF.getInstance("HKDF-SHA256")
                        .deriveData(
                                HKDFParameterSpec.ofExtract()
                                        .addIKM(secret.getBytes(StandardCharsets.UTF_8))
                                        .thenExpand(
                                                "Helenus cluster authority 1"
                                                        .getBytes(StandardCharsets.US_ASCII),
                                                DERIVED_BYTES));
        X9ECParameters curve = CustomNamedCurves.getByName(CURVE);
        BigInteger scalar =
                new BigInteger(1, bytes)
                        .mod(curve.getN().subtract(BigInteger.ONE))
                        .add(BigInteger.ONE);
        var point = new FixedPointCombMultiplier().multiply(curve.getG(), scalar).normalize();
        AlgorithmParameters named = AlgorithmParameters.getInstance("EC");
        named.init(new ECGenParameterSpec(CURVE));
        ECParameterSpec parameters = named.getParameterSpec(ECParameterSpec.class);
        ECPoint coordinates =
                new ECPoint(
                        point.getAffineXCoord().toBigInteger(),
                        point.getAffineYCoord().toBigInteger());
        KeyFactory factory = KeyFactory.getInstance("EC");
        return selfSigned(
                new KeyPair(
                        factory.generatePublic(new ECPublicKeySpec(coordinates, parameters)),
                        factory.generatePrivate(new ECPrivateKeySpec(scalar, parameters))),
                Validity.UNLIMITED,
                random);
    }

    /// The name follows from the key, so that two authorities can be trusted during a rotation.
    private static CertificateAuthority selfSigned(
            KeyPair keys, Validity validity, SecureRandom random)
            throws IOException, GeneralSecurityException {
        X500Principal name = name("Helenus CA " + HexFormat.of().formatHex(digest(keys), 0, 4));
        X509v3CertificateBuilder builder =
                builder(name, name, keys, validity)
                        .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                        .addExtension(
                                Extension.keyUsage,
                                true,
                                new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
        return new CertificateAuthority(
                keys.getPrivate(), sign(builder, deterministicSigner(keys.getPrivate())), random);
    }

    /// Signs as RFC 6979 does, so that all nodes with one secret have the same `ca.pem`, byte for byte.
    private static ContentSigner deterministicSigner(PrivateKey key)
            throws IOException, GeneralSecurityException {
        var builder =
                new BcECContentSignerBuilder(
                        new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256),
                        new AlgorithmIdentifier(NISTObjectIdentifiers.id_sha256)) {
                    @Override
                    protected Signer createSigner(
                            AlgorithmIdentifier signature, AlgorithmIdentifier digest) {
                        return new DSADigestSigner(
                                new ECDSASigner(new HMacDSAKCalculator(new SHA256Digest())),
                                new SHA256Digest());
                    }
                };
        try {
            return builder.build(PrivateKeyFactory.createKey(key.getEncoded()));
        } catch (OperatorCreationException e) {
            throw new GeneralSecurityException(e.getMessage(), e);
        }
    }

    private static byte[] digest(KeyPair keys) throws GeneralSecurityException {
        return MessageDigest.getInstance("SHA-256").digest(keys.getPublic().getEncoded());
    }

    public static CertificateAuthority read(Path key, Path certificate, SecureRandom random)
            throws IOException {
        KeyStores.Identity identity =
                KeyStores.identity(KeyStoreSource.of(key, null).withCertificate(certificate));
        return new CertificateAuthority(identity.key(), identity.leaf(), random);
    }

    /// The authority's own key and certificate.
    public Issued own() throws GeneralSecurityException {
        return Issued.of(key, certificate);
    }

    /// A certificate with which a node both serves and connects.
    public Issued issueNode(
            String subject, List<String> hostNames, List<InetAddress> addresses, Validity validity)
            throws IOException, GeneralSecurityException {
        Set<GeneralName> names = new LinkedHashSet<>();
        hostNames.forEach(name -> names.add(new GeneralName(GeneralName.dNSName, name)));
        addresses.forEach(address -> names.add(nameOf(address)));
        return issue(
                subject,
                names,
                validity,
                KeyPurposeId.id_kp_serverAuth,
                KeyPurposeId.id_kp_clientAuth);
    }

    private static GeneralName nameOf(InetAddress address) {
        return new GeneralName(
                GeneralName.iPAddress, address.getHostAddress().replaceFirst("%.*", ""));
    }

    public Issued issueClient(String name, String identity, Validity validity)
            throws IOException, GeneralSecurityException {
        return issue(
                name,
                Set.of(new GeneralName(GeneralName.uniformResourceIdentifier, identity)),
                validity,
                KeyPurposeId.id_kp_clientAuth);
    }

    private Issued issue(
            String subject, Set<GeneralName> names, Validity wanted, KeyPurposeId... purposes)
            throws IOException, GeneralSecurityException {
        Instant limit = certificate.getNotAfter().toInstant();
        if (limit.isBefore(wanted.from().plus(CLOCK_SKEW))) {
            throw new IOException("The authority expired on %s; create a new one".formatted(limit));
        }
        Validity validity =
                wanted.until().isBefore(limit) ? wanted : new Validity(wanted.from(), limit);
        KeyPair keys = newKeys(random);
        X509v3CertificateBuilder builder =
                builder(certificate.getSubjectX500Principal(), name(subject), keys, validity)
                        .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                        .addExtension(
                                Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                        .addExtension(
                                Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes))
                        .addExtension(
                                Extension.subjectAlternativeName,
                                false,
                                new GeneralNames(names.toArray(GeneralName[]::new)))
                        .addExtension(
                                Extension.authorityKeyIdentifier,
                                false,
                                new JcaX509ExtensionUtils()
                                        .createAuthorityKeyIdentifier(certificate.getPublicKey()));
        return Issued.of(keys.getPrivate(), sign(builder, signer(key)));
    }

    /// A CRL in PEM, which is due for an update when the authority expires.
    ///
    /// @param previous null, or the CRL whose entries it keeps
    public String revoke(@Nullable X509CRL previous, List<X509Certificate> revoked, Instant time)
            throws IOException, GeneralSecurityException {
        Date now = Date.from(time);
        X509v2CRLBuilder builder =
                new JcaX509v2CRLBuilder(certificate, now)
                        .setNextUpdate(certificate.getNotAfter())
                        .addExtension(
                                Extension.cRLNumber,
                                false,
                                new CRLNumber(BigInteger.valueOf(now.getTime())))
                        .addExtension(
                                Extension.authorityKeyIdentifier,
                                false,
                                new JcaX509ExtensionUtils()
                                        .createAuthorityKeyIdentifier(certificate.getPublicKey()));
        if (previous != null) {
            requireOwn("The existing CRL", previous.getIssuerX500Principal());
            var _ = builder.addCRL(new JcaX509CRLHolder(previous));
        }
        for (X509Certificate each : revoked) {
            requireOwn(
                    "The certificate " + each.getSubjectX500Principal(),
                    each.getIssuerX500Principal());
            if (each.equals(certificate)) {
                throw new IOException("The authority cannot revoke itself; replace it instead");
            }
            if (previous == null || !previous.isRevoked(each)) {
                var _ = builder.addCRLEntry(each.getSerialNumber(), now, CRLReason.unspecified);
            }
        }
        return pem("X509 CRL", builder.build(signer(key)).getEncoded());
    }

    private void requireOwn(String what, X500Principal issuer) throws IOException {
        if (!issuer.equals(certificate.getSubjectX500Principal())) {
            throw new IOException(
                    "%s was issued by %s, not by %s"
                            .formatted(what, issuer, certificate.getSubjectX500Principal()));
        }
    }

    /// No key gets two certificates, so its digest is a unique serial number.
    private static X509v3CertificateBuilder builder(
            X500Principal issuer, X500Principal subject, KeyPair keys, Validity validity)
            throws IOException, GeneralSecurityException {
        return new JcaX509v3CertificateBuilder(
                        issuer,
                        new BigInteger(1, digest(keys), 0, SERIAL_BITS / Byte.SIZE)
                                .setBit(SERIAL_BITS),
                        Date.from(validity.from()),
                        Date.from(validity.until()),
                        subject,
                        keys.getPublic())
                .addExtension(
                        Extension.subjectKeyIdentifier,
                        false,
                        new JcaX509ExtensionUtils().createSubjectKeyIdentifier(keys.getPublic()));
    }

    private static X509Certificate sign(X509v3CertificateBuilder builder, ContentSigner signer)
            throws GeneralSecurityException {
        return new JcaX509CertificateConverter().getCertificate(builder.build(signer));
    }

    private static ContentSigner signer(PrivateKey key) throws GeneralSecurityException {
        String algorithm = key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : "SHA256withRSA";
        try {
            return new JcaContentSignerBuilder(algorithm).build(key);
        } catch (OperatorCreationException e) {
            throw new GeneralSecurityException(e.getMessage(), e);
        }
    }

    private static X500Principal name(String commonName) {
        return new X500Principal(
                "CN=" + commonName.substring(0, Math.min(commonName.length(), COMMON_NAME_MAX)));
    }

    private static KeyPair newKeys(SecureRandom random) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec(CURVE), random);
        return generator.generateKeyPair();
    }

    private static String pem(String label, byte[] der) {
        String body =
                Base64.getMimeEncoder(PEM_LINE, "\n".getBytes(StandardCharsets.US_ASCII))
                        .encodeToString(der);
        return "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";
    }
}
