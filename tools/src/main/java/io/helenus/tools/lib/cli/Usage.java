package io.helenus.tools.lib.cli;

import picocli.CommandLine.ParameterException;

/// Creates the exception for an invalid command line.
@FunctionalInterface
public interface Usage {
    ParameterException wrong(String message);
}
