package org.martlet.remote.wire;

import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.martlet.common.http.PercentCoding;

/// The parameters of a request. An empty value makes a flag, such as `?versions`.
public record Query(Map<String, String> parameters) {
  public static final Query NONE = new Query(Map.of());

  public static Query flag(String name) {
    return new Query(Map.of(name, ""));
  }

  /// With one more parameter, unless its value is empty.
  public Query and(String name, String value) {
    if (value.isEmpty()) {
      return this;
    }
    Map<String, String> more = new TreeMap<>(parameters);
    more.put(name, value);
    return new Query(more);
  }

  /// Empty if it is missing.
  public String get(String name) {
    return parameters.getOrDefault(name, "");
  }

  /// Encoded, with its question mark.
  @Override
  public String toString() {
    StringJoiner text = new StringJoiner("&", "?", "").setEmptyValue("");
    parameters.forEach((name, value) -> text.add(name + "=" + PercentCoding.encode(value)));
    return text.toString();
  }
}
