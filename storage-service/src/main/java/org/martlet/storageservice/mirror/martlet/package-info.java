/// Replication between two Martlets. A [Delivery] offers the state of one record; at the other end,
/// [Admission] checks it, [Plan] decides, and a [Reception] writes. Transport and signatures are
/// behind `Peer`.
///
/// Invariant: unless its bucket accepts removals, no message takes a version from the receiver,
/// changes its content, or weakens a lock.
@NullMarked
package org.martlet.storageservice.mirror.martlet;

import org.jspecify.annotations.NullMarked;
