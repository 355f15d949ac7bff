/// How machines come to trust each other: the cluster's certificate authority, the certificate that
/// each machine signs for itself, join tokens, and both ends of the request that admits a machine.
///
/// The commands that use this are in `membership`. Invariant: a new machine sends its token only to
/// a server whose certificate the token's authority has signed.
@NullMarked
package org.martlet.control.admission;

import org.jspecify.annotations.NullMarked;
