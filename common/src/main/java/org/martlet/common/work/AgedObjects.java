package org.martlet.common.work;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;
import org.martlet.common.json.OrEmpty;

/// The answer to `GET aged`.
@JsonInclude(JsonInclude.Include.NON_ABSENT)
public record AgedObjects(@JsonProperty("rows") List<Aged> items, Optional<String> next)
    implements Page<AgedObjects.Aged> {
  /// An object in a container's listing.
  ///
  /// @param version of an old version, or a delete marker; else empty
  /// @param day from which its age counts
  /// @param size of the content
  public record Aged(
      String name,
      @OrEmpty @JsonInclude(JsonInclude.Include.NON_EMPTY) String version,
      long day,
      long size) {}

  /// The answer if the request names one version: whether it is among those that are wanted.
  public record Due(boolean due) {}

  /// The answer to `POST aged`: whether the index by age is complete.
  public record Index(boolean whole) {}
}
