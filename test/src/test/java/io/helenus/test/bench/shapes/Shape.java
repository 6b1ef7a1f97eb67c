package io.helenus.test.bench.shapes;

import com.datastax.oss.driver.api.core.cql.Statement;
import org.jspecify.annotations.Nullable;

/// One kind of request, and how it is sent. A catalog configures it before its first use.
final class Shape {
    interface Requests {
        /// @param client the number of the sender, which has one request in flight
        /// @param n counts the server's requests
        Statement<?> next(int client, int n);
    }

    enum Sending {
        /// Each client sends through the driver, as soon as it has its last response.
        CLOSED_LOOP,
        /// Each client has a connection of its own, and sends at random times.
        PACED,
        /// One client sends without pauses on its own connection, which adds less latency than the driver.
        ALONE,
        /// The driver sends at even intervals, whatever is in flight. Latency counts from the scheduled time.
        STEADY
    }

    final String name;
    final Table table;
    final Requests requests;

    /// In each response.
    final int rows;

    Sending sending = Sending.CLOSED_LOOP;
    int clients = 32;

    /// Requests per second, if they are paced or steady.
    int rate;

    boolean includesFlush;
    boolean isOptional;
    Runnable setup = () -> {};
    @Nullable Runnable background;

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
        sending = Sending.PACED;
        rate = perSecond;
        return clients(100).flushed(false);
    }

    Shape alone() {
        sending = Sending.ALONE;
        return clients(1);
    }

    Shape steady(int perSecond) {
        sending = Sending.STEADY;
        rate = perSecond;
        return clients(1);
    }

    /// Repeats a job for as long as requests are sent.
    Shape beside(Runnable job) {
        background = job;
        return this;
    }

    /// The number of connections that the shape needs beside the driver's.
    int connections() {
        return sending == Sending.PACED || sending == Sending.ALONE ? clients : 0;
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
