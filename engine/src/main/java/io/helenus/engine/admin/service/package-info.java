/// What the administration routes do on a running node: status, drain, repair, view checks and the view of the
/// cluster. Called by the worker threads of the admin server.
@NullMarked
package io.helenus.engine.admin.service;

import org.jspecify.annotations.NullMarked;
