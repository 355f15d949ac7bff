/// Brings new rings to every server, by push or by fetching, and shows which server has which ring.
///
/// `ring-builder` makes rings, not this package; for the web console, this package calls it.
/// Invariant: a server accepts a ring only if it is sealed with the cluster's secret, and newer
/// than its own.
@NullMarked
package org.martlet.control.ring;

import org.jspecify.annotations.NullMarked;
