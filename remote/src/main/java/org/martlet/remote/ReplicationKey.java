package org.martlet.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import java.util.Optional;

/// The key that follows from any access key of a Martlet, and can only read and replicate there.
/// A remote keeps only this one, so whoever unseals it can destroy nothing. It ends with its
/// origin.
public final class ReplicationKey {
  /// A Martlet that knows such keys has this header in its list of buckets.
  public static final String OFFER = "x-martlet-replication";

  private static final String SUFFIX = "~replication";

  private ReplicationKey() {}

  /// The id of the key from which this one follows, if it does.
  public static Optional<String> originOf(String id) {
    return id.endsWith(SUFFIX)
        ? Optional.of(id.substring(0, id.length() - SUFFIX.length()))
        : Optional.empty();
  }

  public static String secretFrom(String origin) {
    return Hashing.hmacSha256(origin.getBytes(UTF_8))
        .hashString("martlet replication", UTF_8)
        .toString();
  }

  /// The same access with the key that follows from its own. None follows from a temporary key.
  public static RemoteAccess from(RemoteAccess given) {
    if (given.accessKey().isEmpty()
        || given.sessionToken().isPresent()
        || originOf(given.login()).isPresent()) {
      return given;
    }
    return new RemoteAccess(
        given.url(),
        Optional.of(given.login() + SUFFIX),
        given.user(),
        given.project(),
        given.applicationCredential(),
        secretFrom(given.secret()),
        given.region(),
        given.storageUrl(),
        given.ca(),
        Optional.empty(),
        given.buckets(),
        given.virtualHosts());
  }
}
