package io.helenus.test.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;

/// An IDE assigns each source root to one module, so a module compiles only what is in its own directory.
class SourceRootsTest {
    private static final String ROOTS =
            "//sourceDirectory | //testSourceDirectory | //sources/source | //compileSourceRoots/*";

    @Test
    void noSourceRootBelongsToTwoModules() throws Exception {
        Document parent = BomTest.pom(".");
        assertThat(BomTest.texts(parent, ROOTS)).as("roots that every module inherits").isEmpty();
        List<String> modules = BomTest.texts(parent, "//modules/module");
        assertThat(modules).isNotEmpty();
        for (String module : modules) {
            Document pom = BomTest.pom(module);
            for (String root : BomTest.texts(pom, ROOTS)) {
                assertThat(expand(pom, root))
                        .as(module)
                        .matches("(src|\\$\\{project.build.directory})(/[\\w-]+)+");
            }
        }
    }

    private static String expand(Document pom, String value) throws Exception {
        if (!value.matches("\\$\\{[\\w.]+}")) {
            return value;
        }
        String name = value.substring(2, value.length() - 1);
        return BomTest.texts(pom, "/project/properties/" + name).getFirst();
    }
}
