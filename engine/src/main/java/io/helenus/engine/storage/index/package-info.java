/// The index components of SSTables: building, opening and removing them, and vector graphs with their memory.
/// Internal to [io.helenus.engine.storage]; builds run on threads that may do I/O.
@NullMarked
package io.helenus.engine.storage.index;

import org.jspecify.annotations.NullMarked;
