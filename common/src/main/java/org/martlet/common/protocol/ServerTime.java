package org.martlet.common.protocol;

import com.google.common.base.Splitter;
import java.util.List;
import org.martlet.common.http.Headers;

/// A moment by the monotonic clock of one server process. Deadlines in this form hold however the
/// wall clocks differ or step.
///
/// @param server a random number, which is new at each start
public record ServerTime(long server, long nanos) {
  /// Reads a field with any number of them, separated by commas.
  ///
  /// @throws Refused 400 if it is malformed
  public static List<ServerTime> in(Headers fields, String name) {
    try {
      return Splitter.on(',')
          .omitEmptyStrings()
          .withKeyValueSeparator(':')
          .split(fields.getOr(name, ""))
          .entrySet()
          .stream()
          .map(one -> new ServerTime(Long.parseLong(one.getKey()), Long.parseLong(one.getValue())))
          .toList();
    } catch (IllegalArgumentException e) {
      throw BackendFields.invalid(name);
    }
  }

  /// False for moments of different servers.
  public boolean isBefore(ServerTime other) {
    return server == other.server && nanos - other.nanos < 0;
  }

  public ServerTime plusNanos(long more) {
    return new ServerTime(server, nanos + more);
  }

  @Override
  public String toString() {
    return server + ":" + nanos;
  }
}
