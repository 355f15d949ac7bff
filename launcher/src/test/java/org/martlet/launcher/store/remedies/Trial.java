package org.martlet.launcher.store.remedies;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Multimap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.martlet.common.disk.RealDisk;
import org.martlet.launcher.store.remedies.Cell.Harm;
import org.martlet.launcher.store.remedies.Expectation.Outcome;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Salvaged;
import org.martlet.launcher.store.world.Site;
import org.martlet.launcher.store.world.World;

/// Plays one cell: the damage, two days of service, and the manual's remedies in their order. It
/// goes on after a broken promise, so that one form does not hide the verdict on another.
final class Trial {
  private static final String DYNAMIC = "dynamic-large.bin";

  private final Cell cell;
  private final StoredState state;
  private final World world;
  private final Site site;
  private final Operator operator;
  private final List<DiskImage> images;
  private final List<Path> hitDisks;
  private final Damage damage;
  private final Multimap<String, String> broken = LinkedHashMultimap.create();
  private final List<String> story = new ArrayList<>();
  private final long begun = System.nanoTime();

  Trial(Cell cell, StoredState state) throws IOException {
    this.cell = cell;
    this.state = state;
    this.world = state.world;
    this.site = cell.topology() == Topology.DESTINATION ? state.sites.other() : state.sites.site;
    this.operator = new Operator(world, site, this::tell);
    this.images = state.restore(cell);
    this.hitDisks = cell.topology().hitDisks(site);
    this.damage = new Damage(cell, hitDisks, state.pieces);
  }

  void play() throws IOException {
    for (Site other : state.all()) {
      if (other != site) {
        other.first().start();
      }
    }
    operator.start();
    checkStatus("at once");
    bringDisksIntoService();
    if (operator.machine().runs()) {
      world.leap(Duration.ofDays(2));
      state.sites.runServices();
      checkReports(checkStatus("after scrubbing"));
      if (cell.kind() == FileKind.ENTRY_BODY) {
        checkLock();
      }
      recoverObjects();
      if (read(site).stream().noneMatch(one -> one.form() == Form.LOCKED)) {
        checkLock();
      }
      checkOtherSite();
    }
    checkSalvage();
    if (operator.machine().runs()) {
      completeUpload();
      giveUpTheRest();
    }
  }

  /// Reads everything at a site.
  ///
  /// @return what is not served as it should be
  private List<Expectation> read(Site at) {
    if (!at.first().runs()) {
      return state.writer.expectations;
    }
    List<Expectation> unread = new ArrayList<>();
    for (Expectation expected : state.writer.expectations) {
      Answer answer = at.client().send(at.first(), expected.read());
      Outcome outcome = expected.judge(answer);
      if (outcome == Outcome.WRONG) {
        broken.put("every answer is right or an error", expected + " gives " + answer.status());
      }
      if (outcome != Outcome.RIGHT) {
        unread.add(expected);
      }
    }
    return unread;
  }

  /// @return whether all buckets can be listed
  private boolean list() {
    boolean isWhole = operator.machine().runs();
    for (String bucket : isWhole ? Form.BUCKETS : List.<String>of()) {
      Answer answer = operator.send(StoredState.list(bucket));
      isWhole &= answer.isSuccess();
      if (answer.status() == 404
          || (answer.isSuccess()
              && !StoredState.rows(answer).equals(expectedRows(bucket, answer)))) {
        broken.put("every answer is right or an error", "the listing of " + bucket);
        tell(state.rowsAt(site, bucket) + " is listed as " + StoredState.rows(answer));
      }
    }
    return isWhole;
  }

  /// Only its manifest leads to the segments of a dynamic large object. While that cannot be read,
  /// the object may be listed with the size 0.
  private List<String> expectedRows(String bucket, Answer listing) {
    List<String> rows = new ArrayList<>(state.rowsAt(site, bucket));
    List<String> listed = StoredState.rows(listing);
    int name = rows.indexOf(DYNAMIC);
    int size = name + 3;
    if (name >= 0 && listed.size() == rows.size() && listed.get(size).equals("0")) {
      Call manifest = Call.swift("HEAD", bucket + "/" + DYNAMIC + "?multipart-manifest=get");
      if (!operator.send(manifest).isSuccess()) {
        rows.set(size, "0");
      }
    }
    return rows;
  }

  /// The reads let the server meet the damage. What it reports of that may wait for a service.
  private List<Expectation> checkStatus(String when) {
    List<Expectation> unread = read(site);
    boolean isWhole = list() && unread.isEmpty();
    if (!isWhole
        && !serveUntil(
            () -> !operator.complaints().isEmpty() || (read(site).isEmpty() && list()))) {
      broken.put("status is healthy only if all can be read", when + " " + read(site));
    }
    tell(when + ", " + unread + " cannot be read; status says " + operator.complaints());
    return unread;
  }

  /// Remedies for a server that does not start, a disk that it refuses, and a damaged home.
  private void bringDisksIntoService() throws IOException {
    boolean hasSoundDisks = cell.topology() == Topology.ONE_OF_THREE;
    if (cell.kind().isInHome() && !hasSoundDisks && !read(site).isEmpty()) {
      operator.putBack(images, damage.files);
      operator.start();
    } else if (hasSoundDisks
        && (cell.kind() == FileKind.IDENTITY || cell.kind() == FileKind.WHOLE_DISK)) {
      operator.replace(hitDisks.getFirst());
      operator.start();
    }
    // For a machine without any disk that it knows, the manual has only `martlet salvage`.
    if (!operator.machine().runs() && (hasSoundDisks || cell.kind() != FileKind.IDENTITY)) {
      broken.put("the remedy brings back what exists", "the server does not start");
    }
    if (operator.machine().runs()) {
      state.sites.runServices();
    }
  }

  /// An operator can only act on a loss that some command names.
  private void checkReports(List<Expectation> unread) {
    List<Expectation> lost =
        unread.stream()
            .filter(one -> one.body().isPresent() && !damage.leavesReplicaOf(one.form()))
            .toList();
    if (lost.isEmpty()) {
      return;
    }
    if (cell.only().isPresent()
        && !operator.complaints().toString().contains(cell.only().get().key())) {
      broken.put("status names what is lost", lost.toString());
    }
    boolean isMirrored = cell.topology() == Topology.DESTINATION;
    String report =
        isMirrored ? state.mirrors().verify().toString() : operator.fsck("--json").output();
    for (Expectation one : lost) {
      if (!report.contains(one.form().key())) {
        broken.put((isMirrored ? "mirror verify" : "fsck") + " names what is lost", one.toString());
      }
    }
  }

  /// A lock outlasts the loss of its body, but the manual lets it end with its log entry.
  private void checkLock() {
    String id = state.rowsAt(site, Form.VAULT).get(1);
    if (operator.send(Call.s3("DELETE", Form.LOCKED.path() + "?versionId=" + id)).isSuccess()) {
      broken.put("a lock outlasts the damage", "locked");
    }
  }

  /// The remedies 1 to 3 of "An object is lost".
  private void recoverObjects() throws IOException {
    if (damage.isUndoneByRebuild() && cell.topology() != Topology.ONE_OF_THREE) {
      if (cell.harm() == Harm.AWAY) {
        operator.putBack(images, damage.files);
      }
      operator.rebuildIndexes(hitDisks);
      operator.start();
    }
    if (cell.topology().hasSecondSite() && !missing().isEmpty()) {
      resync();
    }
    if (!serveUntil(() -> missing().isEmpty() && list())) {
      missing().forEach(one -> broken.put("the remedy brings back what exists", one.toString()));
      if (!list()) {
        broken.put("the remedy brings back what exists", "listings");
      }
      checkStatus("after the remedy");
    }
  }

  /// A source gets its objects back from a mirror in the other direction.
  private void resync() {
    Mirrors mirrors = state.mirrors();
    if (cell.topology() == Topology.SOURCE) {
      mirrors.end();
      mirrors = new Mirrors(world, mirrors.to(), site);
      mirrors.begin();
    }
    mirrors.resync();
    tell("after a resync, the mirrors are " + mirrors.states());
  }

  private List<Expectation> missing() {
    return read(site).stream()
        .filter(one -> isOutOfHarm(one) || damage.leavesReplicaOf(one.form()))
        .toList();
  }

  private boolean isOutOfHarm(Expectation expected) {
    return expected.version().isPresent()
        || expected.form() == Form.OPEN_UPLOAD
        || cell.topology().hasSecondSite();
  }

  /// Gives all services turns.
  private boolean serveUntil(BooleanSupplier isDone) {
    for (Patience patience = new Patience(); !isDone.getAsBoolean(); ) {
      if (!patience.remains()) {
        return false;
      }
      state.sites.runServices();
      world.awaitIdle();
    }
    return true;
  }

  private void checkOtherSite() {
    for (Site other : state.all()) {
      if (other != site) {
        read(other).forEach(one -> broken.put("the other site keeps its copy", one.toString()));
      }
    }
  }

  /// The server has read the damaged files by now, and may have moved them to quarantine.
  private void checkSalvage() throws IOException {
    boolean wasRunning = operator.machine().runs();
    operator.machine().stop();
    Salvaged salvaged = Salvaged.from(world, new RealDisk(), operator.machine().disks);
    tell("salvage exits with " + salvaged.code());
    int faults = broken.size();
    for (Expectation one : state.writer.expectations) {
      Path file = one.fileIn(salvaged);
      if (Files.isRegularFile(file)) {
        boolean isExcused = damage.leavesNoTrace() && salvaged.code() != 0;
        if (!one.has(Files.readAllBytes(file)) && !isExcused) {
          broken.put("salvage writes no wrong file", one.toString());
        }
      } else if (one.body().isPresent()) {
        if (one.version().isPresent() && damage.leavesNoTrace()) {
          continue; // It is written as the current version.
        }
        if ((wasRunning && isOutOfHarm(one)) || damage.leavesBlocksOf(one.form())) {
          broken.put("salvage writes what exists", one.toString());
        } else if (salvaged.code() == 0) {
          broken.put("salvage exits with 0 only if it has written all", one.toString());
        }
      }
    }
    if (broken.size() > faults) {
      tell(salvaged.output());
    }
    DiskImage.remove(salvaged.directory());
    if (wasRunning) {
      operator.start();
    }
  }

  /// The client still has its file, so it can send a part again, or give the upload up.
  private void completeUpload() {
    if (cell.topology() == Topology.DESTINATION) {
      return;
    }
    serveUntil(this::list);
    FormWriter.OpenUpload upload = state.writer.upload();
    Answer answer = operator.send(upload.complete());
    tell("the completion of the upload gives " + answer);
    if (!isCompleted(answer) && damage.leavesReplicaOf(Form.OPEN_UPLOAD)) {
      broken.put("the remedy brings back what exists", "the part of the open upload");
    }

    if (answer.text().contains("InvalidPart")) {
      operator.send(upload.sendPart());
      answer = operator.send(upload.complete());
      if (!isCompleted(answer)) {
        broken.put("a part that is sent again completes the upload", answer.toString());
      }
    }
    Answer read = operator.send(Call.s3("GET", Form.OPEN_UPLOAD.path()));
    if (!isCompleted(answer)) {
      tell("the abort gives " + operator.send(Call.s3("DELETE", upload.target())));
    }
    if (!read.isSuccess() || isCompleted(answer) != Arrays.equals(read.body(), upload.part())) {
      broken.put("a completion is acknowledged only if it can be read", "" + read.status());
    }
  }

  private static boolean isCompleted(Answer answer) {
    return answer.isSuccess() && answer.text().contains("<CompleteMultipartUploadResult");
  }

  /// Remedy 5 of "An object is lost", after which nothing may keep `status` unhealthy.
  private void giveUpTheRest() {
    if (cell.kind() == FileKind.NEWEST_VOLUME) {
      operator.send(Call.s3("DELETE", StoredState.FILLER));
    }
    for (Form form : Form.in(cell.topology())) {
      if (!damage.leavesReplicaOf(form) && !cell.topology().hasSecondSite()) {
        operator.delete(form);
      }
    }
    if (!operator.complaints().isEmpty()) {
      state.sites.runServices();
    }
    if (!operator.complaints().isEmpty()) {
      operator.giveUpInternalObjects();
    }
    if (!serveUntil(() -> operator.complaints().isEmpty())) {
      broken.put("status is healthy after the remedies", operator.complaints().toString());
    }
    tell("the end");
  }

  private void tell(String line) {
    story.add("%5d ms  %s".formatted((System.nanoTime() - begun) / 1_000_000, line));
  }

  boolean hasBrokenPromises() {
    return !broken.isEmpty();
  }

  /// The cell, the broken promises with their forms, and what the operator has done and seen.
  String report() {
    List<String> lines = new ArrayList<>(List.of(cell.toString()));
    broken.asMap().forEach((promise, forms) -> lines.add("BROKEN " + promise + ": " + forms));
    lines.addAll(story);
    return String.join("\n", lines);
  }
}
