package org.martlet.launcher.store.remedies;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.martlet.common.config.ConfigRole;
import org.martlet.keymanager.KeyFile;
import org.martlet.launcher.store.steps.OpenSite;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Machine;
import org.martlet.launcher.store.world.Site;
import org.martlet.launcher.store.world.World;

/// Sites that have stored every form, with images of their disks. Storing takes longer than a cell
/// does, so each cell begins with these images, at the time at which they were taken.
final class StoredState implements AutoCloseable {
  /// The object whose writes follow those of the forms.
  static final String FILLER = "/later/filler";

  final World world;
  final OpenSite sites;

  final FormWriter writer;

  /// The log entries and blobs that the last write of each form has added to the disks.
  final Map<Piece, Form> pieces = new LinkedHashMap<>();

  private final Topology topology;
  private final Set<Piece> known = new HashSet<>();
  private final Map<Site, Map<String, List<String>>> listings = new HashMap<>();
  private List<DiskImage> crashInFormsVolume;
  private List<DiskImage> crashInLaterVolume;
  private List<DiskImage> orderlyStop;
  private Instant stopped;

  /// @param world is closed with this state
  StoredState(World world, Topology topology) throws IOException {
    this.world = world;
    this.topology = topology;
    world.keepHomesOnDisks();
    this.sites = new OpenSite(world, topology.shape);

    this.writer = new FormWriter(sites);
    storeEarlierStates();
    storeForms();
    takeImages();
  }

  boolean fits(Topology other) {
    return topology.shape.equals(other.shape);
  }

  Mirrors mirrors() {
    return new Mirrors(world, sites.site, sites.other());
  }

  List<Site> all() {
    return topology.hasSecondSite() ? List.of(sites.site, sites.other()) : List.of(sites.site);
  }

  /// The restart makes the index durable, and begins a new volume.
  private void storeEarlierStates() throws IOException {
    all().forEach(this::createBuckets);
    if (topology.hasSecondSite()) {
      mirrors().begin();
    }
    Form.in(topology).forEach(writer::storeEarlierState);
    settle();
    for (Site site : all()) {
      Machine machine = site.first();
      // This is the first step of a rotation: the key's highest version then wraps nothing.
      KeyFile.rotate(machine.home.keyFile(), KeyFile.DEFAULT_KEY);
      machine.home.edit(
          ConfigRole.OBJECT_SERVER, toml -> toml.set("store", "audit_interval", "1 d"));
    }
    stop();
    sites.start();
    sites.runServices();
    newPieces();
  }

  private void createBuckets(Site site) {
    List<Call> calls = new ArrayList<>();
    calls.add(Call.s3("PUT", Form.FILES));
    calls.add(Call.s3("PUT", Form.HISTORY));
    calls.add(Call.s3("PUT", Form.VAULT).with("x-amz-bucket-object-lock-enabled", true));
    // Replication needs versioning.
    for (String bucket : topology.hasSecondSite() ? Form.BUCKETS : List.of(Form.HISTORY)) {
      calls.add(
          Call.s3("PUT", bucket + "?versioning")
              .document(
                  "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>"));
    }
    calls.forEach(call -> must(site, call));
  }

  private void storeForms() throws IOException {
    for (Form form : Form.in(topology)) {
      writer.store(form);
      settle();
      for (Piece piece : newPieces()) {
        if (!(piece instanceof Piece.LogEntry entry) || entry.path().contains("AUTH_main")) {
          pieces.put(piece, form);
        }
      }
    }
    // Later entries say that these were synced, so they cannot be taken for a torn end of the log.
    for (Site site : all()) {
      must(site, Call.s3("PUT", "/later"));
      overwriteFiller(site, 10);
      Map<String, List<String>> rows = new HashMap<>();
      Form.BUCKETS.forEach(bucket -> rows.put(bucket, rows(must(site, list(bucket)))));
      listings.put(site, rows);
    }
  }

  private void settle() throws IOException {
    if (topology.hasSecondSite()) {
      mirrors().awaitSync();
      assertThat(mirrors().states()).as(world.log::last).containsOnly("in_sync");
    }
    world.awaitIdle();
    world.awaitQuiet();
  }

  private List<Piece> newPieces() throws IOException {
    List<Piece> found = new ArrayList<>();
    for (Path disk : disks()) {
      Piece.on(disk).stream().filter(known::add).forEach(found::add);
    }
    return found;
  }

  private void overwriteFiller(Site site, int size) {
    for (int round = 0; round < 4; round++) {
      must(site, Call.s3("PUT", FILLER).body(new byte[size]));
    }
  }

  private void takeImages() throws IOException {
    crashInFormsVolume = copyDisks();
    all().forEach(site -> overwriteFiller(site, 60_000));
    crashInLaterVolume = copyDisks();
    stop();
    orderlyStop = copyDisks();
    stopped = world.time.instant();
  }

  private List<DiskImage> copyDisks() throws IOException {
    world.awaitQuiet();
    List<DiskImage> taken = new ArrayList<>();
    for (Path disk : disks()) {
      taken.add(DiskImage.take(world, disk));
    }
    return taken;
  }

  private List<Path> disks() {
    return all().stream().flatMap(site -> site.first().disks.stream()).toList();
  }

  void stop() {
    all().forEach(site -> site.first().stop());
  }

  /// Stops the machines, and sets their disks and the time back.
  List<DiskImage> restore(Cell cell) throws IOException {
    stop();
    world.leap(Duration.between(world.time.instant(), stopped.plusSeconds(1)));
    List<DiskImage> crash =
        cell.kind() == FileKind.VOLUME ? crashInLaterVolume : crashInFormsVolume;
    List<DiskImage> images = cell.stop() == Cell.Stop.CRASH ? crash : orderlyStop;
    for (DiskImage image : images) {
      image.restore();
    }
    return images;
  }

  static Call list(String bucket) {
    return Call.s3("GET", bucket + "?versions");
  }

  static List<String> rows(Answer listing) {
    return Answer.elements(listing.text(), "Key|VersionId|IsLatest|Size");
  }

  List<String> rowsAt(Site site, String bucket) {
    return listings.get(site).get(bucket);
  }

  private Answer must(Site site, Call call) {
    Answer answer = site.client().send(site.first(), call);
    assertThat(answer.isSuccess()).as("%s: %s%n%s", call, answer, world.log.last()).isTrue();
    return answer;
  }

  @Override
  public void close() throws IOException {
    world.close();
  }
}
