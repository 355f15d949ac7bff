package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.reflect.Reflection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.background.segments.SegmentScan;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.common.mirror.MirrorRule.Option;
import org.martlet.common.mirror.MirrorTarget;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.LockableVersion;
import org.martlet.common.runtime.Waiting;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.object.ForeignWrites.Slot;
import org.martlet.storageservice.object.Objects.NewObject;

/// What lifecycle rules, the expirer and clients may do to the two ends of a mirror.
@Tag("sites")
class MirroredBucketsIT extends MirrorCase {
  private static final Headers RULE =
      Headers.of(ListingAttributes.LIFECYCLE, "id=r&on=true&form=single&old=30");

  private int controls;

  private String putOld(ObjectPath into, int daysAgo, String... fields) throws Exception {
    var clock =
        new Timestamp(
            Timestamp.of(Instant.now().minus(Duration.ofDays(daysAgo))).ticks(),
            LockableVersion.offset(7, false));
    service
        .layers()
        .foreign()
        .put(
            caller(),
            new Slot(in(into, "o"), any -> {}, clock, true),
            new NewObject(Headers.of(fields).set("Content-Type", "a/b"), Optional.empty()),
            Body.empty());
    return clock.internal();
  }

  /// The second removal in other buckets shows that a whole pass has gone by.
  private void applyRule(ObjectPath to) throws Exception {
    service.containers().update(caller(), to, RULE);
    for (int i = 0; i < 2; i++) {
      ObjectPath other = create("control" + controls++);
      String old = putOld(other, 100);
      putOld(other, 99);
      service.containers().update(caller(), other, RULE);
      Waiting.await("the rule's removal", () -> !look(other, "o", old).isLive());
    }
  }

  private Mirror storeMirror(ObjectPath from, ObjectPath into, Option... options) throws Exception {
    return service
        .mirrors()
        .replace(
            caller(),
            from,
            Set.of(MirrorTarget.Kind.MARTLET),
            Map.of(to("", into), List.of(MirrorRule.forAll(options))))
        .getFirst();
  }

  @Test
  void rulesLeaveAVersionUntilItIsSent() throws Exception {
    pair(List.of());
    service.containers().update(caller(), target, Headers.of("X-Container-Meta-Quota-Count", "0"));
    String old = putOld(source, 100);
    putOld(source, 99);
    mirror = storeMirror(source, target, Option.EXISTING);
    applyRule(source);
    assertThat(look(source, "o", old).isLive()).isTrue();
    service.containers().update(caller(), target, Headers.of("X-Container-Meta-Quota-Count", ""));
    service.mirroring().send(caller(), subject("o", old));
    Waiting.await("the rule's removal", () -> !look(source, "o", old).isLive());
    assertThat(look(target, "o", old).isLive()).isTrue();
  }

  @Test
  void anOldDateDoesNotHastenTheRulesOfTheDestination() throws Exception {
    pair(List.of(Option.EXISTING));
    String old = putOld(source, 100);
    assertArrives("o", old);
    assertArrives("o", putOld(source, 99));
    applyRule(target);
    assertThat(look(target, "o", old).isLive()).isTrue();
  }

  @Test
  void aReplicaWaitsForItsSourceToExtendOrCarryOutAnExpiry() throws Exception {
    pair(List.of());
    String id = put("o", BODY, "X-Delete-At", "4000000000");
    String past = Long.toString(Instant.now().getEpochSecond());
    forger = text -> text.replace("4000000000", past);
    copy("o", id);
    for (int i = 0; i < 2; i++) {
      ObjectPath other = create("control" + controls++);
      putOld(other, 1, Attributes.DELETE_AT, past);
      Waiting.await("the expirer", () -> get(other).isEmpty());
    }
    assertThat(there("GET", "/o").statusCode()).isEqualTo(404);
    send("POST", source + "/o", "", "X-Delete-At", "4100000000");
    copy("o", id);
    assertThat(get(target + "/o")).isEqualTo(BODY);

    send("POST", source + "/o", "", "X-Delete-After", "2");
    Waiting.await("the expirer", () -> look(source, "o", id).hideAt() == 0);
    assertArrives("o", id);
    assertSameVersions();
  }

  @Test
  void segmentsStayWhileTheirManifestMayStillCome() throws Exception {
    pair(List.of());
    send("PUT", "/AUTH_test/segments", "");
    send("PUT", "/AUTH_test/segments/1", BODY);
    SegmentScan scan =
        SegmentScan.of(devices, ObjectPath.container("AUTH_test", "segments"), 1, runtime.clock())
            .orElseThrow();
    assertThatThrownBy(() -> scan.find(Instant.MAX, found -> {}))
        .hasMessageContaining("is a destination of bucket replication");
  }

  @Test
  void unreadableObjectsDoNotEndTheComparisonWithTheDestinationsListing() throws Exception {
    pair(List.of());
    copy("bad", put("bad", BODY));
    send("PUT", target + "/own", BODY);
    Caller failing =
        Reflection.newProxy(
            Caller.class,
            (self, method, arguments) -> {
              throw Failure.unavailable("a fault of the test");
            });
    assertThat(destination.surplus(failing, source, mirror, "").found())
        .map(found -> found.name() + " " + found.how().kind())
        .containsExactly("bad DIFFERENT", "own DIFFERENT");
  }

  @Test
  void aBucketThatSendsRemovalsIsDeletedAfterItsMirror() throws Exception {
    pair(List.of());
    Mirror stored = storeMirror(source, target, Option.REMOVALS);
    assertThatThrownBy(() -> service.containers().delete(caller(), source))
        .hasMessageContaining("replicates removals");
    assertThat(s3("DELETE", "/", "").body()).contains("replicates removals");
    service.mirrors().remove(caller(), source, stored);
    send("DELETE", source, "");
  }

  @Test
  void onlyTheHomeDecidesUntilTheOtherSideGivesItUp() throws Exception {
    pair(List.of(), ListingAttributes.OBJECT_LOCK, "ENABLED");
    storeMirror(source, target);
    Mirror back = storeMirror(target, source);
    put("first", BODY, "If-None-Match", "*");
    send("PUT", target + "/plain", BODY);
    assertThat(request("PUT", "/v1" + target + "/o", "", "If-None-Match", "*").statusCode())
        .isEqualTo(403);
    assertThatThrownBy(
            () ->
                service
                    .layers()
                    .locks()
                    .hold(caller(), in(target, "plain"), Optional.empty(), true))
        .hasMessageContaining("its home bucket, " + source.container());
    service.mirrors().breakOff(caller(), target, back);
    send("PUT", target + "/o", BODY, "If-None-Match", "*");
  }
}
