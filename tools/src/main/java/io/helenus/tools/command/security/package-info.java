/// `helenus security` and `helenus encryption`: create certificates and keys, and read encrypted files, without a node.
@NullMarked
package io.helenus.tools.command.security;

import org.jspecify.annotations.NullMarked;
