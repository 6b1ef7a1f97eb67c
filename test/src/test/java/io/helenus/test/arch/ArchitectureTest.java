package io.helenus.test.arch;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/// All rules that need [OurClasses], in one class: each process of tests would read these anew, which
/// takes longer than all rules together.
@Tag("ci")
final class ArchitectureTest {
    @Nested
    final class Directions extends ModuleDirections {}

    @Nested
    final class World extends InjectedWorld {}
}
