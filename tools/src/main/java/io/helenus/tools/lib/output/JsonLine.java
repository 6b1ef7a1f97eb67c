package io.helenus.tools.lib.output;

import io.helenus.engine.util.json.Json;

/// Writes one JSON object on one line.
public final class JsonLine {
    private final StringBuilder text = new StringBuilder(256);
    private boolean first = true;

    public JsonLine open() {
        text.append('{');
        first = true;
        return this;
    }

    public JsonLine close() {
        text.append('}');
        first = false;
        return this;
    }

    /// Begins a member whose value is an object.
    public JsonLine object(String name) {
        name(name);
        return open();
    }

    /// Begins a member whose value is an array of objects.
    public JsonLine array(String name) {
        name(name);
        text.append('[');
        first = true;
        return this;
    }

    /// Begins an object of an array.
    public JsonLine element() {
        if (!first) {
            text.append(',');
        }
        return open();
    }

    public JsonLine closeArray() {
        text.append(']');
        first = false;
        return this;
    }

    public JsonLine member(String name, String value) {
        name(name);
        Json.quote(text, value);
        return this;
    }

    public JsonLine member(String name, long value) {
        name(name);
        text.append(value);
        return this;
    }

    public JsonLine member(String name, boolean value) {
        name(name);
        text.append(value);
        return this;
    }

    /// Begins a member whose value the caller appends as JSON.
    public StringBuilder value(String name) {
        name(name);
        return text;
    }

    private void name(String name) {
        if (!first) {
            text.append(',');
        }
        first = false;
        Json.quote(text, name);
        text.append(':');
    }

    /// What was written so far; the next object begins anew.
    public String take() {
        String line = text.toString();
        text.setLength(0);
        first = true;
        return line;
    }
}
