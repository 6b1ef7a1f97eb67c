/// The encryption keys that offline commands take on their command lines.
@NullMarked
package io.helenus.tools.lib.keys;

import org.jspecify.annotations.NullMarked;
