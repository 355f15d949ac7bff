package org.martlet.clusterclient.fragment;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.clusterclient.backend.FragmentDevices;
import org.martlet.clusterclient.backend.Listening;
import org.martlet.clusterclient.backend.UploadFanout.UploadLimits;
import org.martlet.clusterclient.backend.WaitClock;
import org.martlet.clusterclient.fragment.FragmentCounts.Event;
import org.martlet.clusterclient.fragment.FragmentQuorum.Holder;
import org.martlet.clusterclient.fragment.UploadPlan.State;
import org.martlet.common.erasure.BodyId;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.erasure.Stripes;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.fragment.FragmentRequests;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.HttpFault;
import org.martlet.common.protocol.CodedBody;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Encodes one body while it arrives, and sends each fragment to its device. If devices fail
/// meanwhile, it reads the body back from the others, and stores the missing fragments elsewhere.
///
/// Call [#open], [#write] each piece, [#finish], store the record, and call [#committed]. Always
/// [#close] it: no device keeps anything of an upload that was not finished.
///
/// - Bound: [#memory], and that of a read while it reads back.
/// - Source: `docs/adr/0040-uploads-are-completed.md`.
/// - Threads: one, which is blocked.
public final class FragmentUpload implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FragmentUpload.class);

  /// How often a body is read back at most.
  private static final int FURTHER_PASSES = 3;

  /// The record of a body that must be read back may come later by its size at this speed.
  private static final long SLOWEST_BYTES_PER_SECOND = 2 << 20;

  private final FragmentWriter writer;
  private final FragmentWriter.NewBody body;
  private final Scheme scheme;
  private final FragmentDevices devices;

  /// Each fragment on its primary, by the ring at the beginning.
  private final List<Holder> homes;

  /// Required only with `fragments_survive_zones`; otherwise it is worth a short wait.
  private final FragmentQuorum acrossZones;

  private final BodyId id;
  private StripeEncoder encoder;

  /// As announced, and at the end as it is; -1 while unknown.
  private long length;

  @SuppressWarnings("NullAway.Init") // open sets it
  private FragmentFanout fanout;

  /// Until when to wait for the devices that were not needed.
  private long graceEnd;

  private boolean isDurable;

  FragmentUpload(
      FragmentWriter writer,
      FragmentWriter.NewBody body,
      Scheme scheme,
      FragmentDevices devices,
      List<BackendNode> primaries) {
    this.writer = writer;
    this.body = body;
    this.scheme = scheme;
    this.devices = devices;
    this.homes =
        IntStream.range(0, scheme.fragments())
            .mapToObj(slot -> new Holder(slot, primaries.get(slot)))
            .toList();
    this.acrossZones =
        FragmentQuorum.of(
            scheme,
            devices.hasTwoMachines(),
            homes.stream().map(home -> home.node().device()).toList());
    this.id = BodyId.create(writer.clock().instant(), writer.random());
    this.encoder = new StripeEncoder(scheme, writer.tools());
    this.length = body.length();
  }

  /// The most bytes that it holds with this [UploadLimits#queue].
  public long memory(long queue) {
    long ofFragment = length < 0 ? queue : Math.min(queue, fragmentLength());
    return Math.ceilDiv(ofFragment, Scheme.UNIT) * StripeEncoder.bufferSize(scheme);
  }

  private long fragmentLength() {
    return length < 0 ? -1 : new Stripes(scheme, length).fragmentLength();
  }

  /// Asks the primaries for their consent, and handoffs in place of those that do not give it.
  ///
  /// @return false if too few devices consent
  public boolean open(UploadLimits limits) throws InterruptedException {
    fanout =
        new FragmentFanout(
            devices,
            devices.topology().fragmentsSurviveZones() ? acrossZones : acrossZones.ofMachines(),
            limits,
            (to, slot, bytes) ->
                to.putStreamed(body.owner(), id, index(slot), fragmentLength(), bytes));
    return fanout.open(
        homes,
        plan ->
            plan.vacant()
                .flatMap(slot -> plan.handoff(slot, askable(devices.handoffs()), fanout::isAway)));
  }

  private List<BackendNode> askable(List<BackendNode> nodes) {
    return nodes.stream().filter(devices::hasRoom).toList();
  }

  /// Takes the ownership of a piece, and waits until there is room for the next one.
  ///
  /// @return false if fewer than k devices are left
  public boolean write(Chunk chunk) throws InterruptedException {
    if (encode(chunk)) {
      return true;
    }
    writer.tools().counts().add(Event.WRITE_FAILED);
    return false;
  }

  private boolean encode(Chunk chunk) throws InterruptedException {
    try {
      for (ByteBuffer bytes = chunk.bytes(); bytes.hasRemaining(); ) {
        if (encoder.fill(bytes)) {
          encoder.flush(fanout::put);
          if (!fanout.awaitRoom()) {
            return false;
          }
        }
      }
      return true;
    } finally {
      chunk.release();
    }
  }

  /// Ends the body, and waits until it is durable.
  ///
  /// @param reader reads it back if too few devices have stored their fragments
  /// @return what the record must say; empty if the body could not be made durable
  public Optional<CodedBody> finish(FragmentReader reader) throws InterruptedException {
    encoder.flush(fanout::put);
    length = encoder.size();
    CodedBody coded = encoder.describe(id, body, commitBy());
    end(coded);
    for (int pass = 0; pass < FURTHER_PASSES && !isDurable && reopen(); pass++) {
      if (readBack(reader, coded)) {
        end(coded);
      }
    }
    if (!isDurable) {
      writer.tools().counts().add(Event.WRITE_FAILED);
      return Optional.empty();
    }
    return Optional.of(coded);
  }

  private Instant commitBy() {
    Instant usual = writer.clock().instant().plus(writer.tools().times().commitWindow());
    return fanout.plan().isPossible()
        ? usual
        : usual.plusSeconds(Math.ceilDiv(length, SLOWEST_BYTES_PER_SECOND));
  }

  private void end(CodedBody coded) throws InterruptedException {
    long endedAt = devices.clock().nanos();
    isDurable = fanout.end(FragmentRequests.trailers(coded), this::isWhereReadsLook);
    long now = devices.clock().nanos();
    Duration grace =
        acrossZones.holds(fanout.plan().stored())
            ? devices.config().grace(Duration.ofNanos(now - endedAt))
            : devices.config().grace(devices.config().postQuorumTimeout());
    graceEnd = now + grace.toNanos();
  }

  /// An upload can outlast changes of the ring. Its devices then hand their fragments over, but
  /// until that, k of them must be where reads look.
  private boolean isWhereReadsLook(BackendNode node) {
    return devices.primaries().contains(node)
        || devices.all().stream().anyMatch(one -> one.key().equals(node.key()));
  }

  /// Asks the primaries that lack their fragments, and then whatever devices it takes. Only those
  /// fragments are stored elsewhere: the repair would soon drop a second copy of any other.
  private boolean reopen() throws InterruptedException {
    if (!fanout.plan().only(this::isWhereReadsLook).isReadable()) {
      return false;
    }
    List<Holder> missing = missing();
    List<Integer> slots = missing.stream().map(Holder::slot).toList();
    LOG.info("{} lacks the fragments {}: completing it from the others", body.owner(), slots);
    return fanout.reopen(
        missing, plan -> plan.standIn(slots, askable(devices.all()), fanout::isAway));
  }

  private List<Holder> missing() {
    List<Holder> stored = fanout.plan().stored();
    return homes.stream()
        .filter(
            home ->
                stored.stream()
                    .noneMatch(one -> one.slot() == home.slot() && one.isOn(home.node())))
        .toList();
  }

  /// Encodes the body again. The devices compare the result with the checksums of the first pass.
  private boolean readBack(FragmentReader reader, CodedBody coded) throws InterruptedException {
    encoder.close();
    encoder = new StripeEncoder(scheme, writer.tools());
    try (Body bytes =
        reader.open(body.owner(), coded, new ByteRange(0, length), body.transactionId())) {
      WaitClock clock = devices.clock();
      for (Chunk chunk = clock.next(bytes); chunk.size() > 0; chunk = clock.next(bytes)) {
        if (!encode(chunk)) {
          return false;
        }
      }
      encoder.flush(fanout::put);
      return true;
    } catch (HttpFault e) {
      LOG.warn("{} cannot be read back: {}", body.owner(), e.getMessage());
      return false;
    }
  }

  /// Call this when the record is stored. Gives the remaining devices a short time, so that they
  /// keep pace. When they have ended, the repair hears what is missing.
  public void committed() throws InterruptedException {
    Listening.to(fanout.awaitRest(graceEnd), (all, problem) -> hint());
  }

  private void hint() {
    List<FragmentName> missed =
        missing().stream()
            .map(home -> new BodyName(devices.hash(), id).fragment(index(home.slot())))
            .distinct()
            .toList();
    writer.tools().counts().add(missed.isEmpty() ? Event.WRITE_COMPLETE : Event.WRITE_DEGRADED);
    if (!missed.isEmpty()) {
      devices.ask(fanout.plan().stored().getFirst().node(), to -> to.missed(missed), heard -> {});
    }
  }

  /// Whether lack of space has had a part in the upload's failure.
  public boolean lacksSpace() {
    return fanout.metFullDevice();
  }

  private int index(int slot) {
    return scheme.isCopies() ? 0 : slot;
  }

  @Override
  public void close() {
    encoder.close();
    if (fanout != null) {
      fanout.giveUp(state -> !isDurable || state != State.RECEIVING);
    }
  }
}
