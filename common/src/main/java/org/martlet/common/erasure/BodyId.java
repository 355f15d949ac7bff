package org.martlet.common.erasure;

import java.time.Instant;
import java.util.random.RandomGenerator;
import org.martlet.common.model.Timestamp;

/// Tells the coded bodies of one name apart. An id is used once.
///
/// @param moment when the upload began, with a random offset
public record BodyId(Timestamp moment) implements Comparable<BodyId> {
  public static BodyId create(Instant now, RandomGenerator random) {
    return new BodyId(new Timestamp(Timestamp.of(now).ticks(), random.nextLong(1, Long.MAX_VALUE)));
  }

  /// @throws IllegalArgumentException unless [#text] could have written it
  public static BodyId parse(String text) {
    var id = new BodyId(Timestamp.parse(text));
    if (!id.text().equals(text)) {
      throw new IllegalArgumentException("not a body id: " + text);
    }
    return id;
  }

  public String text() {
    return moment.internal();
  }

  @Override
  public int compareTo(BodyId other) {
    return moment.compareTo(other.moment);
  }

  @Override
  public String toString() {
    return text();
  }
}
