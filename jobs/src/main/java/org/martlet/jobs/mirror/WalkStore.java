package org.martlet.jobs.mirror;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.martlet.common.json.Json;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorFinding;
import org.martlet.common.runtime.Timing;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.StoredDocument;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.mirror.MirrorGaps;
import org.martlet.storageservice.mirror.MirrorRefusals;
import org.martlet.storageservice.mirror.Mirrors;
import org.martlet.storageservice.mirror.Mirrors.Listed;
import org.martlet.storageservice.wiring.StorageService;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;

/// What the cluster stores about mirrors, besides their settings.
///
/// - Errors: a [Failure]. A change may then be stored or not.
/// - Threads: any; blocks.
record WalkStore(SmallObjects objects, MirrorGaps gaps, MirrorRefusals refusals, Timing clock) {
  private static final int ATTEMPTS = 10;
  private static final Duration REPORTED = Duration.ofDays(30);

  /// A field that this release does not know may change what the walk means.
  private static final ObjectReader STRICT =
      Json.MAPPER.reader().with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  /// A mirror can have one walk for each.
  enum Purpose {
    SEND,
    VERIFY;

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  static WalkStore over(StorageService service) {
    return new WalkStore(
        service.own().in(Mirrors.ACCOUNT, "walks", MirrorFinding.MAX_DOCUMENT),
        service.mirrorGaps(),
        service.mirrorRefusals(),
        service.cluster().timing());
  }

  StoredDocument<MirrorWalk> walk(Listed of, Purpose purpose) {
    return new StoredDocument<>(
        objects, purpose.word() + "/" + of.name(), WalkStore::decode, Json::bytes);
  }

  @CanIgnoreReturnValue
  Optional<MirrorWalk> update(Listed of, Purpose purpose, StoredDocument.Change<MirrorWalk> change)
      throws InterruptedException {
    return walk(of, purpose)
        .update(
            ATTEMPTS, () -> Failure.unavailable("others keep changing the walk's record"), change);
  }

  /// The next comparison overwrites it.
  void writePage(Mirror of, int number, FindingsPage page) throws InterruptedException {
    objects.write(
        page(of, Integer.toString(number)),
        Json.bytes(page),
        Optional.of(clock.instant().plus(REPORTED)));
  }

  Optional<FindingsPage> readPage(Mirror of, int number) throws InterruptedException {
    return objects
        .read(page(of, Integer.toString(number)))
        .map(stored -> Json.read(stored, FindingsPage.class));
  }

  void writeReport(Mirror of, ReportProgress report) throws InterruptedException {
    objects.write(page(of, "end"), Json.bytes(report), Optional.of(clock.instant().plus(REPORTED)));
  }

  ReportProgress report(MirrorWalk comparison) throws InterruptedException {
    if (comparison.progress().phase() == WalkProgress.Phase.NEW) {
      return ReportProgress.empty(comparison);
    }
    return objects
        .read(page(comparison.plan().mirror(), "end"))
        .map(stored -> Json.read(stored, ReportProgress.class))
        .filter(last -> last.started().equals(comparison.plan().started()))
        .orElse(ReportProgress.empty(comparison));
  }

  private static String page(Mirror of, String page) {
    return "report/" + of.id() + "/" + page;
  }

  /// Also of mirrors that have ended.
  List<Listed> walked(String after, int limit) throws InterruptedException {
    String prefix = Purpose.SEND.word() + "/";
    return objects.list(prefix, prefix + after, limit).stream()
        .map(name -> Listed.parse(name.substring(prefix.length())))
        .toList();
  }

  /// One that is under way stays.
  void forgetComparison(Listed of) throws InterruptedException {
    StoredDocument<MirrorWalk> comparison = walk(of, Purpose.VERIFY);
    if (comparison.read().filter(MirrorWalk::isDone).isPresent()) {
      objects.delete(comparison.name());
    }
  }

  void forget(Listed ended) throws InterruptedException {
    gaps.forget(ended.id());
    refusals.forget(ended.id());
    objects.delete(walk(ended, Purpose.VERIFY).name());
    objects.delete(walk(ended, Purpose.SEND).name());
  }

  private static MirrorWalk decode(byte[] stored) {
    try {
      return Json.read(STRICT, stored, MirrorWalk.class);
    } catch (JacksonException e) {
      throw new Failure(
          Failure.Kind.CONFLICT,
          "This proxy cannot read the mirror's walk. Ask a proxy of the newest release.");
    }
  }
}
