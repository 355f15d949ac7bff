/// The web console: pages for people, and the few requests that only they need.
///
/// [Console] has a port of its own. The pages (`resources/console`) use the APIs of the proxy in
/// the same process. This package knows only its handler: `launcher` connects them.
@NullMarked
package org.martlet.console;

import org.jspecify.annotations.NullMarked;
