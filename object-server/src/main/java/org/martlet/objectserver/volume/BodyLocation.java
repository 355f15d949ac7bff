package org.martlet.objectserver.volume;

import org.jspecify.annotations.Nullable;
import org.martlet.common.erasure.BodyId;

/// The place of an object's body.
public sealed interface BodyLocation {
  BodyLocation NONE = new None();

  /// There is no body.
  record None() implements BodyLocation {}

  /// In fragments on several devices. This one has at most one of them, with a key of its own.
  ///
  /// @param body its id, by the record's attributes; null in an envelope, or if they name none
  record InFragments(@Nullable BodyId body) implements BodyLocation {}

  BodyLocation IN_FRAGMENTS = new InFragments(null);

  /// In a record of a volume, behind its envelope.
  record InRecord(RecordLocation at) implements BodyLocation {}

  /// In a blob file of its own.
  ///
  /// @param id the number that names the file
  record InBlob(long id) implements BodyLocation {}

  /// That of a loss record. No blob has this id, so earlier releases find the record damaged.
  BodyLocation LOST = new InBlob(0);
}
