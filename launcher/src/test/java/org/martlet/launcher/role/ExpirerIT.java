package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.background.ServiceStatus;
import org.martlet.background.backend.Place;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.CommandCodec;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.JudgedState;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.RemovalIntent;
import org.martlet.common.protocol.Standing;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.runtime.Waiting;

@Tag("repair")
@Tag("short")
class ExpirerIT extends ServiceCase {
  private final long end = inMinutes(30);
  private final Timestamp atEnd = Timestamp.of(Instant.ofEpochSecond(end));

  private void expiring(List<Integer> on) throws Exception {
    change(on, put(Versioning.NEVER, Map.of(), Attributes.DELETE_AT, "" + end), daysAgo(1));
  }

  private void removeExpiry(List<Integer> on) throws Exception {
    change(on, new DeviceCommand.Post(Optional.empty(), new Headers()), now());
  }

  private Place hiding() throws Exception {
    send("POST", bucket.path(), "", "X-Versions-Enabled", "true");
    Timestamp at = daysAgo(1);
    change(
        ALL,
        put(Versioning.ON, Map.of(), Attributes.HIDE_AT, "" + end, "X-Object-Meta-Color", "red"),
        at);
    return object.of(new VersionId(at));
  }

  @Test
  void theFirstPrimaryThatHasItDeletesWithTheExpiryAsTheClock() throws Exception {
    expiring(List.of(1, 2, 3));
    assertThat(expire(List.of(2, 3)).done()).isZero();
    assertThat(expire(List.of(1)).done()).isOne();
    assertThat(live(object)).isEmpty();
    assertThat(head(2, object).data()).isEqualTo(atEnd);
    Waiting.await("an empty listing", () -> get(bucket.path()).isEmpty());
  }

  @Test
  void anObjectStaysThroughTheGrace() throws Exception {
    change(ALL, put(Versioning.NEVER, Map.of(), Attributes.DELETE_AT, "" + inMinutes(59)), now());
    expire(ALL);
    assertThat(live(object)).isEqualTo(ALL);
  }

  @Test
  void anObjectThatIsNewerThanItsExpiryGoesToo() throws Exception {
    Timestamp written = now();
    change(ALL, put(Versioning.NEVER, Map.of(), Attributes.DELETE_AT, "" + inMinutes(-1)), written);
    expire(ALL);
    assertThat(head(1, object).data()).isEqualTo(written.nextTick());
  }

  @Test
  void aPrimaryAndAHandoffAreNoMajority() throws Exception {
    expiring(List.of(0, 1, 2, 3));
    removeExpiry(List.of(1, 2));
    arrives = request -> deviceOf(request) % 3 == 0;
    ServiceStatus status = expire(List.of(0));
    assertThat(live(object)).isEqualTo(ALL);
    assertThat(status.left()).isOne();
  }

  @Test
  void aDeviceWithoutAVoteMakesNoMajority() throws Exception {
    expiring(ALL);
    removeExpiry(List.of(2));
    standings.put(1, Standing.FILLING);
    arrives = request -> deviceOf(request) != 2;
    expire(List.of(0));
    assertThat(live(object)).isEqualTo(ALL);
  }

  @ParameterizedTest
  @ValueSource(strings = {"POST", "PUT", "DELETE"})
  void aChangeThatTheExecutorHasMissedCounts(String method) throws Exception {
    expiring(ALL);
    switch (method) {
      case "POST" -> removeExpiry(List.of(1, 2));
      case "PUT" -> change(List.of(1, 2), put(Versioning.NEVER, Map.of()), now());
      default -> change(List.of(1, 2), new DeviceCommand.Delete(Versioning.NEVER), now());
    }
    Future<?> deletion = before(ServiceCase::deletes, () -> {});
    expire(ALL);
    assertThat(deletion).isNotDone();
  }

  @Test
  void anotherPrimaryFinishesWhereverTheFirstIsCutOff() throws Exception {
    AtomicInteger left = new AtomicInteger(-1);
    for (int cut = 0; left.get() < 0; cut++) {
      newBucket();
      expiring(ALL);
      left.set(cut);
      arrives = request -> left.getAndDecrement() > 0;
      expire(List.of(0));
      arrives = request -> deviceOf(request) != 0;
      expire(List.of(1, 2));
      assertThat(live(object)).as("cut after %d", cut).isSubsetOf(0);
      assertThat(head(1, object).data()).isEqualTo(atEnd);
    }
  }

  @ParameterizedTest
  @CsvSource({"POST,false", "POST,true", "PUT,false", "PUT,true"})
  void whatIsAcknowledgedWhileTheExpirerStallsStays(String method, boolean hides) throws Exception {
    List<Integer> statuses = new ArrayList<>();
    for (int stall = 0; statuses.size() == stall; stall++) {
      newBucket();
      if (hides) {
        hiding();
      } else {
        expiring(ALL);
      }
      AtomicInteger left = new AtomicInteger(stall);
      Future<?> client =
          before(
              request -> left.getAndDecrement() == 0,
              () -> statuses.add(request(method, "/v1" + object.path(), "").statusCode()));
      expire(List.of(0));
      if (client.isDone() && statuses.getLast() < 300) {
        Waiting.await(
            "the object on all primaries after " + statuses, () -> live(object).equals(ALL));
      }
    }
    assertThat(statuses.subList(0, 4)).allMatch(status -> status < 300);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anUploadThatBeganBeforeTheExpiryStays(boolean hides) throws Exception {
    if (hides) {
      hiding();
    } else {
      expiring(ALL);
    }
    int size = 16 << 20;
    try (Socket client = beginUpload(object.path(), size + 1)) {
      // More than all buffers take, so the devices have consented.
      client.getOutputStream().write(new byte[size]);
      expire(ALL);
      client.getOutputStream().write(0);
      assertThat(client.getInputStream().readNBytes(12)).asString().endsWith("201");
    }
    expire(ALL);
    assertThat(send("HEAD", object.path(), "").headers().firstValueAsLong("Content-Length"))
        .hasValue(size + 1);
  }

  @Test
  void aWriteThatArrivesBehindTheTombstoneDoesNotCountAsOvertaken() throws Exception {
    expiring(ALL);
    expire(ALL);
    DeviceChange late = put(Versioning.NEVER, Map.of()).at(now()).withHeedsPromises(true);
    Body body = Body.of(BODY.getBytes(StandardCharsets.UTF_8));
    assertThat(
            changeOn(object.primaries().getFirst(), object, late, body)
                .headers()
                .get(BackendHeaders.PROMISED))
        .isEqualTo(atEnd.internal());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anExpiryThatKeepsItsVersionHidesOnlyThatAndEnds(boolean isCurrent) throws Exception {
    Place version = hiding();
    if (!isCurrent) {
      change(List.of(0, 1), put(Versioning.ON, Map.of()), now());
    }
    arrives = request -> deviceOf(request) == 2;
    assertThat(expire(List.of(2)).left()).isOne();
    arrives = request -> true;
    assertThat(expire(List.of(2)).done()).isOne();
    for (int id : ALL) {
      assertThat(head(id, version).hideAt()).isZero();
      assertThat(head(id, version).attributes().get("X-Object-Meta-Color")).isEqualTo("red");
      assertThat(head(id, object.of(new VersionId(atEnd))).isMarker()).isEqualTo(isCurrent);
    }
  }

  @Test
  void theExpiryOfTheVersionNullHidesNoLaterVersion() throws Exception {
    expiring(ALL);
    send("POST", bucket.path(), "", "X-Versions-Enabled", "true");
    send("PUT", object.path(), "later");
    assertThat(expire(ALL).done()).isOne();
    assertThat(live(object.of(VersionId.NULL))).isEmpty();
    assertThat(get(object.path())).isEqualTo("later");
  }

  @ParameterizedTest
  @ValueSource(strings = {BackendHeaders.INTENT, BackendHeaders.JUDGED, BackendHeaders.DEADLINES})
  void aMalformedConditionDeletesNothing(String field) throws Exception {
    expiring(ALL);
    ObjectHead head = head(0, object);
    Headers fields = CommandCodec.encode(new DeviceCommand.Delete(Versioning.NEVER).at(atEnd));
    RemovalIntent.of(head, RemovalIntent.Kind.END).write(fields);
    JudgedState.of(head).write(fields);
    for (String text : List.of("x", "a b c d", "1:x")) {
      assertThat(
              devices
                  .ask(object.primaries().getFirst(), object, "DELETE", fields.set(field, text))
                  .status())
          .isEqualTo(400);
    }
    assertThat(live(object)).isEqualTo(ALL);
  }
}
