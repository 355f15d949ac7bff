package org.martlet.storageservice.object;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.martlet.clusterclient.object.ExclusiveWriter;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;
import org.martlet.storageservice.container.ConditionFailure;
import org.martlet.storageservice.container.Failure;

/// The condition of a conditional write or delete, on the current object. Nobody else can change
/// the object between the check and the change. So if several writers want to create the same name,
/// or to replace the same content, only one succeeds.
public interface WriteCondition extends ExclusiveWriter.Condition {
  /// The object must not exist.
  WriteCondition ABSENT =
      found -> {
        if (found.isPresent()) {
          throw new ConditionFailure("If-None-Match");
        }
      };

  /// The object must exist.
  WriteCondition PRESENT = matching(object -> true);

  /// The object must have this ETag, without quotes.
  static WriteCondition is(String etag) {
    return new Is(etag);
  }

  /// See [#is].
  record Is(String etag) implements WriteCondition {
    @Override
    public boolean comparesEtag() {
      return true;
    }

    @Override
    public void mustHold(Optional<CurrentObject> found) {
      matching(object -> object.etag().equals(etag)).mustHold(found);
    }
  }

  /// The object must be the one that was written at this time, not only have the same content.
  static WriteCondition writtenAt(Timestamp at) {
    return matching(object -> object.written().equals(at));
  }

  private static WriteCondition matching(Predicate<CurrentObject> fits) {
    return found -> {
      if (!fits.test(found.orElseThrow(() -> new Failure(Failure.Plain.MISSING)))) {
        throw new ConditionFailure("If-Match");
      }
    };
  }

  /// Returns if the condition holds.
  ///
  /// @param found empty if there is no object
  /// @throws Failure `CONDITION`, or `MISSING` if the object must exist but does not
  void mustHold(Optional<CurrentObject> found);

  @Override
  default Optional<RuntimeException> objection(Headers current) {
    try {
      mustHold(CurrentObject.in(current));
      return Optional.empty();
    } catch (Failure failure) {
      return Optional.of(failure);
    }
  }

  /// Whether the outcome tells the caller if the object has a certain ETag, so that the caller's
  /// right to read it must be judged first.
  default boolean comparesEtag() {
    return false;
  }

  /// Whether it looks at what encryption hides. If not, it works without the key manager.
  default boolean needsKeys() {
    return comparesEtag();
  }

  /// The expiry that the object must have, 0 for none; empty if any will do. A claim does not keep
  /// a POST from changing it, so devices check it again when they commit.
  default OptionalLong deleteAt() {
    return OptionalLong.empty();
  }
}
