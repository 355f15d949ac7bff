package org.martlet.storageservice.mirror;

import org.martlet.common.http.HttpFault;
import org.martlet.common.mirror.MirrorTarget;
import org.martlet.common.model.ObjectPath;
import org.martlet.remote.SourceFault;
import org.martlet.remote.s3.PeerRequest;
import org.martlet.remote.s3.S3Writes;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.remote.Remotes;

/// Reaches other Martlets through the cluster's remotes.
public record RemotePeers(Remotes remotes) implements Peer.Directory {
  @Override
  public Peer of(ObjectPath source, MirrorTarget target) throws SourceFault {
    S3Writes writes =
        remotes
            .writable(target.remote())
            .s3()
            .orElseThrow(
                () ->
                    new SourceFault(
                        SourceFault.Kind.REFUSED,
                        "the remote " + target.remote() + " has no access key of S3"));
    return (message, body) -> {
      try {
        return new PeerRequest(message, body).send(writes, target.account(), target.bucket());
      } catch (HttpFault e) {
        throw new Failure(
            Failure.Kind.UNAVAILABLE, "The body cannot be read here: " + e.getMessage());
      }
    };
  }
}
