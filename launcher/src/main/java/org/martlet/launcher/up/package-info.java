/// `martlet up`: a whole cluster in one process, with its rings, configuration and data in one
/// directory.
///
/// It prepares that directory, which is no home of a machine (ADR 47). `role/ServerProcess` starts
/// the servers from it, as for `serve`.
@NullMarked
package org.martlet.launcher.up;

import org.jspecify.annotations.NullMarked;
