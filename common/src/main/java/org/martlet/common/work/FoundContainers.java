package org.martlet.common.work;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.model.ObjectPath;

/// The answer to `GET containers`.
@JsonInclude(JsonInclude.Include.NON_ABSENT)
public record FoundContainers(@JsonProperty("containers") List<Found> items, Optional<String> next)
    implements Page<FoundContainers.Found> {
  /// @param digest changes with its settings and rows on this device; empty unless it was asked for
  public record Found(
      String account,
      String container,
      @OrEmpty @JsonInclude(JsonInclude.Include.NON_EMPTY) String digest) {
    public Found {
      ObjectPath.container(account, container);
    }

    public ObjectPath path() {
      return ObjectPath.container(account, container);
    }
  }
}
