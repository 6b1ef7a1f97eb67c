package io.helenus.shell.oidc;

import java.io.IOException;

/// The provider's certificate was not issued by a trusted certificate authority, or not for its host name.
public final class UntrustedProviderException extends IOException {
    UntrustedProviderException(String message) {
        super(message);
    }
}
