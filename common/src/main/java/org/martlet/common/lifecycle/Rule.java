package org.martlet.common.lifecycle;

import java.util.Optional;
import java.util.OptionalInt;

/// One rule of a container.
///
/// @param enabled whether it is applied; if not, it is only stored
/// @param versions which old versions are removed
/// @param uploads days after which an open multipart upload is aborted
public record Rule(
    String id,
    boolean enabled,
    RuleFilter filter,
    Optional<Expiration> expiration,
    Optional<NoncurrentVersionExpiration> versions,
    OptionalInt uploads,
    Transitions transitions) {
  /// The age in days from which delete markers go that hide nothing; empty if they stay.
  ///
  /// As at Amazon, a rule that removes objects by age removes such delete markers as well. They
  /// have neither tags nor a size.
  public OptionalInt loneMarkers() {
    if (!enabled || filter.isSelective() || expiration.isEmpty()) {
      return OptionalInt.empty();
    }
    return switch (expiration.get()) {
      case Expiration.After after -> OptionalInt.of(after.days());
      case Expiration.From from -> OptionalInt.empty();
      case Expiration.LoneMarkers markers ->
          markers.isOn() ? OptionalInt.of(0) : OptionalInt.empty();
    };
  }
}
