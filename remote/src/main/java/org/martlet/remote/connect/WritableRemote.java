package org.martlet.remote.connect;

import java.util.Optional;
import org.martlet.remote.Remote;
import org.martlet.remote.Source;
import org.martlet.remote.s3.S3Writes;
import org.martlet.remote.wire.DestinationHttp;

/// A remote for replication. An import gets only its source.
///
/// @param http for requests that the caller signs
/// @param s3 empty if the remote has no access key
public record WritableRemote(
    Remote remote, Source source, DestinationHttp http, Optional<S3Writes> s3) {}
