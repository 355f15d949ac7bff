package org.martlet.remote.sync;

import java.util.List;
import java.util.stream.Stream;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.mirror.MirrorTarget;

/// The value of `X-Container-Sync-To`: a container in a cluster of a realm. The names are decoded.
public record SyncTo(String realm, String cluster, String account, String container) {

  private static final int MAX_LENGTH = 2048;

  /// @throws IllegalArgumentException with a text for the client
  public static SyncTo parse(String header) {
    if (!header.startsWith("//")) {
      throw new IllegalArgumentException(
          "Full URLs are not allowed for X-Container-Sync-To values. Only realm values of the format //realm/cluster/account/container are allowed.");
    }
    List<String> names =
        Stream.of(header.substring(2).split("/"))
            .map(name -> PercentCoding.decodeName(name).orElse(""))
            .toList();
    if (header.length() > MAX_LENGTH
        || names.size() != 4
        || !names.stream().allMatch(SyncTo::isName)) {
      throw new IllegalArgumentException(
          "Invalid X-Container-Sync-To format: use //realm/cluster/account/container.");
    }
    return new SyncTo(names.get(0), names.get(1), names.get(2), names.get(3));
  }

  private static boolean isName(String name) {
    return !name.matches("\\.{0,2}") && !name.contains("/");
  }

  /// The same for all spellings of one container.
  public MirrorTarget target() {
    return new MirrorTarget(
        MirrorTarget.Kind.SWIFT, Realm.normal(realm), Realm.normal(cluster), account, container);
  }
}
