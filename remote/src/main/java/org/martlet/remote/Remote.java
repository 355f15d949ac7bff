package org.martlet.remote;

import java.util.List;
import org.martlet.common.json.OrEmpty;

/// Another store that has been tried, with what was found out about it.
///
/// @param endpoint S3's root, or the storage URL of Swift's account
/// @param region for which S3's requests are signed at first; empty for Swift
/// @param grants who besides operators may replicate to it
public record Remote(
    RemoteKind kind,
    String endpoint,
    String region,
    RemoteAccess access,
    @OrEmpty List<RemoteGrant> grants) {
  public Remote(RemoteKind kind, String endpoint, String region, RemoteAccess access) {
    this(kind, endpoint, region, access, List.of());
  }

  public Remote with(List<RemoteGrant> others) {
    return new Remote(kind, endpoint, region, access, List.copyOf(others));
  }
}
