package io.helenus.test.arch;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Forbids the JDK's methods that use the default locale, charset or time zone, which an embedding program chooses.
/// `LocalizedFormatTest` checks format strings.
abstract class HostDefaults {
    /// An alternative on each line, matched against a method's qualified name and parameter types.
    private static final Pattern FORBIDDEN =
            Pattern.compile(
                    """
                    java.lang.String.(toLowerCase|toUpperCase|getBytes)[(][)]
                    java.lang.String.<init>[(]\\[B(, int, int)?[)]
                    java.io.(InputStreamReader|OutputStreamWriter|FileReader|FileWriter|PrintStream).<init>(?!.*Charset).*
                    java.io.PrintWriter.<init>(?!.*(Charset|Writer)).*
                    java.io.ByteArrayOutputStream.toString[(][)]
                    java.nio.charset.Charset.defaultCharset.*
                    java.util.(Locale|TimeZone).getDefault.*
                    java.util.Scanner.<init>.*
                    java.util.(Gregorian)?Calendar.(<init>|getInstance)(?!.*TimeZone.*Locale).*
                    java.text.(\\w*Format\\w*|Collator|BreakIterator).(<init>|get\\w*Instance)(?!.*(Locale|Symbols)).*
                    java.time.format.\\w+.(ofPattern|toFormatter|ofLocalized)(?!.*Locale).*
                    java.time.\\w+.systemDefault.*
                    java.time.(?!Instant)\\w+.now[(][)]
                    """
                            .strip()
                            .replace('\n', '|'));

    @Test
    void mainCodeUsesNoDefaultOfTheHost() {
        List<String> found =
                OurClasses.all().stream()
                        .flatMap(type -> type.getAccessesFromSelf().stream())
                        .filter(access -> access.getTargetOwner().getName().startsWith("java."))
                        .filter(access ->
                                FORBIDDEN.matcher(access.getTarget().getFullName()).matches())
                        .map(JavaAccess::getDescription)
                        .toList();

        // As in Cassandra: the local times of "nodetool compactionhistory", and a user-defined
        // function's own calls of String.format and toLowerCase, whose cost depends on the locale.
        assertThat(found)
                .hasSize(3)
                .anyMatch(use -> use.contains("Tolls.String_toLowerCase"))
                .anyMatch(use -> use.contains("CompactionHistory.cells"))
                .anyMatch(use -> use.contains("GuardedTexts.String_format"));
    }
}
