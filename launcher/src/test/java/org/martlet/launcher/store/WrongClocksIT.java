package org.martlet.launcher.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.HttpDate;
import org.martlet.control.status.Problem;
import org.martlet.launcher.store.steps.OpenSite;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Machine;
import org.martlet.launcher.store.world.World;

/// Clocks that leap, are set back, or have gone on while the machines were off.
@Tag("store")
@Isolated
class WrongClocksIT {
  private static final Duration YEAR = Duration.ofDays(365);
  private static final Duration MONTH = Duration.ofDays(30);

  private final World world = new World();
  private OpenSite site;
  private List<Machine> machines;

  /// The version with a retention.
  private String locked;

  WrongClocksIT() throws IOException {}

  @AfterEach
  void close() throws IOException {
    Optional<String> defect = world.log.defect();
    world.close();
    assertThat(defect).isEmpty();
  }

  /// Everything that it stores is due within three weeks.
  private void open(String disks) throws IOException {
    site = new OpenSite(world, "disks=" + disks);
    machines = site.site.machines;
    site.must(Call.s3("PUT", "/files"));
    rule("/files", "<Expiration><Days>20</Days></Expiration>");
    site.must(Call.s3("PUT", "/files/ruled").document("ruled"));
    site.must(Call.swift("PUT", "/files/expiring").with("X-Delete-After", 20 * 86_400));
    site.must(Call.s3("PUT", "/files/kept").document("kept"));
    site.must(Call.s3("PUT", "/vault").with("x-amz-bucket-object-lock-enabled", true));
    Call put =
        Call.s3("PUT", "/vault/ruled")
            .with("x-amz-object-lock-mode", "COMPLIANCE")
            .with(
                "x-amz-object-lock-retain-until-date",
                world.time.instant().plus(Duration.ofDays(20)).truncatedTo(ChronoUnit.SECONDS))
            .document("locked");
    locked = "/vault/ruled?versionId=" + site.must(put).versionId().orElseThrow();
    site.must(Call.s3("PUT", "/vault/ruled").document("current"));
    rule(
        "/vault",
        "<NoncurrentVersionExpiration><NoncurrentDays>1</NoncurrentDays></NoncurrentVersionExpiration>");
    site.runServices();
  }

  private void rule(String bucket, String action) {
    site.must(
        Call.s3("PUT", bucket + "?lifecycle")
            .document(
                "<LifecycleConfiguration><Rule><ID>r</ID><Status>Enabled</Status>"
                    + "<Filter><Prefix>ruled</Prefix></Filter>%s</Rule></LifecycleConfiguration>",
                action));
  }

  private void skew(Duration by) {
    world.awaitQuiet();
    machines.forEach(machine -> machine.skew(by));
  }

  private int status(String method, String target) {
    return site.send(Call.s3(method, target)).status();
  }

  private List<String> listed() {
    return Answer.elements(site.must(Call.s3("GET", "/files")).text(), "Key");
  }

  private void assertNothingGoes() {
    site.runServices();
    assertThat(listed()).containsExactly("expiring", "kept", "ruled");
    assertThat(status("DELETE", locked)).as(world.log::last).isEqualTo(403);
    assertThat(status("GET", locked)).isEqualTo(200);
  }

  private void assertAllGoes() {
    world.await("belief", () -> machines.stream().noneMatch(Machine::doubtsItsClock));
    site.runServices();
    assertThat(listed()).containsExactly("kept");
    assertThat(status("DELETE", locked)).isEqualTo(204);
    assertHealthy();
  }

  private void assertHealthy() {
    site.runServices();
    assertThat(site.complaints()).isEmpty();
  }

  private void assertInDoubt(String words) {
    assertThat(machines.getFirst().status().warnings())
        .filteredOn(warning -> warning.kind() == Problem.CLOCK_IN_DOUBT)
        .singleElement()
        .asString()
        .contains(words, "martlet confirm-clock");
  }

  @ParameterizedTest
  @CsvSource({"1x1, false", "1x1, true", "3x1, false"})
  void aLeapForwardDeletesNothingAndEndsNoLock(String disks, boolean restarts) throws IOException {
    open(disks);
    skew(YEAR);
    for (int start = 0; restarts && start < 2; start++) {
      site.stop();
      site.start();
    }

    assertNothingGoes();
    assertInDoubt("later than expected");

    skew(Duration.ZERO);
    assertNothingGoes();
    assertThat(site.send(Call.swift("GET", "/files/expiring")).status()).isEqualTo(200);
    assertHealthy();
    site.live(Duration.ofDays(22));
    assertAllGoes();
  }

  @Test
  void aLaptopServesWhenItWakesAndBelievesTheTimeAfterADay() throws IOException {
    open("1x1");
    skew(MONTH);

    assertThat(status("PUT", "/files/kept")).isEqualTo(200);
    world.leap(Duration.ofHours(23));
    assertNothingGoes();
    world.leap(Duration.ofHours(1));
    assertAllGoes();
    site.stop();
    site.start();
    assertThat(status("GET", "/files/kept")).isEqualTo(200);
  }

  @Test
  void aRestartDoesNotBeginTheDayAgain() throws IOException {
    open("1x1");
    skew(MONTH);
    assertNothingGoes();

    for (int run = 0; run < 2; run++) {
      assertThat(machines.getFirst().doubtsItsClock()).isTrue();
      world.leap(Duration.ofHours(13));
      site.stop();
      site.start();
    }

    assertThat(machines.getFirst().doubtsItsClock()).isFalse();
    assertAllGoes();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aClockFarBehindTakesNoWritesUntilItIsSet(boolean restarts) throws IOException {
    open("1x1");
    skew(Duration.ofDays(-90));
    if (restarts) {
      site.stop();
      site.start();
    }
    world.leap(Duration.ofDays(2));

    assertThat(site.send(Call.s3("PUT", "/files/ruled")).text()).contains("ServiceUnavailable");
    assertThat(site.send(Call.swift("PUT", "/files/ruled")).status()).isEqualTo(503);
    assertThat(status("GET", "/files/ruled")).isEqualTo(200);
    assertInDoubt("writes are refused");

    skew(Duration.ZERO);
    assertThat(status("PUT", "/files/ruled")).isEqualTo(200);
    assertNothingGoes();
  }

  @Test
  void anOperatorConfirmsAClockThatWasSetBack() throws IOException {
    open("1x1");
    skew(YEAR);
    machines.getFirst().confirmClocks();
    site.must(Call.s3("PUT", "/files/new"));
    skew(Duration.ZERO);
    assertThat(status("PUT", "/files/newer")).isEqualTo(503);

    machines.getFirst().confirmClocks();

    site.must(Call.s3("PUT", "/files/newer"));
    assertIsOfToday("newer");
    site.stop();
    site.start();
    assertThat(status("PUT", "/files/newer")).isEqualTo(200);
    assertHealthy();
  }

  private void assertIsOfToday(String name) {
    String listing = site.must(Call.s3("GET", "/files?prefix=" + name)).text();
    assertThat(Instant.parse(Answer.element(listing, "LastModified")))
        .isBetween(world.time.instant().minusSeconds(60), world.time.instant().plusSeconds(1));
  }

  @Test
  void datesFollowTheClockAgainAndAnOverwrittenObjectIsModified() throws IOException {
    open("1x1");
    skew(YEAR);
    site.must(Call.s3("PUT", "/files/cached").document("old"));
    String future =
        site.must(Call.s3("GET", "/files/cached")).header("last-modified").orElseThrow();
    skew(Duration.ZERO);
    String shown = site.must(Call.s3("GET", "/files/cached")).header("last-modified").orElseThrow();

    site.must(Call.s3("PUT", "/files/new"));
    site.must(Call.s3("PUT", "/files/cached").document("new"));

    assertIsOfToday("new");
    assertThat(HttpDate.parse(shown).orElseThrow())
        .isLessThanOrEqualTo(world.time.instant().getEpochSecond());
    for (String date : List.of(future, shown)) {
      for (Call get :
          List.of(Call.s3("GET", "/files/cached"), Call.swift("GET", "/files/cached"))) {
        assertThat(site.send(get.with("If-Modified-Since", date)).text()).isEqualTo("new");
      }
    }
    assertThat(
            site.send(Call.swift("GET", "/files/kept").with("If-Modified-Since", future)).status())
        .isEqualTo(304);
  }

  /// The object keeps the date of the one that it replaces, which is after its own expiry.
  private Call openWithAnExpiringObjectInTheFuture() throws IOException {
    open("3x1");
    skew(YEAR);
    site.must(Call.s3("PUT", "/files/late").document("old"));
    skew(Duration.ZERO);
    site.must(Call.swift("PUT", "/files/late").with("X-Delete-After", 86_400).document("new"));
    return Call.swift("GET", "/files/late");
  }

  @Test
  void aDateInTheFutureExpiresNothingForAPost() throws IOException {
    Call get = openWithAnExpiringObjectInTheFuture();

    assertThat(site.send(Call.swift("POST", "/files/late")).status()).isEqualTo(202);

    site.live(Duration.ofDays(3));
    assertThat(site.must(get).text()).isEqualTo("new");
  }

  @Test
  void aDateInTheFutureExpiresNothingForACondition() throws IOException {
    Call get = openWithAnExpiringObjectInTheFuture();

    for (Call put : List.of(Call.s3("PUT", "/files/late"), Call.swift("PUT", "/files/late"))) {
      assertThat(site.send(put.with("If-None-Match", "*")).status()).isEqualTo(412);
    }

    assertThat(site.must(get).text()).isEqualTo("new");
  }

  @Test
  void aDateInTheFutureExpiresNothingForADelete() throws IOException {
    Call get = openWithAnExpiringObjectInTheFuture();

    assertThat(site.send(Call.swift("DELETE", "/files/late")).status()).isEqualTo(204);

    assertThat(site.send(get).status()).isEqualTo(404);
  }

  @Test
  void aDateInTheFutureEndsNoLock() throws IOException {
    open("3x1");
    skew(YEAR);
    site.must(Call.s3("PUT", "/vault/ruled").document("late"));

    skew(Duration.ZERO);

    assertNothingGoes();
  }

  @Test
  void anObjectWithADateInTheFutureExpiresInTime() throws IOException {
    Call get = openWithAnExpiringObjectInTheFuture();

    site.live(Duration.ofDays(3));

    assertThat(site.send(get).status()).isEqualTo(404);
    assertThat(site.send(Call.swift("POST", "/files/late")).status()).isEqualTo(404);
    assertThat(listed()).doesNotContain("late");
  }

  @ParameterizedTest
  @ValueSource(ints = {365, -90})
  void oneWrongClockFailsNoRequestAtTheOthers(int days) throws IOException {
    open("3x1");
    machines.getLast().skew(Duration.ofDays(days));

    for (int i = 0; i < 20; i++) {
      Machine writer = machines.get(i % 2);
      Machine reader = machines.get(1 - i % 2);
      // The replica beside the wrong clock misses bodies that are too large for a link.
      byte[] body = new byte[100_000 + i];
      Call put = Call.s3("PUT", "/files/kept").body(body);
      assertThat(site.site.client().send(writer, put).status()).isEqualTo(200);
      Answer read = site.site.client().send(reader, Call.s3("GET", "/files/kept"));
      assertThat(read.body()).as(world.log::last).hasSameSizeAs(body);
      assertThat(site.site.client().send(reader, Call.s3("GET", "/files")).status()).isEqualTo(200);
    }
    assertNothingGoes();
    assertThat(site.site.client().send(machines.getLast(), Call.s3("GET", "/files/ruled")).status())
        .as("the others refuse that machine on open links, too")
        .isEqualTo(503);

    skew(Duration.ZERO);
    site.runServices();
    assertHealthy();
  }

  @ParameterizedTest
  @ValueSource(strings = {"1x1", "1x3", "3x2"})
  void machinesThatWereAllOffForAMonthServeAtOnce(String disks) throws IOException {
    open(disks);
    site.stop();
    world.leap(MONTH);

    site.startTogether();

    assertThat(status("GET", "/files/kept")).as(world.log::last).isEqualTo(200);
    assertThat(status("PUT", "/files/kept")).isEqualTo(200);
    assertNothingGoes();
    assertInDoubt("later than expected");
    machines.getFirst().confirmClocks();
    assertAllGoes();
  }

  @Test
  void aTimeThatIsConfirmedBeforeTheFirstPassRefusesNoDisk() throws IOException {
    open("3x1");
    site.stop();
    world.leap(MONTH);
    site.startTogether();
    machines.getFirst().confirmClocks();
    site.stop();

    site.startTogether();

    assertAllGoes();
  }

  @Test
  void aMachineThatWasOffForDaysTakesTheTimeOfTheOthers() throws IOException {
    open("3x1");
    machines.getLast().stop();
    site.live(Duration.ofDays(3));

    machines.getLast().start();

    world.await("belief", () -> !machines.getLast().doubtsItsClock());
    assertThat(site.complaints()).noneMatch(one -> one.startsWith("CLOCK_"));
  }

  /// It starts first, so that nobody can tell it at once.
  @ParameterizedTest
  @ValueSource(ints = {0, 30})
  void aMachineThatWasAwayWhileTheOthersServedIsRefused(int daysOfRest) throws IOException {
    open("3x1");
    Machine away = machines.getLast();
    away.stop();
    site.live(Duration.ofDays(12));
    site.stop();
    world.leap(Duration.ofDays(daysOfRest));
    String lastPass = Files.readString(away.disks.getFirst().resolve("object.last-pass"));

    away.launch();
    world.leap(Duration.ofMinutes(1));
    machines.get(0).launch();
    machines.get(1).launch();
    machines.subList(0, 2).forEach(Machine::awaitReady);
    machines.getFirst().confirmClocks();
    world.await("belief", () -> !away.doubtsItsClock());
    away.stop();
    away.launch();

    assertThat(site.complaints()).anyMatch(one -> one.startsWith("DISK_REFUSED"));
    assertThat(away.disks.getFirst().resolve("object.last-pass")).hasContent(lastPass);
    assertThat(status("GET", "/files/kept")).isEqualTo(200);
  }

  @Test
  void aDiskThatWasAwayBeforeAllStoppedIsRefused() throws IOException {
    open("3x2");
    // An empty disk would be welcome at any age.
    for (int i = 0; i < 40; i++) {
      site.must(Call.s3("PUT", "/vault/" + i).document("filling"));
    }
    site.stop();
    Path pass = site.disks().getLast().resolve("object.last-pass");
    Files.writeString(pass, world.time.instant().minus(Duration.ofDays(8)) + "\n");
    world.leap(MONTH);

    site.startTogether();

    world.await(
        "all other disks",
        () ->
            machines.getFirst().status().devices().stream()
                    .filter(device -> device.state().equals("online"))
                    .count()
                >= 5);
    site.runServices();
    assertThat(site.complaints()).filteredOn(one -> one.startsWith("DISK_REFUSED")).hasSize(1);
    assertThat(status("GET", "/files/kept")).isEqualTo(200);
  }
}
