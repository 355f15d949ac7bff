package org.martlet.jobs.inventory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.job.JobStatus;
import org.martlet.common.json.Json;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.InventoryAttributes;
import org.martlet.jobs.Runner;
import org.martlet.storageservice.FixedInfo;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.rights.ReportCaller;
import org.martlet.storageservice.seal.Encryption;

@Tag("slow")
class ReportsSimTest {
  private static final String DAILY =
      "id=all&on=true&bucket=reports&prefix=lists&weekly=false&versions=false"
          + "&fields=ETag%2CSize&by=a:ann";
  private static final ReportWorld.Step NOTHING = () -> {};

  /// Ends a machine's work.
  private static final class Crash extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private ReportWorld world = new ReportWorld(DAILY);

  private void keys(int count) {
    Random random = new Random(3);
    while (world.keys.size() < count) {
      StringBuilder key = new StringBuilder("k" + world.keys.size());
      random.ints(random.nextInt(12), 1, 0x300).forEach(key::appendCodePoint);
      world.keys.add(key.toString());
    }
  }

  /// There is one report, which lists each object once, and nothing else.
  private void mustBeWhole(boolean isAlone) {
    assertThat(world.manifests()).hasSize(1);
    List<String> files = new ArrayList<>();
    List<String> lines = world.lines(world.manifests().getFirst(), files);
    assertThat(lines.stream().map(line -> key(line)).toList())
        .containsExactlyElementsOf(world.keys);
    if (isAlone) {
      assertThat(world.reports.all).hasSize(files.size() + 2);
    }
  }

  private static String key(String line) {
    assertThat(line).matches("\"photos\",\"[^\",]+\",\"[0-9]+\",\"[0-9a-f]{32}\"");
    return PercentCoding.decode(line.split("\"", -1)[3]);
  }

  @Test
  void aReportHasAmazonsLayout() throws Exception {
    world.keys.add("a b/ü\",\n+");
    world.write(DAILY, NOTHING);
    String base = "lists/photos/all/";
    assertThat(world.manifests()).containsExactly(base + "2026-12-24T10-20Z/manifest.json");
    List<String> files = new ArrayList<>();
    assertThat(world.lines(world.manifests().getFirst(), files))
        .singleElement()
        .asString()
        .startsWith("\"photos\",\"a%20b/%C3%BC%22%2C%0A%2B\",\"9\",\"");
    assertThat(files).singleElement().asString().matches(base + "data/[0-9a-f-]{36}\\.csv\\.gz");
    assertThat(world.listed).isEqualTo(1);
  }

  @Test
  void thereIsOneReportADay() throws Exception {
    keys(3);
    world.write(DAILY, NOTHING);
    world.now = world.now.plus(Duration.ofHours(2));
    world.write(DAILY, NOTHING);
    mustBeWhole(true);
    world.now = world.now.plus(Duration.ofHours(12));
    world.write(DAILY, NOTHING);
    assertThat(world.manifests()).hasSize(2);
  }

  @Test
  void anEmptyBucketHasAReportWithoutFiles() throws Exception {
    world.write(DAILY, NOTHING);
    mustBeWhole(true);
  }

  /// A slow report with three files gets a turn for each.
  @Test
  void aLongReportTakesSeveralTurns() throws Exception {
    keys(2500);
    ReportWorld.Step slow = () -> world.now = world.now.plus(Duration.ofSeconds(30));
    int turns = 1;
    while (!world.write(DAILY, slow)) {
      turns++;
    }
    assertThat(turns).isBetween(3, 4);
    mustBeWhole(true);
  }

  /// Reports of others may keep a machine busy for weeks.
  @Test
  void aReportThatWaitsForItsTurnsIsNeverTooOld() throws Exception {
    keys(2500);
    AtomicInteger steps = new AtomicInteger();
    Reports machine =
        world.machine(
            () -> {
              world.now = world.now.plus(Duration.ofMinutes(1));
              if (steps.incrementAndGet() == 9) {
                throw Failure.unavailable("a fault of the test");
              }
            });
    boolean isDone = false;
    for (int turn = 0; !isDone; turn++) {
      assertThat(turn).isLessThan(6);
      try {
        isDone = world.write(DAILY, machine);
      } catch (Failure fault) {
        assertThat(fault.kind()).isEqualTo(Failure.Kind.UNAVAILABLE);
      }
      world.now = world.now.plus(isDone ? Duration.ZERO : Duration.ofDays(5));
    }
    mustBeWhole(true);
  }

  /// Its owner may have switched the inventory off for months.
  @Test
  void aReportThatRestedForLongBeginsAgain() throws Exception {
    keys(2500);
    Reports machine = world.machine(() -> world.now = world.now.plus(Duration.ofMinutes(1)));
    assertThat(world.write(DAILY, machine)).isFalse();
    world.now = world.now.plus(Duration.ofDays(90));
    String month = world.now.toString().substring(0, 7);
    while (!world.write(DAILY, machine)) {
      assertThat(world.manifests()).isEmpty();
    }
    mustBeWhole(true);
    assertThat(world.manifests().getFirst()).contains(month);
  }

  /// Wherever a machine dies, another one completes the report, and leaves nothing behind.
  @Test
  void aReportThatWasBrokenOffIsContinued() throws Exception {
    boolean hasCrashed = true;
    for (int last = 0; hasCrashed; last++) {
      ReportWorld fresh = new ReportWorld(DAILY);
      keys(2500);
      fresh.keys.addAll(world.keys);
      int[] left = {last};
      hasCrashed = false;
      try {
        fresh.write(
            DAILY,
            () -> {
              if (left[0]-- <= 0) {
                throw new Crash();
              }
            });
      } catch (Crash crash) {
        hasCrashed = true;
      }
      fresh.write(DAILY, NOTHING);
      world = fresh;
      mustBeWhole(true);
      assertThat(last).isLessThan(100);
    }
  }

  /// If a second machine takes over while the first one still works, there is one report all the
  /// same.
  @Test
  void twoMachinesWriteOneReport() throws Exception {
    boolean wasAlone = false;
    for (int last = 0; !wasAlone; last++) {
      ReportWorld fresh = new ReportWorld(DAILY);
      keys(1500);
      fresh.keys.addAll(world.keys);
      int[] left = {last};
      try {
        fresh.write(
            DAILY,
            () -> {
              if (left[0]-- == 0) {
                try {
                  fresh.write(DAILY, NOTHING);
                } catch (InterruptedException e) {
                  throw new AssertionError(e);
                }
              }
            });
      } catch (Failure failure) {
        assertThat(failure.kind()).isEqualTo(Failure.Kind.RIVAL);
      }
      world = fresh;
      mustBeWhole(false);
      wasAlone = left[0] >= 0;
    }
  }

  /// After a change, an open report begins again by the new text.
  @Test
  void aChangedInventoryBeginsAgain() throws Exception {
    keys(2500);
    int[] left = {9};
    assertThatThrownBy(
            () ->
                world.write(
                    DAILY,
                    () -> {
                      if (left[0]-- == 0) {
                        throw new Crash();
                      }
                    }))
        .isInstanceOf(Crash.class);
    String changed = DAILY + "&filter=k1";
    world.inventory(changed);
    world.write(changed, NOTHING);
    world.keys.removeIf(key -> !key.startsWith("k1"));
    mustBeWhole(true);
  }

  /// The old destination of a changed inventory may be gone. This does not hold up later reports.
  @Test
  void aReportThatNobodyTakesAnyMoreIsGivenUp() throws Exception {
    keys(3);
    ReportWorld.Step refusal =
        () -> {
          boolean isListed =
              world.states.all.values().stream()
                  .anyMatch(state -> new String(state, StandardCharsets.UTF_8).contains("LISTED"));
          if (isListed) {
            throw new Failure(Failure.Plain.DENIED);
          }
        };
    assertThatThrownBy(() -> world.write(DAILY, refusal)).isInstanceOf(Failure.class);
    assertThatThrownBy(() -> world.write(DAILY, refusal)).isInstanceOf(Failure.class);
    String changed = DAILY.replace("prefix=lists", "prefix=new");
    world.inventory(changed);
    int[] left = {3};
    world.write(
        changed,
        () -> {
          if (left[0]-- == 1) {
            throw new Failure(Failure.Plain.DENIED);
          }
        });
    assertThat(world.manifests()).isEmpty();
    world.now = world.now.plus(Duration.ofDays(1));
    world.write(changed, NOTHING);
    mustBeWhole(false);
  }

  @Test
  void anInventoryThatIsRemovedMeanwhileLeavesNothing() throws Exception {
    keys(2500);
    int[] left = {5};
    world.write(
        DAILY,
        () -> {
          if (left[0]-- == 0) {
            world.inventory(DAILY + "&filter=other");
          }
        });
    assertThat(world.reports.all).isEmpty();
    world.inventory(DAILY);
    world.write(DAILY, NOTHING);
    mustBeWhole(true);
  }

  /// Only buckets with object lock cost a look at each object.
  @Test
  void locksAreLookedUpWhereThereAreAny() throws Exception {
    String locks = DAILY.replace("fields=", "fields=ObjectLockMode%2CObjectLockRetainUntilDate%2C");
    world.inventory(locks);
    world.keys.add("a");
    world.write(locks, NOTHING);
    assertThat(world.lines(world.manifests().getFirst(), new ArrayList<>()).getFirst())
        .endsWith(",\"\",\"\"");
    assertThat(world.reports.read).isEmpty();
    world.now = world.now.plus(Duration.ofDays(1));
    world.lock("a", "001800000000 COMPLIANCE");
    world.write(locks, NOTHING);
    String second = world.manifests().stream().max(String::compareTo).orElseThrow();
    assertThat(world.lines(second, new ArrayList<>()).getFirst())
        .endsWith(",\"2027-01-15T08:00:00.000Z\",\"COMPLIANCE\"");
  }

  @Test
  void thePolicyOfABucketAppliesToReports() {
    keys(3);
    String denial =
        "{\"Statement\": [{\"Sid\": \"no\", \"Effect\": \"Deny\", \"Principal\": {\"AWS\":"
            + " \"a:ann\"}, \"Action\": \"s3:List*\", \"Resource\": \"arn:aws:s3:::photos\"}]}";
    world.deny(denial);
    assertThatThrownBy(() -> world.write(DAILY, NOTHING))
        .isInstanceOfSatisfying(
            Failure.class, failure -> assertThat(failure.kind()).isEqualTo(Failure.Kind.DENIED))
        .hasMessageContaining("statement no");
    assertThat(world.reports.all).isEmpty();
  }

  @Test
  void aReportWaitsForAKeyManagerThatIsAwayButNotForALostKey() throws Exception {
    world.keys.add("a");
    world.withheld.put("a", "withheld.unavailable.0-N");
    assertThatThrownBy(() -> world.write(DAILY, NOTHING)).isInstanceOf(KeyFailure.class);
    assertThat(world.reports.all).isEmpty();
    world.withheld.put("a", "withheld.lost.0-N");
    world.write(DAILY, NOTHING);
    assertThat(world.lines(world.manifests().getFirst(), new ArrayList<>()))
        .containsExactly("\"photos\",\"a\",\"1\",\"\"");
  }

  @Test
  void reportsAreEncryptedWhileProxiesEncryptEverything() throws Exception {
    keys(1);
    for (boolean all : List.of(true, false)) {
      assertThat(new CoverageNote(world.states).trySet(all)).isTrue();
      world.now = world.now.plus(Duration.ofDays(1));
      world.encryptions.clear();
      world.write(DAILY, NOTHING);
      assertThat(world.encryptions)
          .containsExactly(all ? Encryption.SERVER_KEY : Encryption.BY_DEFAULT);
    }
  }

  @Test
  void aPolicySeesTheEncryptionOfAReport() throws Exception {
    world.deny(
        """
        {"Statement": [{"Effect": "Deny", "Principal": "*", "Action": "s3:PutObject",
          "Resource": "arn:aws:s3:::photos/*",
          "Condition": {"Null": {"s3:x-amz-server-side-encryption": "true"}}}]}""");
    Effect put = Effect.of(Action.PUT_OBJECT, ObjectPath.object("AUTH_a", "photos", "report"));
    Consumer<Encryption> write =
        how ->
            new ReportCaller("a:ann", how, "AUTH_a", () -> world.now)
                .must(put, ContainerInfo.of(world.attributes));
    write.accept(Encryption.SERVER_KEY);
    assertThatThrownBy(() -> write.accept(Encryption.BY_DEFAULT)).isInstanceOf(Failure.class);
  }

  private static final String NAME = "AUTH_a/photos/all";

  private ReportJob stored() {
    return ReportJob.decode(world.states.read(NAME).orElseThrow());
  }

  /// The stored form of releases that know no worker.
  private void storeAsOlderRelease(ReportJob job) {
    String files =
        job.files().stream()
            .map(file -> '"' + file.name() + " " + file.size() + " " + file.md5() + '"')
            .collect(Collectors.joining(","));
    String text =
        "{\"version\":1,\"stage\":\"LISTING\",\"begun\":%d,\"inventory\":\"%s\",\"key\":%s,\"key_version\":\"\",\"next\":\"%s\",\"files\":[%s]}"
            .formatted(
                job.begun().toEpochMilli(),
                job.inventory(),
                Json.text(job.after().key()),
                job.next(),
                files);
    assertThat(job.encode())
        .asString(StandardCharsets.UTF_8)
        .startsWith(text.substring(0, text.length() - 1));
    world.states.write(NAME, text.getBytes(StandardCharsets.UTF_8), Optional.empty());
  }

  @Test
  void aReportThatIsStoredWithoutAWorkerIsFinishedFromItsState() throws Exception {
    keys(2500);
    int[] left = {6};
    ReportWorld.Step takeover =
        () -> {
          if (left[0]-- == 0) {
            storeAsOlderRelease(stored());
          }
        };
    assertThatThrownBy(() -> world.write(DAILY, takeover)).hasMessageContaining("another machine");
    ReportJob older = stored();
    assertThat(older.worker()).isEmpty();
    assertThat(older.files()).hasSize(1);

    assertThat(world.write(DAILY, world.machine(NOTHING))).isTrue();

    mustBeWhole(true);
    assertThat(world.reports.all.keySet().toString()).contains(older.files().getFirst().name());
    assertThat(world.states.read(NAME).orElseThrow())
        .asString(StandardCharsets.UTF_8)
        .isEqualTo(
            "{\"version\":1,\"stage\":\"DONE\",\"begun\":" + older.begun().toEpochMilli() + "}");
  }

  @Test
  void aReportIsLeftToItsWorkerWhileThatHasAHeartbeat() throws Exception {
    keys(3);
    ReportJob begun = ReportJob.begin(Inventory.parse(DAILY).stored(), world.now, "next");
    Reports machine = world.machine(NOTHING);
    for (int beat = 0; beat < 3; beat++) {
      world.states.write(NAME, begun.heldBy("other", beat).encode(), Optional.empty());
      assertThat(world.write(DAILY, machine)).isFalse();
      world.now = world.now.plus(ReportWorld.BEAT.multipliedBy(Runner.SILENT_BEATS));
    }
    assertThat(world.reports.all).isEmpty();
    assertThat(world.write(DAILY, machine)).isTrue();
    mustBeWhole(true);
  }

  @Test
  void operatorsSeeAReportWhileItIsOpenAndWanted() throws Exception {
    keys(2500);
    FixedInfo cache =
        new FixedInfo().container("AUTH_a", "photos", InventoryAttributes.of("all"), DAILY);
    OpenReports open = new OpenReports(world.states, cache, () -> world.now);
    world.write(DAILY, () -> world.now = world.now.plus(Duration.ofMinutes(1)));
    JobStatus status = open.list().getFirst().status();
    assertThat(status.name()).isEqualTo("report/" + NAME);
    assertThat(status.progress().done()).isEqualTo(1000);
    assertThat(new OpenReports(world.states, new FixedInfo(), () -> world.now).list()).isEmpty();
    world.write(DAILY, NOTHING);
    assertThat(open.list()).isEmpty();
  }

  @Test
  void aStateWithoutItsFilesIsNotTakenForAnEmptyReport() {
    String text = "{'version':1,'stage':'LISTED','begun':1,'inventory':'" + DAILY + "','key':''}";
    world.states.write(
        NAME, text.replace('\'', '"').getBytes(StandardCharsets.UTF_8), Optional.empty());
    assertThatThrownBy(() -> world.write(DAILY, NOTHING)).hasMessageContaining("damaged");
  }

  @Test
  void theManifestKeepsItsBytes() throws Exception {
    keys(1);
    world.write(DAILY, NOTHING);
    ObjectPath manifest = ObjectPath.object("AUTH_a", "reports", world.manifests().getFirst());
    assertThat(world.reports.all.get(manifest).bytes())
        .asString(StandardCharsets.UTF_8)
        .matches(
            "\\{'sourceBucket':'photos','destinationBucket':'arn:aws:s3:::reports','version':'2016-11-30','creationTimestamp':'\\d+','fileFormat':'CSV','fileSchema':'Bucket, Key, Size, ETag','files':\\[\\{'key':'\\S+','size':\\d+,'MD5checksum':'\\w+'}]}"
                .replace('\'', '"'));
  }
}
