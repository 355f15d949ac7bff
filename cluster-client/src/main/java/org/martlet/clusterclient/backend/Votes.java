package org.martlet.clusterclient.backend;

import com.google.common.primitives.Longs;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.martlet.clusterclient.quorum.Vote;
import org.martlet.clusterclient.quorum.Vote.Past;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Standing;

/// Turns a device's response into a vote.
///
/// The clock of an object is its newest change, tombstones included. An account or container has no
/// such clock: a deleted container may exist again with an older PUT, because an object was put
/// into it. So the 404 of a deleted one counts as very old: it proves that the server knows the
/// container, but never outdates another response.
final class Votes {
  private static final String PUT_TIMESTAMP = "X-PUT-Timestamp";

  private Votes() {}

  /// @param counted the status that it counts as
  static Vote of(Vote.Voter voter, int counted, ObjectPath path, int status, Headers headers) {
    Standing standing = Standing.of(headers);
    if (path.object() == null) {
      return new Vote(voter, counted, ofListing(status, headers), null, standing, Past.NEVER_HELD);
    }
    ObjectHead head = ObjectHead.of(status, headers);
    @Nullable Timestamp data = head.namedData().orElse(null);
    @Nullable Timestamp stored = newer(head.namedStored().orElse(null), data);
    @Nullable Timestamp promise = ObjectHead.parseClock(headers.get(BackendHeaders.PROMISED));
    return new Vote(
        voter, counted, newer(stored, promise), data, standing, Past.NEVER_HELD, promise != null);
  }

  /// What a refusal tells of the change. A device that refuses an upload before its body says
  /// nothing about that, and counts as never having had it.
  ///
  /// @param age the time since the change was sent to the first device
  static Past past(Headers refusal, Duration age) {
    if (refusal.contains(BackendHeaders.HELD)) {
      return Past.HELD;
    }
    @Nullable String text = refusal.get(BackendHeaders.NOT_HELD_FOR);
    if (text == null) {
      return refusal.contains(BackendHeaders.PROMISED) ? Past.NOT_YET : Past.NEVER_HELD;
    }
    @Nullable Long millis = Longs.tryParse(text);
    return millis != null && millis > age.toMillis() ? Past.NEVER_HELD : Past.UNKNOWN;
  }

  private static @Nullable Timestamp ofListing(int status, Headers headers) {
    if (status != 404) {
      return newer(headers, PUT_TIMESTAMP, BackendHeaders.PUT_TIMESTAMP);
    }
    Timestamp deleted =
        newer(headers, BackendHeaders.DELETE_TIMESTAMP, BackendHeaders.STORED_TIMESTAMP);
    return deleted == null || deleted.equals(Timestamp.ZERO) ? null : Timestamp.ZERO;
  }

  private static @Nullable Timestamp newer(Headers headers, String one, String other) {
    return newer(
        ObjectHead.parseClock(headers.get(one)), ObjectHead.parseClock(headers.get(other)));
  }

  private static @Nullable Timestamp newer(@Nullable Timestamp one, @Nullable Timestamp other) {
    return one == null ? other : other == null ? one : Timestamp.max(one, other);
  }
}
