/// `helenus security` and `helenus encryption`: create certificates and keys, and read encrypted files, without a node.
/// `helenus security setup` makes a host a node of a closed cluster. `helenus login` gets a token from an identity provider.
@NullMarked
package io.helenus.tools.command.security;

import org.jspecify.annotations.NullMarked;
