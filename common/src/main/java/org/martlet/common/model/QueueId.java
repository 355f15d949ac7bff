package org.martlet.common.model;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.HexFormat;

/// Names the queue that each device keeps for one mirror.
///
/// - Shape: 16 hexadecimal digits, the mirror's id.
///
/// @param value 63 bits
public record QueueId(long value) {
  public QueueId {
    if (value < 0) {
      throw new IllegalArgumentException("the id of a queue is negative: " + value);
    }
  }

  /// @throws IllegalArgumentException if the text is no id
  @JsonCreator
  public static QueueId parse(String text) {
    if (text.length() != 2 * Long.BYTES) {
      throw new IllegalArgumentException("not the id of a queue: " + text);
    }
    return new QueueId(HexFormat.fromHexDigitsToLong(text));
  }

  @JsonValue
  @Override
  public String toString() {
    return HexFormat.of().toHexDigits(value);
  }
}
