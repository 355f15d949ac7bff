/// The audit log of a process: its queues, files and receiver, and the entries about operators'
/// requests. The proxy and the console make their own entries.
@NullMarked
package org.martlet.control.audit;

import org.jspecify.annotations.NullMarked;
