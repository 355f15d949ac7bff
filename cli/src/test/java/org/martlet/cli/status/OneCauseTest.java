package org.martlet.cli.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.martlet.common.mirror.MirrorOverview;
import org.martlet.control.cluster.HealthConfig;
import org.martlet.control.recon.NodeReport;
import org.martlet.control.settings.MachineSettings;
import org.martlet.control.status.Clues;
import org.martlet.control.status.ClusterStatus;
import org.martlet.control.status.ClusterStatus.Device;
import org.martlet.control.status.ClusterStatus.Lag;
import org.martlet.control.status.ClusterStatus.Level;
import org.martlet.control.status.ClusterStatus.ListingDevice;
import org.martlet.control.status.ClusterStatus.Node;
import org.martlet.control.status.ClusterStatus.Pass;
import org.martlet.control.status.ClusterStatus.RingState;
import org.martlet.control.status.ClusterStatus.Warning;
import org.martlet.control.status.Damage;
import org.martlet.control.status.Remedies;
import org.martlet.control.status.Samples;
import org.martlet.control.status.Warnings;
import org.martlet.ringbuilder.cli.Paint;
import org.martlet.storageservice.keystore.KeyWatch;

/// Each cause shows in many figures, and is one problem.
class OneCauseTest {
  private static final List<String> HOSTS = List.of("m1", "m2", "m3");
  private static final String REFUSED = "no answer: cannot connect to m3:6200: Connection refused";

  private final Map<String, Node> nodes = new TreeMap<>();
  private final Map<String, Node> proxies = new TreeMap<>();
  private final Map<String, Device> devices = new TreeMap<>();
  private final Map<String, String> listings = new TreeMap<>();
  private final Map<String, Clues.Barrier> barriers = new HashMap<>();
  private final Map<String, Clues.Directory> directories = new HashMap<>();
  private final Map<String, KeyWatch.Report> keys = new HashMap<>();
  private final Set<String> withoutVote = new HashSet<>();
  private final List<Pass> passes = new ArrayList<>();
  private final List<Lag> lagging = new ArrayList<>();
  private final List<String> pending = new ArrayList<>();
  private final List<ClusterStatus.Service> services = new ArrayList<>();
  private ClusterStatus.Outbox outbox = new ClusterStatus.Outbox(0, 0, 0);
  private long fullPartitions;
  private List<Long> online = List.of(0L, 0L, 0L, 8L);
  private Remedies remedies = Remedies.BY_RECORD;
  private boolean settled = true;
  private String consistency = "available";

  OneCauseTest() {
    HOSTS.forEach(this::add);
  }

  private void add(String host) {
    machine(host, null, 0.0);
    disk(host, "online", "online", 0.5);
  }

  private void machine(String host, @Nullable String fault, @Nullable Double clock) {
    List<String> storage = List.of("object 6200", "container 6201", "account 6202");
    nodes.put(host, new Node(host + ":6200", storage, fault == null, fault, "1", 60L, null, clock));
    proxy(host, fault, clock);
  }

  private void proxy(String host, @Nullable String fault, @Nullable Double clock) {
    proxies.put(
        host,
        new Node(
            host + ":8080", List.of("proxy 8080"), fault == null, fault, "1", 60L, null, clock));
  }

  private void disk(String host, String state, String ofListings, double fill) {
    devices.put(
        host,
        Samples.device(
            host + ":6200", "d1", state, new ClusterStatus.DiskSize(100, 50, 50, fill, "fs")));
    listings.put(host, ofListings);
  }

  private void refusesSignature(String host) {
    proxy(host, "it refuses the request", null);
    barriers.put(host + ":6200", Clues.Barrier.SIGNATURE);
    barriers.put(host + ":8080", Clues.Barrier.SIGNATURE);
  }

  /// What replication and the other services report while they cannot work with a machine.
  private void othersMiss(String odd) {
    for (String host : HOSTS) {
      for (String peer : HOSTS) {
        if (host.equals(odd) != peer.equals(odd)) {
          for (String address : List.of(peer + ":6200", peer + ":6201")) {
            passes.add(
                Samples.pass(
                    host + ":6200",
                    "object",
                    List.of(),
                    List.of(
                        new ClusterStatus.PeerDown(address + "/d1", address, Samples.NOW, "no")),
                    List.of(new ClusterStatus.PeerFault(address + "/d1", "no"))));
          }
        }
      }
      services.add(new ClusterStatus.Service(host + ":6200", "expirer", 0, 0, 3, true, null, "no"));
    }
    outbox = new ClusterStatus.Outbox(0, 5, 900);
  }

  private ClusterStatus judged() {
    List<ListingDevice> ofListings = new ArrayList<>();
    listings.forEach(
        (host, state) -> {
          ofListings.add(new ListingDevice(host + ":6201", "d1", "container", state, null, 0));
          ofListings.add(new ListingDevice(host + ":6202", "d1", "account", state, null, 0));
        });
    ClusterStatus well = Samples.well();
    ClusterStatus figures =
        new ClusterStatus(
            1,
            Samples.NOW,
            true,
            List.of(),
            List.copyOf(nodes.values()),
            proxies.values().stream().map(node -> new ClusterStatus.Proxy(node, "", null)).toList(),
            List.copyOf(devices.values()),
            ofListings,
            Stream.of("account", "container", "object")
                .map(ring -> new RingState(ring, 4, 4, settled, lagging, false))
                .toList(),
            passes,
            List.of(),
            services,
            outbox,
            well.capacity(),
            new ClusterStatus.Copies(
                "",
                "",
                true,
                List.of(
                    new ClusterStatus.PolicyCopies(
                        0, "gold", online, null, online, fullPartitions))),
            well.remaining(),
            new ClusterStatus.Reads(
                true,
                List.of(),
                null,
                List.of(new ClusterStatus.PolicyConsistency(0, "gold", consistency))),
            List.of(),
            List.of(),
            MirrorOverview.NONE);
    Clues clues =
        new Clues(
            List.of(),
            barriers,
            directories,
            withoutVote,
            keys,
            List.of(),
            pending,
            remedies,
            Optional.empty(),
            Map.of(),
            Map.of(),
            Damage.NONE,
            MachineSettings.NONE,
            Map.of());
    return new Warnings(figures, clues, HealthConfig.DEFAULT, Instant.parse(Samples.NOW)).added();
  }

  private Warning theOne(Level level, String about, String problem) {
    List<Warning> all = judged().warnings();
    assertThat(all)
        .extracting(Warning::level, Warning::about)
        .as("%s", all)
        .containsExactly(tuple(level, about));
    assertThat(all.getFirst().problem()).contains(problem);
    return all.getFirst();
  }

  @Test
  void aDeadDisk() {
    disk("m2", "offline", "offline", 0.5);
    othersMiss("m2");
    passes.removeIf(pass -> pass.node().equals("m2:6200"));
    passes.add(
        Samples.pass("m2:6200", "object", List.of("this device: EIO"), List.of(), List.of()));
    Warning warning = theOne(Level.CRITICAL, "m2:6200 d1", "offline");
    assertThat(warning.localCommand()).isEqualTo("martlet disk replace d1");
    assertThat(warning.command()).as("it is wrong on other machines").isNull();
    online = List.of(8L, 0L);
    assertThat(theOne(Level.CRITICAL, "m2:6200 d1", "offline").advice()).contains("keep it");
  }

  @Test
  void aDeadDiskThatOnlyItsListingsHaveNoticed() {
    disk("m2", "online", "offline", 0.5);
    theOne(Level.CRITICAL, "m2:6200 d1", "its listings are offline");
  }

  @Test
  void anEmptyDiskInAClusterThatWasMadeByHand() {
    remedies = Remedies.BY_HAND;
    disk("m2", "refused", "refused", 0.0);
    directories.put("m2:6200 d1", new Clues.Directory("/srv/d1", true));
    assertThat(theOne(Level.CRITICAL, "m2:6200 d1", "/srv/d1 holds no data").localCommand())
        .isEqualTo("martlet disk replace d1");
  }

  @Test
  void aDiskThatIsNotMounted() {
    disk("m2", "not_mounted", "refused", 0.0);
    directories.put("m2:6200 d1", new Clues.Directory("/srv/d1", false));
    assertThat(theOne(Level.CRITICAL, "m2:6200 d1", "offline").problem())
        .isEqualTo("it is offline, because it is not mounted on /srv/d1");
  }

  @Test
  void aFastDriveThatIsMissingOrFullIsNotTakenForTheDisk() {
    disk("m2", "refused", "refused", 0.1);
    directories.put("m2:6200 d1", withFastDrive(true, 1));
    assertThat(theOne(Level.CRITICAL, "m2:6200 d1", "SSD").localCommand())
        .isEqualTo("martlet disk fast --lost");
    disk("m2", "low_space", "online", 0.1);
    directories.put("m2:6200 d1", withFastDrive(false, 0.995));
    theOne(Level.CRITICAL, "m2:6200 d1", "listings is 99.5 % full, so it accepts no more");
    disk("m2", "online", "online", 0.1);
    directories.put("m2:6200 d1", withFastDrive(false, 0.97));
    theOne(Level.WARNING, "m2:6200 d1", "listings is 97.0 % full");
  }

  private static Clues.Directory withFastDrive(boolean isMissing, double fill) {
    return new Clues.Directory(
        "/srv/d1", false, Optional.of(new NodeReport.FastDrive(isMissing, fill)));
  }

  @Test
  void aFullDiskAndAFullCluster() {
    disk("m2", "full", "unavailable", 1.0);
    assertThat(theOne(Level.CRITICAL, "m2:6200 d1", "it is full").advice())
        .contains("martlet disk add", "martlet cluster apply");
    disk("m1", "online", "online", 0.97);
    disk("m3", "low_space", "online", 0.99);
    theOne(Level.CRITICAL, "m2:6200 d1", "2 more disks");
  }

  @Test
  void aFullDiskIsCriticalOnceUploadsFail() {
    disk("m2", "low_space", "online", 0.99);
    theOne(Level.WARNING, "m2:6200 d1", "accepts no more objects");

    fullPartitions = 4;
    theOne(Level.CRITICAL, "m2:6200 d1", "50.0 % of the uploads fail for lack of space");
    fullPartitions = 8;
    theOne(Level.CRITICAL, "m2:6200 d1", "all uploads fail for lack of space");
  }

  @Test
  void aDeadMachine() {
    machine("m3", REFUSED, null);
    disk("m3", "unknown", "unknown", 0);
    othersMiss("m3");
    assertThat(
            theOne(Level.CRITICAL, "m3:6200", "account 6202, proxy 8080): Connection refused")
                .advice())
        .contains("the other machines serve", "martlet cluster remove m3 --dead");
    online = List.of(0L, 8L, 0L, 0L);
    assertThat(theOne(Level.CRITICAL, "m3:6200", "does not answer").advice())
        .doesNotContain("serve");
  }

  @Test
  void mostMachinesAreSilent() {
    machine("m2", REFUSED, null);
    machine("m3", REFUSED, null);
    assertThat(theOne(Level.CRITICAL, "m2:6200, m3:6200", "do not answer").advice())
        .doesNotContain("serve");
  }

  @Test
  void aBrokenNetworkForReplication() {
    othersMiss("m3");
    theOne(Level.WARNING, "m3:6200", "not to repair");
  }

  @Test
  void aWrongSecretSeenFromAnotherMachine() {
    refusesSignature("m3");
    othersMiss("m3");
    theOne(Level.CRITICAL, "m3:6200", "another secret");
  }

  @Test
  void aWrongSecretSeenFromTheMachineThatHasIt() {
    refusesSignature("m1");
    refusesSignature("m2");
    othersMiss("m3");
    theOne(Level.CRITICAL, "m3:6200", "another secret");
    passes.clear();
    services.clear();
    outbox = new ClusterStatus.Outbox(0, 0, 0);
    refusesSignature("m3");
    theOne(Level.CRITICAL, "this machine", "refuse its secret");
  }

  @Test
  void aMachineOfAnotherGeneration() {
    proxy("m3", "it speaks an earlier protocol generation", null);
    barriers.put("m3:6200", Clues.Barrier.GENERATION);
    barriers.put("m3:8080", Clues.Barrier.GENERATION);
    othersMiss("m3");
    theOne(Level.CRITICAL, "m3:6200", "another protocol generation");
  }

  @Test
  void aBadCertificate() {
    machine("m3", "it has expired", null);
    barriers.put("m3:6200", Clues.Barrier.CERTIFICATE);
    barriers.put("m3:8080", Clues.Barrier.CERTIFICATE);
    othersMiss("m3");
    theOne(Level.CRITICAL, "m3:6200", "its certificate is not accepted: it has expired");
  }

  @Test
  void aClockThatIsSoWrongThatSignaturesFail() {
    machine("m3", null, 600.0);
    refusesSignature("m3");
    othersMiss("m3");
    theOne(Level.CRITICAL, "m3:6200", "its clock is 10 min");
  }

  @Test
  void aClockThatIsSoFarAheadThatDisksSeemToHaveBeenAway() {
    machine("m3", null, 40 * 86_400.0);
    refusesSignature("m3");
    othersMiss("m3");
    List<String> waiting = List.of("this device: 409: run martlet rejoin-device");
    passes.add(Samples.pass("m3:6200", "object", waiting, List.of(), List.of()));
    theOne(Level.CRITICAL, "m3:6200", "its clock is 40");
  }

  @Test
  void theClockOfThisMachine() {
    HOSTS.forEach(host -> machine(host, null, 60.0));
    theOne(Level.WARNING, "this machine", "behind the other machines'");
  }

  @Test
  void ringsThatWereNotPushed() {
    lagging.addAll(List.of(new Lag("m2:6200", 3, false), new Lag("m3:6200", 3, false)));
    theOne(Level.WARNING, "m2:6200, m3:6200", "rings account, container, object");
  }

  @Test
  void disksWithoutAVoteAreNamedAndNoFault() {
    withoutVote.addAll(List.of("m1:6200 d1", "m1:6201 d1", "m2:6202 d1"));
    theOne(Level.NOTE, "m1:6200 d1, m2:6200 d1", "no vote yet");
  }

  /// Scripts stop the next machine as soon as the exit code is 0.
  @Test
  void aDiskWithoutAVoteIsAFaultIfRequestsWouldFailWithoutAnotherMachine() {
    consistency = "strong";
    withoutVote.add("m1:6201 d1");
    assertThat(theOne(Level.WARNING, "m1:6200 d1", "no vote yet").advice())
        .contains("stop no machine");
  }

  @Test
  void onTheOnlyMachineADiskWithoutAVoteIsNoFault() {
    consistency = "strong";
    List.of(nodes, proxies, devices, listings)
        .forEach(some -> some.keySet().retainAll(Set.of("m1")));
    withoutVote.add("m1:6201 d1");
    theOne(Level.NOTE, "m1:6200 d1", "no vote yet");
  }

  @Test
  void whatWaitsToBeAppliedIsNamedAndNoFault() {
    pending.add("add machine m4");
    assertThat(theOne(Level.NOTE, "cluster", "add machine m4").command())
        .isEqualTo("martlet cluster apply");
  }

  @Test
  void aChangeThatRunsIsNotSaidToWait() {
    pending.add("drain and remove machine m3");
    settled = false;
    theOne(Level.NOTE, "cluster", "data is moving; not done yet: drain and remove machine m3");
  }

  @Test
  void aLargeClusterTakesAboutTwentyLinesAndShowsTheMachineWithTheProblem() {
    IntStream.range(10, 60).forEach(number -> add("n" + number));
    assertThat(new StatusSheet(judged(), null, new Paint(false)).text().lines())
        .hasSizeLessThan(21);
    disk("n55", "offline", "online", 0.5);
    assertThat(new StatusSheet(judged(), null, new Paint(false)).text())
        .containsPattern("n55 +up +0 of 1 online");
  }
}
