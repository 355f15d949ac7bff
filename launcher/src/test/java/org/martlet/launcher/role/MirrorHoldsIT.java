package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.background.HoldLimit;
import org.martlet.background.HorizonWatch;
import org.martlet.common.http.Headers;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.common.mirror.MirrorStatus.MirrorState;
import org.martlet.common.mirror.MirrorTarget;
import org.martlet.common.mirror.Upstream;
import org.martlet.common.model.Timestamp;
import org.martlet.common.runtime.Timing;
import org.martlet.common.runtime.Waiting;
import org.martlet.jobs.wiring.Jobs;
import org.martlet.storageservice.container.ContainerInfo;

/// How long mirrors keep tombstones. The limit looks at the earliest hold of the cluster, so only
/// one test here stores a mirror.
@Tag("sites")
class MirrorHoldsIT extends MirrorCase {
  @Test
  void theDestinationLearnsWhatItsSourceWaitsFor() throws Exception {
    pair(List.of());
    Instant now = Instant.now();
    var chain = new Upstream(Timestamp.of(now.minus(Duration.ofDays(40))), List.of("5".repeat(16)));
    destination.hold(caller(), source, mirror, Timestamp.of(now), Optional.of(chain));
    ContainerInfo settings = service.containers().fresh(caller(), target);
    assertThat(settings.mirrors().inflows().getFirst().upstream(settings::header)).contains(chain);
  }

  @Test
  void aMirrorThatIsStuckForLongerThanTheLimitIsBroken() throws Exception {
    pair(List.of());
    service.containers().update(caller(), target, Headers.of("X-Container-Meta-Quota-Count", "0"));
    put("o", BODY);
    service
        .mirrors()
        .replace(
            caller(),
            source,
            Set.of(MirrorTarget.Kind.MARTLET),
            Map.of(to("", target), List.of(MirrorRule.forAll(MirrorRule.Option.EXISTING))));
    try (Jobs jobs = Jobs.over(service)) {
      jobs.mirrors().retry(source, service.mirrors().of(source).getFirst());
      Waiting.await(
          "a stuck walk",
          () ->
              jobs.mirrors().reports().of(source, name -> name).sending().getFirst().state()
                  == MirrorState.STUCK);
      assertThat(isBrokenAfter(89, jobs)).isFalse();
      assertThat(isBrokenAfter(91, jobs)).isTrue();
    }
  }

  private boolean isBrokenAfter(int days, Jobs jobs) throws Exception {
    var limit = new HoldLimit(Duration.ofDays(90), () -> jobs);
    Timing later = Timing.of(InstantSource.offset(runtime.clock(), Duration.ofDays(days)));
    try (var watch = new HorizonWatch(devices, limit, Duration.ZERO, later)) {
      watch.read();
    }
    return service.containers().fresh(caller(), source).mirrors().all().getFirst().broken();
  }
}
