package org.martlet.jobs.fsck;

import com.google.common.io.ByteStreams;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.martlet.clusterclient.scan.RecordReplicas;
import org.martlet.common.fragment.HttpDeviceFragments;
import org.martlet.common.fsck.FsckFinding.Kind;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.PacedBody;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.protocol.RecordHead;
import org.martlet.common.ring.RingDevice;
import org.martlet.storageservice.content.FragmentLocator;
import org.martlet.storageservice.content.ReadabilityCheck;

/// Reads every replica and fragment of a record, for `--bytes`. It needs no keys, because devices
/// verify the stored bytes as they send them.
record StoredBytesCheck(Turn turn) implements ReadabilityCheck.ByteVerifier {
  /// A segment is read under its own name.
  @Override
  public Optional<Kind> verify(RecordHead head, RecordReplicas record, boolean isSegment)
      throws InterruptedException, ReplicaFault {
    if (isSegment) {
      return Optional.empty();
    }
    long replicas = 0;
    for (RingDevice holder : record.holders()) {
      DeviceCalls calls = turn.devices().calls(holder);
      replicas +=
          isSound(
                  () ->
                      Optional.of(
                          calls
                              .successful(
                                  calls.get(
                                      "/replication/record?policy="
                                          + head.row().policy()
                                          + "&hash="
                                          + head.record()))
                              .body()))
              ? 1
              : 0;
    }
    boolean isWhole = replicas == record.holders().size();
    boolean isReadable = replicas > 0;
    if (head.coded().isPresent()) {
      CodedBody body = CodedBody.parse(head.coded().get());
      Set<Integer> sound = new HashSet<>();
      for (FragmentLocator.Located one :
          new FragmentLocator(turn.devices()).locate(body.policy(), List.of(head), true).values()) {
        if (isSound(
            () ->
                new HttpDeviceFragments(turn.devices().calls(one.device()))
                    .read(body.policy(), one.name()))) {
          sound.add(one.name().index());
        } else {
          isWhole = false;
        }
      }
      isReadable &= sound.size() >= body.scheme().data();
    }
    return !isReadable
        ? Optional.of(Kind.UNCHECKED)
        : isWhole ? Optional.empty() : Optional.of(Kind.DEGRADED);
  }

  private interface Source {
    Optional<Body> open() throws ReplicaFault;
  }

  /// A device that finds damage breaks the body off, and asks for its repair.
  private boolean isSound(Source source) throws InterruptedException {
    try {
      Optional<Body> body = source.open();
      if (body.isPresent()) {
        try (InputStream bytes =
            new BlockingBody(new PacedBody(body.get(), turn.budget())).stream()) {
          turn.tally().read(ByteStreams.exhaust(bytes));
        }
      }
      return body.isPresent();
    } catch (ReplicaFault | IOException e) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      return false;
    }
  }
}
