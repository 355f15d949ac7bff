package org.martlet.storageservice.container;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.martlet.common.protocol.TagText;

/// The tags of an object or a container: values by keys, in the client's order.
///
/// @param values by key; no key or value has the character NUL
public record Tags(Map<String, String> values) {
  public static final Tags NONE = new Tags(Map.of());

  public Tags {
    values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
  }

  public boolean isEmpty() {
    return values.isEmpty();
  }

  /// The stored form, see [TagText].
  ///
  /// @param maxBytes the longest text that fits
  /// @throws Failure `INVALID` if the tags are longer
  public String stored(int maxBytes) {
    return TagText.write(values, maxBytes)
        .orElseThrow(
            () ->
                new Failure(
                    Failure.Kind.INVALID,
                    "The tags take too much space together: use fewer or shorter ones."));
  }

  /// Reads what [#stored] wrote.
  public static Tags parse(String stored) {
    return new Tags(TagText.parse(stored));
  }
}
