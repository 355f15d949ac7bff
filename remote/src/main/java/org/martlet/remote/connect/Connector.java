package org.martlet.remote.connect;

import java.time.InstantSource;
import java.util.function.Function;
import org.martlet.common.runtime.Sleeper;
import org.martlet.remote.Remote;
import org.martlet.remote.RemoteAccess;
import org.martlet.remote.RemoteKind;
import org.martlet.remote.Source;
import org.martlet.remote.SourceFault;
import org.martlet.remote.s3.S3Source;
import org.martlet.remote.s3.S3Writes;
import org.martlet.remote.swift.SwiftSource;
import org.martlet.remote.wire.DestinationHttp;
import org.martlet.remote.wire.SourceHttp;
import org.martlet.remote.wire.Transport;

/// Opens remotes.
///
/// - Threads: any.
///
/// @param transports gives one that trusts the remote's authorities
public record Connector(
    Function<RemoteAccess, Transport> transports, InstantSource clock, Sleeper sleeper) {
  /// Asks a store what it is.
  ///
  /// @throws IllegalArgumentException as [RemoteAccess#check], before anything is sent
  public Remote discover(RemoteAccess access) throws SourceFault {
    access.check();
    return access.accessKey().isPresent()
        ? S3Source.discover(access, http(access), clock)
        : SwiftSource.discover(access, http(access), clock);
  }

  /// Sends nothing yet. Keep the source: it has the token, and what it has learned.
  public Source open(Remote remote) {
    SourceHttp http = http(remote.access());
    return remote.kind() == RemoteKind.SWIFT
        ? new SwiftSource(remote, http, clock)
        : new S3Source(remote, http, clock);
  }

  /// The same with the means to change the store.
  public WritableRemote openForWriting(Remote remote) {
    DestinationHttp http = new DestinationHttp(transports.apply(remote.access()));
    return new WritableRemote(
        remote,
        open(remote),
        http,
        remote.access().accessKey().map(key -> new S3Writes(remote, http, clock)));
  }

  private SourceHttp http(RemoteAccess access) {
    return new SourceHttp(transports.apply(access), sleeper);
  }
}
