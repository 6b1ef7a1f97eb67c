package io.helenus.test.arch;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.jspecify.annotations.Nullable;

/// The main classes of all modules, read once.
final class OurClasses {
    private static @Nullable JavaClasses imported;

    private OurClasses() {}

    static JavaClasses all() {
        if (imported == null) {
            imported =
                    new ClassFileImporter()
                            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                            .withImportOption(
                                    location -> !location.contains("/io/helenus/testing/"))
                            .importPackages("io.helenus");
        }
        return imported;
    }

    /// Every full collection of the later tests in this JVM would trace the classes.
    static void release() {
        imported = null;
    }
}
