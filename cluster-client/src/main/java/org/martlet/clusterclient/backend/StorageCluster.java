package org.martlet.clusterclient.backend;

import com.google.common.primitives.Ints;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.martlet.clusterclient.quorum.DurabilityRule;
import org.martlet.clusterclient.quorum.MajorityRule;
import org.martlet.clusterclient.quorum.ReadDecision;
import org.martlet.clusterclient.quorum.ReadRules;
import org.martlet.clusterclient.quorum.Vote;
import org.martlet.clusterclient.quorum.WriteDecision;
import org.martlet.clusterclient.quorum.WriteRules;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.PathHasher;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.Standing;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;

/// Makes all storage servers look like one: a quorum must agree to each change, and reads survive
/// failures.
///
/// - Errors: failures of servers become the answer's status (503 if too few agreed), never an
///   exception.
/// - Threads: any; blocks until there is a decision.
public final class StorageCluster {
  /// No limit on the number of servers to ask.
  private static final int EVERYBODY = Integer.MAX_VALUE;

  /// The shortest and longest wait before another server is asked for an account or container.
  private static final Duration LISTING_HEDGE_MIN = Duration.ofMillis(50);

  private static final Duration LISTING_HEDGE_MAX = Duration.ofSeconds(1);

  private final ClusterRings rings;
  private final PathHasher hasher;
  private final BackendClient client;
  private final BackendConfig config;
  private final WithoutMajority withoutMajority;
  private final ReadOrder order;
  private final MissedCopies missed;
  private final Supplier<Timestamp> heldBefore;
  private final RowMajority rows;
  private final AgreedReads agreedReads;
  private final LateWrites lateWrites = new LateWrites(this);
  private final Hedging listings = new Hedging(LISTING_HEDGE_MIN, LISTING_HEDGE_MAX);

  /// When reads of listings ask one more device.
  public Hedging listingHedging() {
    return listings;
  }

  /// @param missed learns about changes of objects that devices missed
  /// @param heldBefore now less the reclaim age, see [ReadRules#heldBefore]
  public StorageCluster(
      ClusterRings rings,
      PathHasher hasher,
      BackendClient client,
      WithoutMajority withoutMajority,
      ReadOrder order,
      MissedCopies missed,
      Supplier<Timestamp> heldBefore) {
    this.rings = rings;
    this.hasher = hasher;
    this.client = client;
    this.config = client.config();
    this.withoutMajority = withoutMajority;
    this.rows = new RowMajority(client, this::place, withoutMajority);
    this.order = order;
    this.missed = missed;
    this.heldBefore = heldBefore;
    this.agreedReads = new AgreedReads(this, client, order, missed);
  }

  public BackendConfig config() {
    return config;
  }

  public RowMajority rows() {
    return rows;
  }

  public WithoutMajority withoutMajority() {
    return withoutMajority;
  }

  public BackendClient client() {
    return client;
  }

  /// The indexes of all storage policies.
  public Set<Integer> policies() {
    return rings.objects().keySet();
  }

  /// Where an account or a container belongs.
  public Placement place(ObjectPath path) {
    if (path.object() != null) {
      throw new IllegalArgumentException("where an object is depends on its policy");
    }
    RingHolder holder = path.container() == null ? rings.account() : rings.container();
    return Placement.of(holder, hasher.hash(path));
  }

  /// The devices that decide about an account or a container.
  public Members members(ObjectPath path) {
    return members(place(path));
  }

  /// The devices that decide about anything with this placement.
  public Members members(Placement placement) {
    return new Members(client, order, placement);
  }

  /// Deletions before this moment may have been forgotten.
  public Timestamp reclaimedBefore() {
    return heldBefore.get();
  }

  /// Where an object belongs.
  ///
  /// @throws IllegalArgumentException if there is no ring for the policy
  public Placement place(ObjectPath object, int policy) {
    RingHolder holder =
        rings
            .object(policy)
            .orElseThrow(() -> new IllegalArgumentException("no ring for policy " + policy));
    return Placement.of(holder, hasher.hash(object));
  }

  /// How many servers have the records of a policy; 0 if there is no such policy.
  public int servers(int policy) {
    return (int)
        rings.object(policy).stream()
            .flatMap(holder -> holder.current().devices().stream())
            .map(RingDevice::address)
            .distinct()
            .count();
  }

  /// Whether a ring is still that of a policy.
  boolean isInForce(Ring ring, int policy) {
    return rings.object(policy).map(RingHolder::current).orElse(ring) == ring;
  }

  /// Where anything belongs.
  ///
  /// @param policy counts for objects
  public Placement placeAny(ObjectPath path, int policy) {
    return path.object() == null ? place(path) : place(path, policy);
  }

  /// The rule for when a change to data with this placement is durable.
  public DurabilityRule durability(Placement placement) {
    return DurabilityRule.of(
        config.writeQuorum(), placement.replicas(), hasTwoServers(placement.ring()) ? 2 : 1);
  }

  /// The rule for who must be among the devices that take a change.
  public MajorityRule majority(Placement placement, int policy) {
    return new MajorityRule(
        placement.electorate(),
        withoutMajority.isStrong(policy) ? Consistency.STRONG : Consistency.AVAILABLE);
  }

  /// The durability rule in force when the data was written, possibly under the previous ring.
  DurabilityRule acknowledged(Placement placement) {
    boolean always =
        hasTwoServers(placement.ring())
            && placement.previous().stream().allMatch(StorageCluster::hasTwoServers);
    return DurabilityRule.of(config.writeQuorum(), placement.replicas(), always ? 2 : 1);
  }

  public static boolean hasTwoServers(Ring ring) {
    String first = null;
    for (RingDevice device : ring.devices()) {
      if (device.weight() > 0) {
        if (first != null && !first.equals(device.ip())) {
          return true;
        }
        first = device.ip();
      }
    }
    return false;
  }

  /// The devices for a change, best first.
  private NodeIterator nodesForChange(Placement placement, BackendRequest request) {
    return NodeIterator.forChange(
        placement, client.limiter(), request.isCoded() ? 1 : config.nodesPerReplica());
  }

  /// The devices for a read, best first.
  public NodeIterator nodesForRead(Placement placement) {
    List<RingDevice> primaries =
        order.of(placement.primaries()).stream()
            .sorted(Comparator.comparingInt(client.distances()::rank))
            .toList();
    return NodeIterator.forRead(placement, client.limiter(), config.nodesPerReplica(), primaries);
  }

  /// Changes an account or a container (PUT, POST, DELETE) on all its servers.
  public BackendAnswer change(BackendRequest request) throws InterruptedException {
    return change(place(request.path()), policy(request), request, answers -> {});
  }

  /// @param heard gets the headers of all answers that had arrived at the decision
  BackendAnswer change(
      Placement placement,
      int policy,
      BackendRequest request,
      Consumer<Map<Vote.Voter, Headers>> heard)
      throws InterruptedException {
    WriteRules rules = WriteRules.plain(durability(placement), majority(placement, policy));
    Conversation talk = conversation(placement, request, rules, above -> request.headers());
    BackendAnswer answer = new WriteFanout(talk, new WriteDecision(rules)).run();
    heard.accept(talk.decidedBy());
    return answer;
  }

  /// Changes something on all devices that should have it.
  ///
  /// @param outbid the headers with a clock above the given one, for rules that outbid
  public BackendAnswer change(
      Placement placement,
      BackendRequest request,
      WriteRules rules,
      Function<Timestamp, Headers> outbid)
      throws InterruptedException {
    return attempt(placement, request, rules, outbid, Optional.empty()).answer();
  }

  /// The same for a change that a promise may keep from a majority.
  ///
  /// @param earlier the attempt that this request continues
  public Attempt attempt(
      Placement placement,
      BackendRequest request,
      WriteRules rules,
      Function<Timestamp, Headers> outbid,
      Optional<Attempt> earlier)
      throws InterruptedException {
    Conversation talk = conversation(placement, request, rules, outbid);
    earlier.ifPresent(talk::resume);
    return talk.attempt(new WriteFanout(talk, new WriteDecision(rules)).run());
  }

  /// Prepares to send a body to all devices that should have it. The caller must close the result.
  ///
  /// @param outbid the headers with a clock above the given one, for rules that outbid
  public UploadFanout upload(
      Placement placement,
      BackendRequest request,
      WriteRules rules,
      Function<Timestamp, Headers> outbid,
      UploadFanout.UploadLimits limits) {
    return new UploadFanout(
        conversation(placement, request, rules, outbid), rules, limits, Optional.empty());
  }

  /// The same for a new body, which is completed if too few devices are left in the end.
  public UploadFanout uploadToCompletion(
      Placement placement,
      BackendRequest request,
      WriteRules rules,
      Function<Timestamp, Headers> outbid,
      UploadFanout.UploadLimits limits) {
    return new UploadFanout(
        conversation(placement, request, rules, outbid),
        rules,
        limits,
        Optional.of(new UploadCompletion(this, placement, rules.majority(), limits)));
  }

  Conversation conversation(
      Placement placement,
      BackendRequest request,
      WriteRules rules,
      Function<Timestamp, Headers> outbid) {
    Runnable count = () -> goesOnWithoutMajority(request);
    Conversation talk =
        new Conversation(
            client,
            () -> nodesForChange(placement, request),
            request,
            outbid,
            rules,
            copies(placement, request),
            new Conversation.Aftermath(count, lateWrites.after(placement)));
    ObjectPath path = request.path();
    if (path.object() != null) {
      Placement listing = place(new ObjectPath(path.account(), path.container(), null));
      talk.feed(RowFeeds.between(placement.primaries(), listing.primaries()));
    }
    return talk;
  }

  /// Decides about a change that no majority has, and counts it.
  boolean goesOnWithoutMajority(BackendRequest request) {
    int policy = policy(request);
    return (!request.isCoded() || withoutMajority.isStrong(policy))
        && withoutMajority.goesOn(policy, WithoutMajority.Work.WRITE);
  }

  /// Whether an object's primaries alone will probably be enough for a change. Asks them if that is
  /// in doubt.
  ///
  /// @param head a HEAD of the object
  public boolean expectsMajority(BackendRequest head) throws InterruptedException {
    Placement placement = place(head.path(), policy(head));
    List<BackendNode> members = placement.members();
    Map<String, Standing> present = new HashMap<>();
    members.stream()
        .filter(client::isPresent)
        .forEach(node -> present.put(node.key(), Standing.VOTER));
    boolean isHeard =
        placement.electorate().isHeard(present)
            || latestClocks().ask(placement, head, false).isPresent();
    return isHeard
        && durability(placement)
            .holds(
                members.stream()
                    .filter(node -> !client.hasFailed(node))
                    .map(BackendNode::voter)
                    .toList());
  }

  /// The devices for an object's fragments; empty if this process has no ring for the policy.
  public Optional<FragmentDevices> fragments(
      ObjectPath owner, int bodyPolicy, String transactionId) {
    return rings
        .bodies(bodyPolicy)
        .map(
            ring ->
                new FragmentDevices(client, ring, hasher.hash(owner), bodyPolicy, transactionId));
  }

  /// The devices for an object's record, for the requests about holds.
  public FragmentDevices records(ObjectPath object, int policy, String transactionId) {
    RingHolder ring = rings.object(policy).orElseThrow();
    return new FragmentDevices(client, ring, hasher.hash(object), policy, transactionId);
  }

  public ClusterRings rings() {
    return rings;
  }

  public MirrorBacklogs mirrorBacklogs() {
    return new MirrorBacklogs(rings, client);
  }

  /// The fewest replicas that a record of this policy has.
  public int recordReplicas(int policy) {
    return rings.object(policy).map(ring -> (int) ring.current().replicaCount()).orElse(0);
  }

  /// The policy that a request names, or else the default one.
  int policy(BackendRequest request) {
    @Nullable Integer named =
        Ints.tryParse(request.headers().getOr(BackendHeaders.POLICY_INDEX, ""));
    return named == null ? withoutMajority.defaultPolicy() : named;
  }

  /// Learns the clocks of objects before they are changed.
  public LatestClocks latestClocks() {
    return new LatestClocks(client);
  }

  /// Makes exclusive changes of objects.
  public ExclusiveWrites exclusiveWrites() {
    return new ExclusiveWrites(this, missed, lateWrites::after);
  }

  /// Counts only copies of objects: replicas of accounts and containers find their gaps by
  /// themselves.
  private CopyCount copies(Placement placement, BackendRequest request) {
    if (request.path().object() == null) {
      return new CopyCount(0, witness -> {});
    }
    int policy = policy(request);
    return new CopyCount(
        placement.replicas(), witness -> missed.missed(witness, policy, placement.hash()));
  }

  /// Reads an account or a container (GET, HEAD) from the first server that has it.
  ///
  /// @param newest whether to ask all servers and use the newest answer (`X-Newest`)
  public BackendAnswer read(BackendRequest request, boolean newest) throws InterruptedException {
    return read(place(request.path()), request, newest, listings);
  }

  /// Reads objects by a majority.
  public AgreedReads agreedReads() {
    return agreedReads;
  }

  /// Reads something with this placement from any device.
  ///
  /// To read the newest state, a GET first asks all devices for the head, and then only the device
  /// with the newest one for the body.
  ///
  /// @param hedging when to ask a second device, null for never
  public BackendAnswer read(
      Placement placement, BackendRequest request, boolean newest, @Nullable Hedging hedging)
      throws InterruptedException {
    if (!newest) {
      return race(placement, nodesForRead(placement), request, 1, hedging);
    }
    if (request.method().equals("GET") && !placement.hasOneDevice()) {
      BackendAnswer head = newestHead(placement, request);
      if (!head.isSuccess()) {
        return head;
      }
      Optional<BackendAnswer> body = readFrom(head, placement, request);
      if (body.isPresent()) {
        return body.get();
      }
    }
    return newest(placement, request);
  }

  /// The head of the newest copy. For an object, it has the newest metadata of all copies.
  ///
  /// @param request a GET or HEAD; its range and conditions are left out
  public BackendAnswer newestHead(Placement placement, BackendRequest request)
      throws InterruptedException {
    return newest(placement, request.asHead());
  }

  private BackendAnswer newest(Placement placement, BackendRequest request)
      throws InterruptedException {
    return race(placement, nodesForRead(placement), request, EVERYBODY, null);
  }

  /// The body from the device with the newest copy; empty if the device fails or now has something
  /// older.
  ///
  /// @param head from [#newestHead]; the answer has its metadata if that is newer
  /// @param request the GET
  public Optional<BackendAnswer> readFrom(
      BackendAnswer head, Placement placement, BackendRequest request) throws InterruptedException {
    if (head.node().isEmpty()) {
      return Optional.empty();
    }
    NodeIterator only = NodeIterator.of(List.of(head.node().get()), client.limiter());
    BackendAnswer answer = race(placement, only, request, 1, null);
    boolean good =
        answer.node().isPresent()
            && !vote(head.node().get(), request, head)
                .isNewerThan(vote(head.node().get(), request, answer));
    if (!good) {
      answer.discard();
      return Optional.empty();
    }
    Headers joined = head.head().update(answer.head());
    if (isOfParts(answer)) {
      joined = joined.copy().set("Content-Type", answer.headers().getOr("Content-Type", ""));
    }
    return Optional.of(new BackendAnswer(answer.status(), joined, answer.body(), answer.node()));
  }

  /// Whether the content type belongs to the body, with the boundary of its parts, and not to the
  /// object.
  private static boolean isOfParts(BackendAnswer answer) {
    return answer.status() == 206 && !answer.headers().contains("Content-Range");
  }

  private static Vote vote(BackendNode node, BackendRequest request, BackendAnswer answer) {
    return Votes.of(
        node.voter(), answer.status(), request.path(), answer.status(), answer.headers());
  }

  /// Null while data moves to its place in a new ring: handoffs may then have old copies for good
  /// reason.
  private @Nullable Timestamp heldBefore(Placement placement, BackendRequest request) {
    boolean rightlyElsewhere = !placement.previous().isEmpty() || request.path().object() == null;
    return rightlyElsewhere ? null : heldBefore.get();
  }

  private BackendAnswer race(
      Placement placement,
      NodeIterator nodes,
      BackendRequest request,
      int width,
      @Nullable Hedging hedging)
      throws InterruptedException {
    ReadRules rules =
        new ReadRules(
            placement.replicas(),
            width,
            width > 1,
            acknowledged(placement),
            heldBefore(placement, request));
    ReadRace.Pace pace =
        new ReadRace.Pace(order, config.postQuorumTimeout(), config.patience(), hedging);
    return new ReadRace(client, nodes, new ReadDecision(rules), request, pace).run();
  }
}
