package org.martlet.clusterclient.listing;

import java.math.BigInteger;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.clusterclient.lease.ListingHead;
import org.martlet.common.exchange.RowsProof;
import org.martlet.common.http.Headers;
import org.martlet.common.protocol.Standing;

/// What one replica has said about a listing.
///
/// @param answer its body is the page, if the request was for one
record Reply(BackendNode node, BackendAnswer answer, Standing standing, RowsProof proof) {
  /// Empty if the device has failed, cannot be understood, or shows a listing without its digest.
  static Optional<Reply> of(BackendNode node, BackendAnswer answer) {
    if (answer.status() >= 500) {
      return Optional.empty();
    }
    try {
      Headers headers = answer.headers();
      return Optional.of(new Reply(node, answer, Standing.of(headers), RowsProof.of(headers)))
          .filter(reply -> !reply.exists() || reply.proof.listing().isPresent());
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  static Map<String, Standing> standings(Collection<Reply> replies) {
    Map<String, Standing> standings = new HashMap<>();
    replies.forEach(reply -> standings.put(reply.node.key(), reply.standing));
    return standings;
  }

  boolean exists() {
    return answer.isSuccess();
  }

  /// Whether the device has refused the request itself, as any other one would.
  boolean isRefusal() {
    return !exists() && answer.status() != 404;
  }

  /// A device that has left holds nothing that others lack, and needs nothing.
  boolean hasLeft() {
    return standing == Standing.LEFT;
  }

  /// Whether this replica would have given the same page, and for the same reasons.
  boolean confirms(Reply page) {
    return hasLeft() || (exists() ? page.exists() && proof.confirms(page.proof) : !page.exists());
  }

  /// Whether neither replica has anything for the other one.
  boolean isLevelWith(Reply other) {
    return hasLeft() || proof.isOfSameListing(other.proof);
  }

  /// Grows with each change of a row; below zero without the listing.
  BigInteger weight() {
    return exists() ? head().weight() : BigInteger.ONE.negate();
  }

  ListingHead head() {
    return new ListingHead(answer.status(), answer.headers());
  }
}
