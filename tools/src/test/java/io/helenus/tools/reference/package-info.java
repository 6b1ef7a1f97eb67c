/// Generates the pages of `manual/reference` from the product's descriptors and help texts, for `ReferenceTest`.
@NullMarked
package io.helenus.tools.reference;

import org.jspecify.annotations.NullMarked;
