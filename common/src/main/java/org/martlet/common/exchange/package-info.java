/// Brings the rows of one listing from one replica to another: for replication, and for a proxy
/// that finds replicas to differ while it reads.
///
/// Not here: the content of a row or of a listing's own state. They are the container server's own
/// records, which are passed on unchanged.
///
/// Invariant: all received data is merged with the present data, so that order, repetition and
/// interruption do no harm.
@NullMarked
package org.martlet.common.exchange;

import org.jspecify.annotations.NullMarked;
