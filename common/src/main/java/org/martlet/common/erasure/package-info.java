/// Erasure coding without I/O: how a body is cut into fragments, how it is described, and the
/// Reed-Solomon code. See `docs/internals/erasure.md`.
@NullMarked
package org.martlet.common.erasure;

import org.jspecify.annotations.NullMarked;
