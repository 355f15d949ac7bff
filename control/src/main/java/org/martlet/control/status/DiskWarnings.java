package org.martlet.control.status;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.martlet.common.recon.DevicesReport;
import org.martlet.control.cluster.HealthConfig;
import org.martlet.control.operator.Words;
import org.martlet.control.recon.NodeReport;
import org.martlet.control.status.ClusterStatus.Device;
import org.martlet.control.status.ClusterStatus.Level;
import org.martlet.control.status.ClusterStatus.ListingDevice;

/// The problems of disks. A disk is a device in up to three kinds of rings, and all of them notice
/// when it fails. Each disk gets one warning, for its gravest symptom.
record DiskWarnings(ClusterStatus status, Clues clues, HealthConfig health, Findings found) {
  private static final double FILL_NOTE = 0.90;

  /// With more file systems short of space, the cause is that the cluster is too small.
  private static final int FEW = 2;

  /// The devices on one disk.
  ///
  /// @param objects null if it is in no object ring
  private record Disk(
      String node, String name, @Nullable Device objects, List<ListingDevice> listings) {
    String about() {
      return node + " " + name;
    }

    String state() {
      return objects == null ? "unknown" : objects.state();
    }

    Optional<ListingDevice> brokenListings() {
      return listings.stream()
          .filter(
              device ->
                  !Set.of("online", "opening", "unknown", DevicesReport.Device.REBUILDING)
                      .contains(device.state()))
          .findFirst();
    }

    ClusterStatus.@Nullable DiskSize size() {
      return objects == null ? null : objects.disk();
    }

    double fill() {
      ClusterStatus.DiskSize size = size();
      return size == null ? 0 : size.fill();
    }

    /// The same for devices that share their space.
    String fileSystem() {
      return objects == null ? about() : SharedFileSystems.fileSystem(objects);
    }
  }

  private record Symptom(Problem kind, Disk disk, Level level, String problem, Remedy remedy) {}

  void find() {
    List<Symptom> shortages = new ArrayList<>();
    for (Disk disk : disks()) {
      Optional<Symptom> failure = failure(disk);
      boolean isOut = failure.isPresent() || isOutOfSpace(disk);
      Optional<Symptom> worst =
          isOut ? failure : wear(disk).or(() -> listings(disk)).or(() -> damage(disk));
      worst.ifPresent(symptom -> add(disk.about(), symptom));
      if (failure.isEmpty()) {
        shortage(disk).ifPresent(shortages::add);
      }
      if (isOut) {
        found.hinder();
      }
      if (isOut || worst.filter(symptom -> symptom.level() != Level.NOTE).isPresent()) {
        found.ail(disk.node(), disk.name());
        disk.listings().forEach(device -> found.ail(device.node(), device.device()));
      }
    }
    shortages(shortages);
    lostListings();
    withoutVote();
    sharedFileSystems();
  }

  private void lostListings() {
    List<Disk> lost =
        disks().stream()
            .filter(
                disk ->
                    disk.listings().stream()
                        .anyMatch(device -> device.state().equals(DevicesReport.Device.REBUILDING)))
            .toList();
    if (!lost.isEmpty()) {
      found.hinder();
      lost.forEach(
          disk -> disk.listings().forEach(device -> found.ail(device.node(), device.device())));
      found.add(
          Problem.LISTINGS_REBUILDING,
          Level.CRITICAL,
          Findings.some(lost.stream().map(Disk::about).toList()),
          "listings were lost, and are being rebuilt from the objects; until then, requests can get 503",
          Remedy.of(
              "bring back the machines and disks that are away, or replace those that are dead, and wait; the servers' logs show the progress. A full disk needs room first: remove its listings.corrupt-…"));
    }
    if (clues.damage().hasClosedBuckets()) {
      found.add(
          Problem.BUCKETS_CLOSED,
          Level.CRITICAL,
          "buckets",
          "some have lost their settings, so clients get 503 for them",
          Remedy.anywhere(
              "bring back the disks and SSDs that are away. If none has the settings, open each bucket with martlet fsck BUCKET --reopen. This names them",
              "martlet fsck"));
    }
  }

  /// Only a note: a cluster for trying has one disk on purpose.
  private void sharedFileSystems() {
    for (List<Device> sharing : clues.together()) {
      Device last = sharing.getLast();
      found.add(
          Problem.SHARED_FILE_SYSTEM,
          Level.NOTE,
          last.node() + " " + Findings.some(sharing.stream().map(Device::device).toList()),
          "these directories are on one file system, and fail together, with several replicas or fragments of the same objects",
          clues.remedies().separate(last.device()));
    }
  }

  private void add(String about, Symptom symptom) {
    found.add(symptom.kind(), symptom.level(), about, symptom.problem(), symptom.remedy());
  }

  /// Listings belong to the disk of that name in their own process, or else on their machine.
  private List<Disk> disks() {
    List<Disk> disks = new ArrayList<>();
    status
        .devices()
        .forEach(
            device ->
                disks.add(new Disk(device.node(), device.device(), device, new ArrayList<>())));
    Map<String, Disk> byPlace = new HashMap<>();
    for (Disk disk : disks) {
      byPlace.putIfAbsent(found.process(disk.node()) + " " + disk.name(), disk);
      byPlace.putIfAbsent(Findings.host(disk.node()) + " " + disk.name(), disk);
    }
    for (ListingDevice device : status.listingDevices()) {
      String onMachine = Findings.host(device.node()) + " " + device.device();
      Disk disk =
          byPlace.getOrDefault(
              found.process(device.node()) + " " + device.device(), byPlace.get(onMachine));
      if (disk == null) {
        disk = new Disk(device.node(), device.device(), null, new ArrayList<>());
        disks.add(disk);
        byPlace.put(onMachine, disk);
      }
      disk.listings().add(device);
    }
    return disks;
  }

  private static boolean isOutOfSpace(Disk disk) {
    return disk.state().equals("full") || disk.state().equals("low_space");
  }

  /// Why a disk does not serve. One whose state is unknown belongs to a server that has a warning.
  private Optional<Symptom> failure(Disk disk) {
    if (isOutOfSpace(disk)) {
      return Optional.empty();
    }
    Device objects = disk.objects();
    if (objects != null && !Set.of("online", "unknown").contains(objects.state())) {
      return Optional.of(failure(disk, "it is ", objects.state(), objects.reason()));
    }
    Optional<ListingDevice> listings = disk.brokenListings();
    if (listings.isPresent()) {
      return listings.map(
          device -> failure(disk, "its listings are ", device.state(), device.reason()));
    }
    return Optional.ofNullable(objects)
        .map(Device::reason)
        .map(
            reason ->
                critical(
                    Problem.DISK_IN_DOUBT,
                    disk,
                    "it is online, but its disk reports: " + reason,
                    retire(disk)
                        .after(
                            "look at the kernel's log and at its mount. If the disk is broken, ")));
  }

  private Symptom failure(Disk disk, String subject, String state, @Nullable String reason) {
    String why = reason == null ? "" : ": " + reason;
    String reopen = clues.remedies().reopen(named(disk));
    Remedy mount =
        clues
            .remedies()
            .initialize(named(disk))
            .after("if the disk is not mounted, mount it. If it is a new disk, ");
    if (directory(disk).isEmpty()) {
      return critical(
          Problem.DISK_EMPTY,
          disk,
          "it is offline: " + directory(disk).path() + " holds no data of Martlet",
          mount);
    }
    if (directory(disk).fast().filter(NodeReport.FastDrive::missing).isPresent()) {
      return critical(
          Problem.DISK_REFUSED,
          disk,
          "it is offline, because the SSD with its index or listings is missing",
          Remedy.locally(
              "mount the SSD. If it is lost, run this on " + named(disk).host(),
              "martlet disk fast --lost"));
    }
    return switch (state) {
      // The server's reason has remedies of its own, so it is shown only if the place is unknown.
      case "not_mounted" ->
          critical(
              Problem.DISK_NOT_MOUNTED,
              disk,
              "it is offline, because it is not mounted"
                  + (directory(disk).equals(Clues.Directory.UNKNOWN)
                      ? why
                      : " on " + directory(disk).path()),
              mount);
      case "missing" ->
          critical(
              Problem.DISK_MISSING,
              disk,
              "the rings name it, but its server does not have it",
              clues
                  .remedies()
                  .initialize(named(disk))
                  .after(
                      "if the disk is sound, mount it and " + reopen + ". If it is a new one, "));
      case "hung", "no_answer" ->
          critical(
              Problem.DISK_HUNG,
              disk,
              "the disk does not answer" + why,
              replace(disk)
                  .after(
                      "look at the kernel's log, check the cables, and "
                          + reopen
                          + ". If the disk is broken, "));
      case "opening" ->
          new Symptom(
              Problem.DISK_OPENING,
              disk,
              Level.WARNING,
              "it does not serve yet; its server is " + (reason == null ? "opening it" : reason),
              Remedy.of("wait; stop no machine until this message is gone"));
      case "refused" ->
          critical(
              Problem.DISK_REFUSED,
              disk,
              "it is offline, because its server refuses it" + why,
              replace(disk)
                  .after("correct that, and " + reopen + ". To give the disk up instead, "));
      default ->
          critical(
              Problem.DISK_OFFLINE,
              disk,
              subject + (state.isEmpty() ? "in an unknown state" : state) + why,
              replace(disk)
                  .after(
                      "if the disk is sound, mount it again and "
                          + reopen
                          + ". If it is broken, "));
    };
  }

  private Remedies.Disk named(Disk disk) {
    return new Remedies.Disk(Findings.host(disk.node()), disk.name(), directory(disk).path());
  }

  private static Symptom critical(Problem kind, Disk disk, String problem, Remedy remedy) {
    return new Symptom(kind, disk, Level.CRITICAL, problem, remedy);
  }

  private Clues.Directory directory(Disk disk) {
    return clues.directories().getOrDefault(disk.about(), Clues.Directory.UNKNOWN);
  }

  private Remedy retire(Disk disk) {
    return clues.remedies().retire(named(disk));
  }

  private Remedy replace(Disk disk) {
    Remedy remedy = clues.remedies().replace(named(disk));
    boolean mayBeTheLast =
        status.copies().policies().stream().anyMatch(policy -> policy.online().getFirst() > 0);
    if (mayBeTheLast) {
      return remedy.after("keep it, because some objects have no replica online; ");
    }
    return status.erasure().stream().anyMatch(Erasure::lacksFragments)
        ? remedy.after("keep it, because some bodies have too few fragments online; ")
        : remedy;
  }

  private Optional<Symptom> shortage(Disk disk) {
    double fast = directory(disk).fast().map(NodeReport.FastDrive::fill).orElse(0.0);
    return fast > disk.fill() ? fastShortage(disk, fast) : ownShortage(disk);
  }

  private Optional<Symptom> fastShortage(Disk disk, double fill) {
    boolean isOut = isOutOfSpace(disk);
    if (!isOut && fill <= health.fillWarningPercent() / 100) {
      return ownShortage(disk);
    }
    return Optional.of(
        new Symptom(
            isOut ? Problem.DISK_NEARLY_FULL : Problem.DISK_FILLS_UP,
            disk,
            isOut ? Level.CRITICAL : Level.WARNING,
            "the SSD with its index or listings is %s full%s"
                .formatted(Words.percent(fill), isOut ? ", so it accepts no more objects" : ""),
            Remedy.locally(
                "free space there, or mount a larger SSD, run this on %s, and restart"
                    .formatted(named(disk).host()),
                "martlet disk fast DIR")));
  }

  private Optional<Symptom> ownShortage(Disk disk) {
    Remedy remedy = clues.remedies().moreSpace();
    String reason = disk.objects() == null ? null : disk.objects().reason();
    String why = reason == null || reason.isEmpty() ? "" : " (" + reason + ")";
    if (disk.state().equals("full")) {
      return Optional.of(
          critical(
              Problem.DISK_FULL,
              disk,
              "it is full" + why + " and accepts at most deletes" + failingUploads(),
              remedy));
    }
    if (disk.state().equals("low_space")) {
      boolean isCritical = disk.brokenListings().isPresent() || !failingUploads().isEmpty();
      Level level = isCritical ? Level.CRITICAL : Level.WARNING;
      return Optional.of(
          new Symptom(
              Problem.DISK_NEARLY_FULL,
              disk,
              level,
              "it is nearly full" + why + " and accepts no more objects" + failingUploads(),
              remedy));
    }
    boolean isTooFull = disk.fill() > health.fillWarningPercent() / 100;
    if (!disk.state().equals("online") || !(isTooFull || disk.fill() >= FILL_NOTE)) {
      return Optional.empty();
    }
    return Optional.of(
        new Symptom(
            Problem.DISK_FILLS_UP,
            disk,
            isTooFull ? Level.WARNING : Level.NOTE,
            "it is " + Words.percent(disk.fill()) + " full",
            remedy));
  }

  /// What full disks mean for clients, as the end of a sentence; empty if other disks suffice.
  private String failingUploads() {
    double share =
        status.copies().policies().stream()
            .filter(policy -> policy.full() > 0)
            .mapToDouble(
                policy -> (double) policy.full() / policy.online().stream().mapToLong(n -> n).sum())
            .max()
            .orElse(0);
    if (share == 0) {
      return "";
    }
    return "; %s uploads fail for lack of space"
        .formatted(share == 1 ? "all" : Words.percent(share) + " of the");
  }

  /// One warning for each file system, or one for all if there are many.
  private void shortages(List<Symptom> all) {
    Comparator<Symptom> worstFirst =
        Comparator.comparing(Symptom::level).thenComparingDouble(symptom -> -symptom.disk().fill());
    List<Symptom> sorted = all.stream().sorted(worstFirst).toList();
    Collection<List<Symptom>> fileSystems =
        Findings.grouped(sorted.stream(), symptom -> symptom.disk().fileSystem()).values();
    if (fileSystems.size() > FEW) {
      Symptom worst = sorted.getFirst();
      found.add(
          worst.kind(),
          worst.level(),
          worst.disk().about(),
          "%s; %d more disks are short of space".formatted(worst.problem(), sorted.size() - 1),
          worst.remedy());
      return;
    }
    for (List<Symptom> shared : fileSystems) {
      Symptom worst = shared.getFirst();
      add(
          worst.disk().node()
              + " "
              + Findings.some(shared.stream().map(symptom -> symptom.disk().name()).toList()),
          worst);
    }
  }

  /// Signs that a disk which still serves may fail.
  private Optional<Symptom> wear(Disk disk) {
    Device device = disk.objects();
    if (device != null && device.errors() > 0) {
      return Optional.of(
          new Symptom(
              Problem.DISK_ERRORS,
              disk,
              Level.WARNING,
              "the disk has failed " + device.errors() + " operations since the server started",
              retire(disk)
                  .after(
                      "look at the kernel's log and at smartctl. If it is sound, a restart of the server clears this. If it fails more, ")));
    }
    if (device != null && !device.auditAlarms().isEmpty()) {
      return Optional.of(
          new Symptom(
              Problem.AUDIT_ALARM,
              disk,
              Level.WARNING,
              "its audit reports: " + Findings.some(device.auditAlarms()),
              Remedy.locally(
                  "rebuild its index: stop the server, run this there as its user, and start it again",
                  "martlet object-server rebuild-index " + directory(disk).path())));
    }
    return Optional.empty();
  }

  private static Optional<Symptom> listings(Disk disk) {
    for (ListingDevice device : disk.listings()) {
      if (device.state().equals("online") && device.reason() != null) {
        return Optional.of(
            new Symptom(
                Problem.LISTINGS_IMPAIRED,
                disk,
                Level.WARNING,
                "its listings are served, but " + device.reason(),
                Remedy.of("no data is lost, and clients are served; do as this warning says")));
      }
    }
    if (disk.listings().stream().anyMatch(device -> device.state().equals("opening"))) {
      return note(Problem.LISTINGS_OPENING, disk, "its listings are being opened", "wait");
    }
    long movedAside = disk.listings().stream().mapToLong(ListingDevice::movedAside).max().orElse(0);
    return movedAside == 0
        ? Optional.empty()
        : note(
            Problem.LISTINGS_MOVED_ASIDE,
            disk,
            Words.count(
                    movedAside, "corrupt listing database was", "corrupt listing databases were")
                + " moved aside, to listings.corrupt-…",
            "nothing to do: the new database is filled from other replicas or from the objects, and the first start after 30 days removes the corrupt ones");
  }

  private static Optional<Symptom> damage(Disk disk) {
    Device device = disk.objects();
    if (device != null && device.quarantined() > 0) {
      return note(
          Problem.OBJECTS_DAMAGED,
          disk,
          Words.count(device.quarantined(), "object was", "objects were")
              + " found damaged since the server started",
          "repair restores each object that has a sound replica elsewhere; if their number keeps growing, add a new disk and remove this one");
    }
    if (device != null && device.quarantineBytes() > 0) {
      return note(
          Problem.QUARANTINE,
          disk,
          "its quarantine/ holds " + Words.size(device.quarantineBytes()),
          "nothing to do: the server removes them after quarantine_age (object-server.toml), if martlet fsck has found no damage since");
    }
    return Optional.empty();
  }

  private static Optional<Symptom> note(Problem kind, Disk disk, String problem, String advice) {
    return Optional.of(new Symptom(kind, disk, Level.NOTE, problem, Remedy.of(advice)));
  }

  private void withoutVote() {
    Set<String> waiting = clues.withoutVote();
    List<String> names =
        disks().stream()
            .filter(disk -> failure(disk).isEmpty())
            .filter(
                disk ->
                    waiting.contains(disk.about())
                        || disk.listings().stream()
                            .anyMatch(
                                device -> waiting.contains(device.node() + " " + device.device())))
            .map(Disk::about)
            .toList();
    if (!names.isEmpty()) {
      found.add(
          Problem.NO_VOTE,
          wouldAStopFailRequests() ? Level.WARNING : Level.NOTE,
          Findings.some(names),
          "being filled, with no vote yet: a disk counts towards a quorum only when repair has given it all its data",
          Remedy.of("wait; stop no machine until this message is gone"));
    }
  }

  /// While a disk has no vote. Scripts take the exit code 0 for leave to stop the next machine.
  private boolean wouldAStopFailRequests() {
    return disks().stream().map(disk -> Findings.host(disk.node())).distinct().count() > 1
        && status.consistency().policies().stream()
            .anyMatch(policy -> policy.consistency().equals("strong"));
  }
}
