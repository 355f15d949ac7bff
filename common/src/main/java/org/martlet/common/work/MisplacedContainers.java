package org.martlet.common.work;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;

/// The answer to `GET misplaced`.
@JsonInclude(JsonInclude.Include.NON_ABSENT)
public record MisplacedContainers(
    @JsonProperty("containers") List<Marked> items, Optional<String> next)
    implements Page<MisplacedContainers.Marked> {
  /// A container that may list objects in another storage policy than its own.
  ///
  /// @param changed when it last changed; the mark is removed only if that is still so
  public record Marked(ObjectHash hash, String account, String container, Timestamp changed) {
    public Marked {
      ObjectPath.container(account, container);
    }

    public ObjectPath path() {
      return ObjectPath.container(account, container);
    }
  }
}
