/// The log of the process: text or JSON, levels that can change while it runs, access lines of
/// storage servers, and a limit for repeated errors. Only this package uses Logback.
///
/// Invariant: an event is one line, or a line followed by indented ones. So text from outside
/// cannot look like an event of its own.
@NullMarked
package org.martlet.control.log;

import org.jspecify.annotations.NullMarked;
