package org.martlet.clusterclient.fragment;

import java.time.Duration;
import java.util.Objects;
import org.martlet.clusterclient.backend.FragmentDevices;
import org.martlet.clusterclient.backend.Hedging;
import org.martlet.clusterclient.backend.Listening;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.common.erasure.Codecs;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.HttpFault;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.protocol.ErasureTimes;

/// Reads bodies that lie in fragments.
///
/// - Errors: an [HttpFault] if this process has no ring for a body's policy.
/// - Threads: any.
public final class FragmentReader {
  private final ReadMemory memory;
  private final StorageCluster cluster;
  private final FragmentTools tools;
  private final Hedging hedging;
  private final Delays delays;
  private final Suspects suspects = new Suspects();

  /// @param hedging decides when a read asks for further fragments
  public FragmentReader(
      StorageCluster cluster, FragmentTools tools, Hedging hedging, Delays delays) {
    this.cluster = cluster;
    this.tools = tools;
    this.memory = new ReadMemory(tools.buffers().directMemory());
    this.hedging = hedging;
    this.delays = delays;
  }

  /// The timer of its holds.
  public Delays delays() {
    return delays;
  }

  /// For services that read few bodies at once, and are in no hurry.
  public FragmentReader(StorageCluster cluster, Codecs codecs, ErasureTimes times) {
    this(
        cluster,
        new FragmentTools(codecs, StripeBuffers.HEAP, times, new FragmentCounts()),
        new Hedging(Duration.ofSeconds(1), Duration.ofSeconds(1)),
        Delays.system());
  }

  /// A range of a body, which the caller reads or closes. Does not block.
  ///
  /// @param body as a record has just shown it
  public FragmentsBody open(ObjectPath owner, CodedBody body, ByteRange range, String transactionId)
      throws HttpFault {
    Objects.checkFromToIndex(range.start(), range.end(), body.size());
    Objects.checkIndex(range.start(), range.end());
    return new FragmentsBody(read(owner, body, transactionId), range, memory);
  }

  /// Keeps a body on its devices until a response has ended that opens one range after the other.
  public Body holding(ObjectPath owner, CodedBody body, Body response, String transactionId)
      throws HttpFault {
    Hold hold = new Hold(read(owner, body, transactionId));
    return Bodies.pulling(
        response.length(),
        () ->
            Listening.to(
                response.next(),
                (chunk, problem) -> {
                  if (chunk == null || chunk.size() == 0) {
                    hold.end();
                  } else {
                    hold.touch();
                  }
                }),
        () -> {
          hold.end();
          response.close();
        });
  }

  private BodyRead read(ObjectPath owner, CodedBody body, String transactionId) throws HttpFault {
    FragmentDevices devices =
        cluster
            .fragments(owner, body.policy(), transactionId)
            .orElseThrow(
                () ->
                    new HttpFault(
                        HttpFault.Kind.CONNECT,
                        "this server has no ring for storage policy " + body.policy()));
    return new BodyRead(owner, body, devices, tools, hedging, suspects, delays);
  }
}
