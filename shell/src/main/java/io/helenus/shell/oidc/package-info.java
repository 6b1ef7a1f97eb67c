/// The client side of OpenID Connect, for the shell and all tools: the device flow and the authorization code flow of
/// `helenus login`, and the file that holds its tokens.
/// Methods block on the calling thread, which is a driver's thread when the driver reconnects.
///
/// A [io.helenus.shell.oidc.TokenFile] contains either just a token, as Kubernetes writes it, or Java properties:
///
/// | property | value |
/// |---|---|
/// | `issuer`, `client_id`, `scope` | of the login |
/// | `client_secret`, `ca_file` | optional; a refresh needs them too |
/// | `redirect_uri` | empty unless the user chose the authorization code flow |
/// | `hosts` | the nodes that tools may send the token to, separated by commas |
/// | `id_token` | the token that is sent |
/// | `expires` | its `exp`, in seconds since 1970 |
/// | `refresh_token` | optional; sent only to the provider |
///
/// Such a file is readable by its owner only, and is replaced atomically. A refresh holds a lock on `FILE.lock`, because a
/// provider may accept each refresh token only once.
@NullMarked
package io.helenus.shell.oidc;

import org.jspecify.annotations.NullMarked;
