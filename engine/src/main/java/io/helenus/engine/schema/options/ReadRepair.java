package io.helenus.engine.schema.options;

/// Table option `read_repair`: whether a read repairs stale replicas before it responds.
public enum ReadRepair {
    BLOCKING,
    NONE
}
