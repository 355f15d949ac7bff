package org.martlet.objectserver.store.engine;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.IntPredicate;
import org.martlet.common.device.Database;
import org.martlet.common.device.DeviceRefused;
import org.martlet.common.device.LastPass;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.disk.DiskFile;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueStore;
import org.martlet.common.kv.LogUse;
import org.martlet.common.model.Timestamp;
import org.martlet.common.runtime.DirectMemory;
import org.martlet.objectserver.audit.BlobSweep;
import org.martlet.objectserver.index.LogPosition;
import org.martlet.objectserver.index.ObjectIndex;
import org.martlet.objectserver.store.DeviceStoreConfig;
import org.martlet.objectserver.store.OpeningProgress;
import org.martlet.objectserver.store.RecoveryReport;
import org.martlet.objectserver.store.StoreEnvironment;
import org.martlet.objectserver.volume.BlobFiles;
import org.martlet.objectserver.volume.KnownVolume;
import org.martlet.objectserver.volume.RescueReader;
import org.martlet.objectserver.volume.UnsupportedFormat;
import org.martlet.objectserver.volume.VolumeDirectory;
import org.martlet.objectserver.volume.VolumeInfo;
import org.martlet.objectserver.volume.VolumeScanner;
import org.martlet.objectserver.volume.VolumeWriter;
import org.martlet.objectserver.volume.Volumes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Prepares a device for use, however the last run ended: cuts off what a crash left at the end of
/// the log, brings the index up to date with the log, and removes the files of lost uploads.
///
/// It opens only the volumes that the index has not passed, and looks only for the blobs that its
/// notes name, unless the log or the index is damaged. A device from before format 5 has no such
/// notes, and gets them here.
///
/// It can be repeated after a crash in its middle, with the same result.
final class DeviceOpening {
  private static final Logger LOG = LoggerFactory.getLogger(DeviceOpening.class);
  static final String VOLUMES = "volumes";
  private static final String BLOBS = "blobs";
  private static final String INDEX = "index";
  static final String QUARANTINE = "quarantine";
  private static final int COPY_BYTES = 1 << 20;

  private final DeviceStoreConfig config;
  private final StoreEnvironment environment;
  private final Disk disk;
  private final UUID device;
  private final Path quarantine;
  private final DamagedIndexMark damagedIndex;
  private final OldIndexes oldIndexes;
  private final OpeningProgress progress;
  private final VolumeDirectory directory;
  private final DeviceHealth health;
  private final BlobFiles blobs;
  private final Remains remains;
  private final LogGaps gaps;
  private boolean hasGivenUpVote;

  /// A device that is ready.
  record Opened(DeviceParts parts, RecoveryReport report, LogGaps gaps, ReplayFindings findings) {}

  DeviceOpening(
      DeviceStoreConfig config,
      StoreEnvironment environment,
      UUID device,
      DamagedIndexMark damagedIndex,
      OpeningProgress progress,
      DeviceHealth health) {
    this.health = health;
    this.config = config;
    this.environment = environment;
    this.disk = environment.disk();
    this.device = device;
    this.quarantine = config.root().resolve(QUARANTINE);
    this.damagedIndex = damagedIndex;
    this.progress = progress;
    this.directory = new VolumeDirectory(disk, config.root().resolve(VOLUMES), device);
    this.remains = new Remains(disk, directory, quarantine, health);
    this.oldIndexes = new OldIndexes(disk, quarantine, INDEX + "-");
    this.blobs = new BlobFiles(disk, config.root().resolve(BLOBS), quarantine);
    this.gaps = new LogGaps(disk, quarantine, directory, environment.clock().instant());
  }

  Opened open() throws IOException {
    makeDirectories();
    gaps.load(
        blobs.quarantinedNames(), at -> environment.rejoin().isStale(at, environment.clock()));
    try {
      return bringUp();
    } catch (KeyValueFault e) {
      switch (e.kind()) {
        case CORRUPT -> {
          LOG.error("the index of {} cannot be used", config.root(), e);
          damagedIndex.set(e);
        }
        case NO_SPACE -> {
          if (oldIndexes.remove()) {
            LOG.warn("no space for the index of {}: the damaged one is dropped", config.root(), e);
            return open();
          }
          LOG.warn("{} only serves reads until it has space: {}", config.root(), e.getMessage());
          health.indexIsScratch();
        }
        case IO -> throw e;
      }
      return bringUp();
    }
  }

  private Opened bringUp() throws IOException {
    boolean rebuild = damagedIndex.isSet();
    if (rebuild) {
      moveIndexAside();
    }
    ObjectIndex index = openIndex();
    Volumes volumes = new Volumes(directory);
    try {
      boolean isLoaded = !rebuild && index.load();
      Log log = findLog(index, volumes, isLoaded);
      findMissingVolumes(log, isLoaded ? Optional.of(index.position()) : Optional.empty());
      boolean hasLearnt = learnFromSummaries(index, log, isLoaded);
      if (hasLearnt) {
        log = findLog(index, volumes, false);
      }
      if ((isLoaded || hasLearnt) && !log.isIndexUsable() && recordLosses(index, log)) {
        log = findLog(index, volumes, false);
      }
      volumes.expect(gaps.volumes());
      return recover(index, log);
    } catch (IOException | RuntimeException e) {
      index.close();
      volumes.close();
      throw e;
    }
  }

  /// @param opened the volumes whose headers were read: at least all from the index's position on
  /// @param ends where the records of each of these end
  /// @param cutBytes what a crash had left behind the newest
  /// @param isIndexUsable false if the index must be rebuilt
  private record Log(
      Volumes volumes,
      List<VolumeInfo> opened,
      Map<Integer, Long> ends,
      long cutBytes,
      boolean isIndexUsable) {}

  private Log findLog(ObjectIndex index, Volumes volumes, boolean isLoaded) throws IOException {
    progress.at("finding its volumes");
    Map<Integer, KnownVolume> table =
        isLoaded ? index.startKeys().volumes().headMap(index.position().volume()) : Map.of();
    VolumeDirectory.Survey survey = survey(table::containsKey);
    volumes.knowOnly(survey.volumes());
    table.values().stream()
        .filter(volume -> survey.skipped().contains(volume.number()))
        .forEach(volumes::add);
    Map<Integer, Long> ends = sealedEnds(survey.volumes());
    long cut = cutTail(volumes, survey.volumes(), index.position(), ends);
    boolean fits = isLoaded && !isAhead(index, volumes, readableEnds(survey.volumes(), ends));
    boolean tellsGivenUp = fits && !(table.isEmpty() && endsBeforeSummaries(index, volumes));
    for (VolumeInfo volume : survey.volumes()) {
      if (tellsGivenUp
          && volume.size() > volume.firstRecord()
          && isGivenUp(index, volume.number())) {
        gaps.setAside(directory.path(volume.number()), "is no longer a part of the log");
        return findLog(index, volumes, true);
      }
    }
    if (!isLoaded || (fits && survey.unreadable().isEmpty() && gaps.filled().isEmpty())) {
      return new Log(volumes, survey.volumes(), ends, cut, isLoaded);
    }
    LOG.error(
        "the log has lost records, or has got lost ones back: rebuilding the index from the log");
    if (survey.skipped().isEmpty()) {
      return new Log(volumes, survey.volumes(), ends, cut, false);
    }
    List<VolumeInfo> all = survey(number -> false).volumes();
    volumes.knowOnly(all);
    sealedEnds(all).forEach(ends::putIfAbsent);
    return new Log(volumes, all, ends, cut, false);
  }

  /// Whether the index ends in a volume without a summary, as on a device from before format 5.
  /// There, a volume that holds only garbage is in no table, and yet belongs to the log.
  private boolean endsBeforeSummaries(ObjectIndex index, Volumes volumes) throws IOException {
    int last = index.position().volume();
    return volumes.get(last) != null && !directory.summaries().outlasts(last, null);
  }

  /// Whether compaction or a check has given up a volume that the index's table lacks.
  private boolean isGivenUp(ObjectIndex index, int volume) throws IOException {
    return volume < index.position().volume()
        && !(index.refersTo(volume) || gaps.filled().contains(volume))
        && !directory.summaries().outlasts(volume, null);
  }

  /// Finds the missing volumes that the index need not know: by their summaries, and by successors
  /// that name bytes behind the index's position.
  private void findMissingVolumes(Log log, Optional<LogPosition> indexed) throws IOException {
    List<Integer> known = new ArrayList<>(directory.summaries().volumes());
    for (VolumeInfo next : log.opened()) {
      if (indexed.filter(at -> precedes(at, next.previous(), next.previousEnd())).isPresent()) {
        known.add(next.previous());
      }
    }
    for (int volume : known) {
      if (log.volumes().get(volume) == null) {
        damageFound(volume, true);
      }
    }
  }

  /// @return whether a summary has told the index of records that the log has lost
  private boolean learnFromSummaries(ObjectIndex index, Log log, boolean isLoaded)
      throws IOException {
    Map<Integer, Long> sizes = new TreeMap<>();
    for (int volume : gaps.volumes()) {
      if (log.volumes().get(volume) == null) {
        sizes.put(volume, 0L);
      }
    }
    log.opened().stream()
        .filter(volume -> volume.size() < log.ends().getOrDefault(volume.number(), 0L))
        .forEach(volume -> sizes.put(volume.number(), volume.size()));
    if (!isLoaded && !sizes.isEmpty()) {
      index.clear();
    }
    boolean hasLearnt = false;
    for (Map.Entry<Integer, Long> lost : sizes.entrySet()) {
      hasLearnt |=
          lost.getKey() >= index.position().volume()
              && LostRanges.learn(index, directory.summaries(), lost.getKey(), lost.getValue());
    }
    return hasLearnt;
  }

  private static boolean precedes(LogPosition position, int volume, long offset) {
    return position.volume() < volume
        || (position.volume() == volume && position.offset() < offset);
  }

  private void damageFound(int volume, boolean isGap) throws IOException {
    giveUpVote();
    if (isGap) {
      gaps.add(volume);
    }
  }

  /// An index on a fast drive that is ahead of the whole log may belong to a later state of a disk
  /// that was restored on purpose, unless the disk itself has a summary of what is missing.
  ///
  /// @return whether the log has a new volume
  private boolean recordLosses(ObjectIndex index, Log log) throws IOException {
    NavigableMap<Integer, Long> ends = readableEnds(log.opened(), log.ends());
    LogPosition position = index.position();
    boolean hasLostItsEnd =
        ends.higherKey(position.volume()) == null
            && position.offset() > ends.getOrDefault(position.volume(), 0L);
    if (hasLostItsEnd
        && Database.INDEX.place(disk, config.root()).isPresent()
        && !directory
            .summaries()
            .outlasts(position.volume(), log.volumes().get(position.volume()))) {
      return false;
    }
    giveUpVote();
    int last = Math.max(position.volume(), ends.isEmpty() ? 0 : ends.lastKey());
    int epoch = lastEpoch(position, log, Optional.empty());
    for (int volume : index.volumesInUse()) {
      if (!ends.containsKey(volume)) {
        gaps.add(volume);
      }
    }
    if (hasLostItsEnd) {
      gaps.add(position.volume());
    }
    long end = hasLostItsEnd ? 0 : ends.getOrDefault(last, 0L);
    return new LostRanges(index, ends)
        .record(writer(log, epoch, new LogPosition(last, end, epoch)));
  }

  private Opened recover(ObjectIndex index, Log log) throws IOException {
    boolean rebuilds = !log.isIndexUsable();
    if (rebuilds) {
      giveUpVote();
      index.clear();
    }
    UploadNote uploads = new UploadNote(disk, config.root());
    Optional<UploadNote.Content> noted = uploads.read();
    IndexReplay replay = replay(index, log, noted.isPresent() && !rebuilds);

    // Before the flush: it may need the space, and afterwards no start finds the released blobs.
    long swept = sweepBlobs(index, replay, noted, rebuilds);
    if (rebuilds) {
      new BlobSweep(blobs, index).restoreReferenced();
      replay.findings().restoreFrom(() -> new RescueReader(disk, directory, blobs));
    }
    progress.at("completing its index");
    boolean computed = !index.hasSoundDigests() && index.settleDigests(config.leafBits());
    VolumeTable table = new VolumeTable(index, log.volumes(), log.opened().size() > 1);
    if (replay.records() > 0 || rebuilds || computed || table.isBehind()) {
      table.update();
      index.flush();
    }

    Sequences sequences = new Sequences(1 + lastEpoch(index.position(), log, noted));
    BlobIds blobIds = new BlobIds(uploads, blobs, sequences);
    if (noted.isEmpty() && !health.isIndexScratch()) {
      blobIds.beginNotes();
    }
    VolumeWriter writer = writer(log, sequences.epoch(), index.position());
    return new Opened(
        new DeviceParts(
            index,
            log.volumes(),
            writer,
            blobs,
            sequences,
            blobIds,
            table,
            remains,
            health,
            config.kind(),
            new MirrorLimits(config.queue().mirrorEntries()),
            environment.clock()),
        new RecoveryReport(
            rebuilds, replay.records(), log.cutBytes(), replay.damagedBytes(), swept),
        gaps,
        replay.findings());
  }

  /// Removes the blobs to which nothing refers. Those that may be the last copy of something go to
  /// quarantine.
  private long sweepBlobs(
      ObjectIndex index, IndexReplay replay, Optional<UploadNote.Content> noted, boolean rebuilds)
      throws IOException {
    BlobSweep sweep = new BlobSweep(blobs, index);
    boolean logIsWhole = !rebuilds && replay.damagedBytes() == 0;
    // The file of a damaged record may have come back, and a cut end may have been acknowledged.
    boolean mayBeLast =
        remains.hasMetAny()
            || gaps.count() > 0
            || index.losses().count() > 0
            || blobs.quarantinedNames().stream().anyMatch(name -> name.startsWith("log-"));
    if (!logIsWhole || noted.isEmpty() || replay.releasedBlobs().isEmpty()) {
      return sweepAll(sweep, logIsWhole && !mayBeLast);
    }
    List<Long> suspects = new ArrayList<>(noted.get().ids());
    suspects.addAll(index.startKeys().removals());
    suspects.addAll(replay.releasedBlobs().get());
    if (mayBeLast) {
      sweep.quarantine(suspects);
      return 0;
    }
    return sweep.delete(suspects);
  }

  /// Records may be lost, so the device must catch up before it votes. Call this before the step
  /// that hides the loss from the next start.
  private void giveUpVote() throws IOException {
    if (!hasGivenUpVote) {
      LastPass.forgetWhole(disk, config.root(), LogDeviceStore.SERVICE);
      hasGivenUpVote = true;
    }
  }

  private long sweepAll(BlobSweep sweep, boolean logIsWhole) throws IOException {
    List<String> directories = sweep.blobs().directories();
    long swept = 0;
    for (int done = 0; done < directories.size(); done++) {
      progress.at("checking its blobs", done, directories.size(), "directories");
      swept += sweep.sweep(directories.get(done), logIsWhole);
    }
    return swept;
  }

  /// A start that has written no volume may still have given out ids of blobs.
  /// Each missing volume at the end of the log may have had an epoch of its own.
  private int lastEpoch(LogPosition position, Log log, Optional<UploadNote.Content> noted) {
    int ofVolumes = log.opened().stream().mapToInt(VolumeInfo::epoch).max().orElse(0);
    int ofBlobs = noted.map(note -> Sequences.epochOf(note.first())).orElse(0);
    int newest = log.opened().isEmpty() ? 0 : log.opened().getLast().number();
    int missing = Math.max(0, gaps.lastVolume() - Math.max(newest, position.volume()));
    return Math.max(position.epoch(), Math.max(ofVolumes, ofBlobs)) + missing;
  }

  private void makeDirectories() throws IOException {
    for (String name : List.of(VOLUMES, BLOBS, QUARANTINE)) {
      disk.createDirectory(config.root().resolve(name));
    }
    disk.syncDirectory(config.root());
  }

  private VolumeDirectory.Survey survey(IntPredicate isKnown) throws IOException {
    VolumeDirectory.Survey survey;
    try {
      survey = directory.survey(isKnown);
    } catch (UnsupportedFormat e) {
      throw new DeviceRefused(e.getMessage());
    }
    for (Path lost : survey.unreadable()) {
      giveUpVote();
      gaps.setAside(lost, "has no valid header");
    }
    return survey;
  }

  /// After a crash in its middle, repeating it gives the same result, because the mark goes last.
  private void moveIndexAside() throws IOException {
    Path base = Database.INDEX.base(disk, config.root());
    Path path = base.resolve(INDEX);
    if (!base.equals(config.root())) {
      LOG.warn("the index in {} cannot be used again: a new one is built from the log", base);
      Database.INDEX.removeFrom(disk, base);
    } else if (disk.exists(path)) {
      oldIndexes.remove();
      Path aside = quarantine.resolve(INDEX + "-" + environment.clock().millis());
      LOG.warn(
          "the index cannot be used again: moved to {}, and a new one is built from the log",
          aside);
      disk.rename(path, aside);
      disk.syncDirectory(quarantine);
      disk.syncDirectory(config.root());
    }
    damagedIndex.clear();
  }

  private ObjectIndex openIndex() throws IOException {
    Path path = Database.INDEX.directory(disk, config.root());
    KeyValueStore store =
        health.isIndexScratch()
            ? environment.databases().openScratchCopy(path, ObjectIndex.families(), LogUse.MIXED)
            : environment.databases().open(path, ObjectIndex.families());
    byte[] secret = environment.clusterSecret().getBytes(StandardCharsets.UTF_8);
    return new ObjectIndex(store, device, secret);
  }

  private IndexReplay replay(ObjectIndex index, Log log, boolean keepsReleased) throws IOException {
    IndexReplay replay =
        new IndexReplay(
            index,
            log.volumes(),
            gaps.filled(),
            directory.summaries(),
            keepsReleased,
            this::damageFound,
            remains);
    LogPosition from = index.position();
    LogPosition end = from;
    List<VolumeInfo> left =
        log.opened().stream().filter(volume -> volume.number() >= from.volume()).toList();
    String step = log.isIndexUsable() ? "updating its index" : "rebuilding its index";
    for (int done = 0; done < left.size(); done++) {
      progress.at(step, done, left.size(), "volumes");
      VolumeInfo volume = left.get(done);
      long first = volume.number() == from.volume() ? from.offset() : volume.firstRecord();
      long last = log.ends().getOrDefault(volume.number(), volume.size());
      replay.volume(volume.known(), first, last);
      end = new LogPosition(volume.number(), last, volume.epoch());
    }
    replay.finish(end);
    return replay;
  }

  /// Where the records of each volume but the last end.
  private static Map<Integer, Long> sealedEnds(List<VolumeInfo> found) {
    Map<Integer, Long> ends = new HashMap<>();
    for (int i = 0; i + 1 < found.size(); i++) {
      ends.put(found.get(i).number(), found.get(i).endBefore(found.get(i + 1)));
    }
    return ends;
  }

  /// Adds the end of the newest volume's records to the ends, and cuts off what a crash left behind
  /// them.
  ///
  /// @return the number of bytes that were cut off
  private long cutTail(
      Volumes volumes, List<VolumeInfo> found, LogPosition known, Map<Integer, Long> ends)
      throws IOException {
    if (found.isEmpty()) {
      return 0;
    }
    VolumeInfo last = found.getLast();
    boolean reached = known.volume() == last.number();
    long floor = reached ? known.offset() : last.firstRecord();
    VolumeScanner.End end =
        floor <= last.size()
            ? new VolumeScanner(volumes).findEnd(last, floor, floor)
            : new VolumeScanner.End(last.size(), last.size());
    ends.put(last.number(), end.offset());
    try (DiskFile file = disk.openForWrite(directory.path(last.number()))) {
      if (end.offset() < last.size()) {
        LOG.info(
            "cut off the torn end of volume {}: it had {} bytes, and now has {}",
            last.number(),
            last.size(),
            end.offset());
        remains.keep(last.number(), end.offset(), last.size());
        file.truncate(end.offset());
      }
      writeAgain(file, end);
      file.force(true);
    }
    return last.size() - end.offset();
  }

  /// Writes the last group again, in place. If its sync had failed, the kernel may treat the data
  /// as clean although the disk never got it. Then it could be read and served, but no sync would
  /// ever write it, and the next power loss would take it away.
  private static void writeAgain(DiskFile file, VolumeScanner.End end) throws DiskFault {
    int chunk = (int) Math.min(COPY_BYTES, end.offset() - end.synced());
    ByteBuffer buffer = DirectMemory.orHeap(chunk);
    for (long at = end.synced(); at < end.offset(); at += chunk) {
      buffer.clear().limit((int) Math.min(chunk, end.offset() - at));
      file.read(buffer, at);
      file.write(buffer.flip(), at);
    }
  }

  /// A file that was cut short ends before the end that its successor states.
  private static NavigableMap<Integer, Long> readableEnds(
      List<VolumeInfo> found, Map<Integer, Long> ends) {
    NavigableMap<Integer, Long> readable = new TreeMap<>();
    found.forEach(
        one ->
            readable.put(one.number(), Math.min(one.size(), ends.getOrDefault(one.number(), 0L))));
    return readable;
  }

  /// Whether the index has anything that is not in the log.
  private static boolean isAhead(ObjectIndex index, Volumes volumes, Map<Integer, Long> ends) {
    LogPosition position = index.position();
    Long end = ends.get(position.volume());
    return index.volumesInUse().stream().anyMatch(number -> volumes.get(number) == null)
        || (end != null && position.offset() > end);
  }

  private VolumeWriter writer(Log log, int epoch, LogPosition end) {
    VolumeWriter.Settings settings =
        new VolumeWriter.Settings(
            device,
            config.volumeLimit().bytes(),
            config.kind(),
            epoch,
            environment.random()::nextLong,
            () -> Timestamp.of(environment.clock().instant()).ticks());
    // A missing volume keeps its number, so that it can come back.
    return gaps.lastVolume() > end.volume()
        ? new VolumeWriter(directory, log.volumes(), settings, gaps.lastVolume(), 0)
        : new VolumeWriter(directory, log.volumes(), settings, end.volume(), end.offset());
  }
}
