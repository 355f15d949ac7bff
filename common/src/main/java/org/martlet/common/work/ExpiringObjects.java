package org.martlet.common.work;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.VersionId;

/// The answer to `GET expiring`.
public record ExpiringObjects(Optional<String> next, @JsonProperty("objects") List<Expiring> items)
    implements Page<ExpiringObjects.Expiring> {
  /// An object on the device.
  ///
  /// @param deleteAt seconds since the epoch
  /// @param hides whether the expiry keeps the version
  /// @param moment that of a version; empty for an object that was written without versioning
  public record Expiring(
      String container,
      long deleteAt,
      @OrEmpty @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean hides,
      @JsonProperty("version") @JsonInclude(JsonInclude.Include.NON_ABSENT)
          Optional<Timestamp> moment,
      String account,
      int policy,
      String object) {
    public Expiring {
      ObjectPath.object(account, container, object);
    }

    public static Expiring of(
        ObjectPath path, int policy, long deleteAt, Optional<Timestamp> moment, boolean hides) {
      String container = String.valueOf(path.container());
      return new Expiring(
          container,
          deleteAt,
          hides,
          moment,
          path.account(),
          policy,
          String.valueOf(path.object()));
    }

    public ObjectPath path() {
      return ObjectPath.object(account, container, object);
    }

    public VersionId version() {
      return moment.map(VersionId::new).orElse(VersionId.NULL);
    }
  }
}
