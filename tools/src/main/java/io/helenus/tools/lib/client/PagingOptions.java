package io.helenus.tools.lib.client;

import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;

/// The consistency level and the retries of paged reads.
public record PagingOptions(DefaultConsistencyLevel consistency, Retries retries) {
    /// The size of a page while the size of the rows is unknown.
    public static final int FIRST_PAGE_ROWS = 64;

    public static final int MAX_PAGE_ROWS = 5000;
}
