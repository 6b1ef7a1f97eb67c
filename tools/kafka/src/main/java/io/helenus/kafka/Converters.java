package io.helenus.kafka;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Detects whether records go through an Avro converter, for which Connect has no API. In doubt they do not: a name that Avro
/// rejects fails the task visibly, while a needless escape silently breaks consumers. Stateless.
final class Converters {
    private static final Logger LOG = LoggerFactory.getLogger(Converters.class);

    /// A value has the key's columns too.
    private static final String CONVERTER = "value.converter";

    private static final Pattern WORKER_COMMAND =
            Pattern.compile("\\S*\\.Connect(?:Distributed|Standalone) (\\S+).*");
    private static final String WORKER_CLASS = "org/apache/kafka/connect/runtime/Worker.class";
    private static final List<String> AVRO_CLASSES =
            List.of(
                    "io/confluent/connect/avro/AvroData.class",
                    "io/apicurio/registry/utils/converter/avro/AvroData.class");

    private Converters() {}

    /// @param connector the connector's configuration
    static boolean needAvroNames(Map<String, ?> connector) {
        if (connector.keySet().stream().anyMatch(key -> key.matches("transforms\\..+\\.renames"))) {
            return false; // the transformation refers to the columns' own names
        }
        if (connector.get(CONVERTER) != null) {
            return isStrictAvro(connector);
        }
        Matcher command = WORKER_COMMAND.matcher(System.getProperty("sun.java.command", ""));
        if (command.matches()) {
            return isStrictAvro(read(command.group(1)));
        }
        // A worker ships converters that it does not use. A program that runs the tasks itself
        // has only those that it depends on.
        return !isPresent(WORKER_CLASS) && AVRO_CLASSES.stream().anyMatch(Converters::isPresent);
    }

    private static boolean isStrictAvro(Map<?, ?> settings) {
        return String.valueOf(settings.get(CONVERTER)).strip().matches(".*Avro(Converter)?")
                && !Boolean.parseBoolean(
                        String.valueOf(settings.get(CONVERTER + ".scrub.invalid.names")).strip());
    }

    private static Properties read(String file) {
        Properties settings = new Properties();
        try (InputStream in = new FileInputStream(file)) {
            settings.load(in);
        } catch (IOException | IllegalArgumentException e) {
            LOG.info(
                    "Cannot read the worker's {}: {}. If it is for Avro, set {} to escape",
                    CONVERTER,
                    e.getMessage(),
                    SourceConfig.FIELD_NAMES);
        }
        return settings;
    }

    private static boolean isPresent(String classFile) {
        return Converters.class.getResource("/" + classFile) != null;
    }
}
