/// What servers say to each other about bodies in fragments:
/// `docs/internals/protocol/fragments.md`.
///
/// Not here: the code itself (`erasure`), and what to do about the responses.
@NullMarked
package org.martlet.common.fragment;

import org.jspecify.annotations.NullMarked;
