package org.martlet.storageservice.mirror.martlet;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Optional;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.mirror.VersionContent;
import org.martlet.storageservice.mirror.VersionState;

/// The state of one record at the source.
///
/// @param hiddenBy the source's current delete marker, if that travels
/// @param chosenAt when a client made this version current; otherwise zero
/// @param uncovers the version below a removed delete marker, once the source has seen that it may
///     be shown
/// @param lookedAt when the source read all this
record Offer(
    String name,
    VersionState state,
    Terms terms,
    Optional<VersionState> hiddenBy,
    Timestamp chosenAt,
    Optional<Timestamp> uncovers,
    Timestamp lookedAt) {
  /// @param creates false if the destination has had the record, so that it lacks it on purpose
  /// @param weakens whether the rule wants weaker locks to travel
  /// @param revives whether it is created also where it has a tombstone
  record Terms(
      boolean creates,
      boolean weakens,
      String storageClass,
      String kmsKey,
      @OrEmpty @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean revives) {
    /// For a question about what no rule sends.
    static final Terms NONE = new Terms(false, false, "", "", false);
  }

  Offer with(VersionState other) {
    return new Offer(name, other, terms, hiddenBy, chosenAt, uncovers, lookedAt);
  }

  Offer behind(VersionState marker) {
    return new Offer(name, state, terms, Optional.of(marker), chosenAt, uncovers, lookedAt);
  }

  Offer uncovering(VersionId below) {
    return new Offer(name, state, terms, hiddenBy, chosenAt, Optional.of(below.moment()), lookedAt);
  }

  Offer confirmedAt(Timestamp now) {
    return new Offer(name, state, terms, hiddenBy, chosenAt, uncovers, now);
  }

  VersionContent content() {
    return state
        .content()
        .orElseThrow(() -> new Failure(Failure.Kind.INVALID, "The version has no body."));
  }
}
