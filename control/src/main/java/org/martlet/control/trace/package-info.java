/// Carries live traces of requests from the proxies to a command, or to another proxy.
@NullMarked
package org.martlet.control.trace;

import org.jspecify.annotations.NullMarked;
