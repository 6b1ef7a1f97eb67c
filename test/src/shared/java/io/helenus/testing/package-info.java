/// How much work randomized tests do ([Effort]), and ports that no other test takes ([Reserved]). These
/// sources are compiled into the tests of every module, because the
/// modules share no test dependency of their own.
///
/// | build | system property | tries | seeds |
/// |---|---|---|---|
/// | `mvn verify` | none | the first tenth | fixed |
/// | `mvn verify -Pci` | `helenus.ci` | all | fixed, and fresh ones that are printed |
/// | `mvn verify -Pthorough` | `helenus.ci`, `helenus.thorough` | many times more | as with `-Pci` |
///
/// `.ci/run` runs the first two builds, and [SlowTestFilter] removes from the second what the first has run in full.
@NullMarked
package io.helenus.testing;

import org.jspecify.annotations.NullMarked;
