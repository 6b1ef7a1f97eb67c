package io.helenus.test.simulation.data;

import io.helenus.engine.error.CqlException;

/// Hears once what has become of a request.
public interface Reply {
    void answered(Answer answer);

    void failed(CqlException why);

    /// The connection ended before an answer came.
    void lost();
}
