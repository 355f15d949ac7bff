/// The requests of services to object and container servers, within the budget of their node.
/// [Backends] is the entry.
///
/// No class here decides who counts: [Majorities] leaves that to `cluster-client`.
@NullMarked
package org.martlet.background.backend;

import org.jspecify.annotations.NullMarked;
