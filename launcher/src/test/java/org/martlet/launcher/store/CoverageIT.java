package org.martlet.launcher.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.martlet.common.http.Headers;
import org.martlet.common.http.QueryString;
import org.martlet.common.job.StoredJobs;
import org.martlet.jobs.wiring.Jobs;
import org.martlet.launcher.store.steps.Run;
import org.martlet.launcher.store.steps.Service;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Loop;
import org.martlet.proxyserver.s3.operation.S3Operation;
import org.martlet.proxyserver.s3.operation.Scope;

/// Fails if a service, a job or an operation that changes objects has no step in [WholeStoreIT].
/// The product says what there is, and a tour of the steps shows what they reach.
@Tag("store")
@Tag("short")
@Isolated
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CoverageIT {
  /// Settings of buckets under which no object is written or removed. The second site gets
  /// `REPLICATE_OBJECT` from the mirror.
  private static final Pattern S3_WITHOUT_STEP =
      Pattern.compile(
          "(PUT|DELETE)_(PUBLIC_ACCESS_BLOCK|BUCKET_(TAGGING|ACL|POLICY|OWNERSHIP_CONTROLS|CORS"
              + "|WEBSITE|ENCRYPTION|NOTIFICATION_CONFIGURATION|LOGGING|REQUEST_PAYMENT))"
              + "|DELETE_BUCKET_INVENTORY_CONFIGURATION|REPLICATE_OBJECT");

  /// How to tell each of Swift's changes.
  private static final Map<String, String> SWIFT =
      Map.ofEntries(
          Map.entry("SET", "POST /v1/\\w+/\\w+ "),
          Map.entry("REMOVE", "DELETE /v1/\\w+/\\w+ "),
          Map.entry("DELETE_MANY", "bulk-delete"),
          Map.entry("EXTRACT", "extract-archive"),
          Map.entry("PUT", "PUT \\S+/plain/a \\{X-Object-Meta-Note=first}"),
          Map.entry("PUT_MANIFEST", "manifest=put"),
          Map.entry("PUT_COPY", "X-Copy-From"),
          Map.entry("COPY", "COPY .*Destination"),
          Map.entry("MAKE_CURRENT", "PUT .*version-id"),
          Map.entry("POST", "POST \\S+/plain/a "),
          Map.entry("DELETE", "DELETE \\S+/plain/a "),
          Map.entry("DELETE_VERSION", "DELETE .*version-id"),
          Map.entry("DELETE_LARGE", "manifest=delete"));

  private final List<Call> calls = new ArrayList<>();
  private final List<Loop> loops = new ArrayList<>();
  private final List<String> steps = new ArrayList<>();

  /// On a slow host, a request may get 503. Then a further tour has to show that it is reached.
  @BeforeAll
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void takeTheTour() throws IOException {
    for (int tours = 0; tours < 3; tours++) {
      Run tour = Run.replay(Files.readAllLines(Path.of("src/test/resources/store/tour.steps")));
      assertThat(tour.broken()).as(tour::report).isEmpty();
      if (!tour.hasTimedOut()) {
        calls.addAll(tour.calls());
        loops.addAll(tour.loops());
        steps.addAll(tour.script);
        if (!tour.hasMetServerErrors()) {
          return;
        }
      }
    }
  }

  @Test
  void everyLoopOfAServiceOrJobHasAStep() {
    assertThat(loops)
        .isNotEmpty()
        .filteredOn(loop -> Stream.of(Service.values()).noneMatch(service -> service.runs(loop)))
        .extracting(Loop::name)
        .isEmpty();
  }

  @Test
  void everyKindOfJobIsStarted() {
    Map<String, String> starts =
        Map.of(
            "encryption",
            "encrypt-stored",
            "moves",
            "moves",
            "imports",
            "imports/other/copy",
            "restores",
            "restores",
            "mirrors",
            "verification");

    assertThat(Jobs.class.getRecordComponents())
        .filteredOn(kind -> StoredJobs.class.isAssignableFrom(kind.getType()))
        // Its step is a command.
        .filteredOn(kind -> !steps.contains(kind.getName() + " with=--bytes"))
        .isNotEmpty()
        .allSatisfy(kind -> assertAcknowledged(Call.Api.ADMIN, starts, kind.getName()));
  }

  @Test
  void everyChangeOfS3IsAcknowledged() {
    List<S3Operation> reached =
        calls.stream()
            .filter(call -> call.api() == Call.Api.S3)
            .map(CoverageIT::operation)
            .toList();

    assertThat(S3Operation.values())
        .filteredOn(
            one ->
                !one.isRead()
                    && !reached.contains(one)
                    && !S3_WITHOUT_STEP.matcher(one.name()).matches())
        .isEmpty();
  }

  private static S3Operation operation(Call call) {
    String[] target = (call.target() + "?").split("\\?", -1);
    Headers headers = new Headers();
    call.headers().forEach(headers::set);
    return S3Operation.of(
            call.method(),
            target[0].lastIndexOf('/') > 0 ? Scope.OBJECT : Scope.BUCKET,
            QueryString.parse(target[1]),
            headers)
        .orElseThrow();
  }

  @Test
  void everyChangeOfSwiftIsAcknowledged() throws ClassNotFoundException {
    for (Object change : Class.forName("org.martlet.proxyserver.swift.Change").getEnumConstants()) {
      assertAcknowledged(Call.Api.SWIFT, SWIFT, ((Enum<?>) change).name());
    }
  }

  private void assertAcknowledged(Call.Api api, Map<String, String> patterns, String what) {
    assertThat(patterns).containsKey(what);
    assertThat(calls)
        .as(what)
        .anyMatch(
            call ->
                call.api() == api
                    && Pattern.compile(patterns.get(what)).matcher(call.toString()).find());
  }
}
