/// Makes containers and accounts equal on two replicas: finds the listings that differ, hands over
/// those that belong elsewhere, and reclaims deletions.
///
/// Not here: the exchange of one listing's rows (`common.exchange`), and the schedule (`run`).
///
/// Invariant: a listing is dropped only after every primary has confirmed that it has it.
@NullMarked
package org.martlet.replicator.listing;

import org.jspecify.annotations.NullMarked;
