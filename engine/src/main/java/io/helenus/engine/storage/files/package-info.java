/// The file system interface that storage uses, and its implementation on real files.
@NullMarked
package io.helenus.engine.storage.files;

import org.jspecify.annotations.NullMarked;
