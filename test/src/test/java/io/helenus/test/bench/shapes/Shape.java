package io.helenus.test.bench.shapes;

import com.datastax.oss.driver.api.core.cql.Statement;

/// One kind of request, and how it is sent. A catalog configures it before its first use.
final class Shape {
    interface Requests {
        /// @param client the number of the sender, which has one request in flight
        /// @param n counts the server's requests
        Statement<?> next(int client, int n);
    }

    final String name;
    final Table table;
    final Requests requests;

    /// In each response.
    final int rows;

    int clients = 32;

    /// Requests per second; 0 for a closed loop.
    int rate;

    boolean includesFlush;
    boolean isOptional;
    Runnable setup = () -> {};

    Shape(String name, Table table, int rows, Requests requests) {
        this.name = name;
        this.table = table;
        this.rows = rows;
        this.requests = requests;
    }

    Shape clients(int count) {
        clients = count;
        return this;
    }

    /// Sends at random times over 100 connections. So few writes would not cause a flush.
    Shape paced(int perSecond) {
        rate = perSecond;
        return clients(100).flushed(false);
    }

    Shape flushed(boolean withinMeasurement) {
        includesFlush = withinMeasurement;
        return this;
    }

    /// Writes the shape's rows before each warm-up, so that they are in the memtable.
    Shape after(Runnable writes) {
        setup = writes;
        return this;
    }

    /// Runs only if `--shapes` matches it.
    Shape optional() {
        isOptional = true;
        return this;
    }
}
