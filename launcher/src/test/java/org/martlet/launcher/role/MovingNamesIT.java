package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.Register;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.Tags;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.WriteCondition;
import org.martlet.storageservice.scope.ScopeKeys;

/// While a ring moves a name, any device may lack it, and any other may fail.
class MovingNamesIT extends LayersCase {
  private static final String COLOR = "X-Object-Meta-Color";

  private enum Change {
    METADATA,
    TAGS,
    CONDITIONAL_PUT,
    CONDITIONAL_DELETE
  }

  @ParameterizedTest
  @EnumSource
  void oneFailedDeviceFailsNoChange(Change change) throws Exception {
    for (int lacks = 0; lacks < 4; lacks++) {
      for (int fails = 0; fails < 4; fails++) {
        path =
            ObjectPath.object("a", "c", "%s, d%d lacks, d%d fails".formatted(change, lacks, fails));
        devices.reset();
        devices.move(0, 1, 3);
        proxyWithout(lacks);
        String etag = write(object(), Body.of(content(10))).etag();
        proxyWithout(fails);
        try {
          make(change, WriteCondition.is(etag));
        } catch (Failure failure) {
          throw new AssertionError(path.object(), failure);
        }
      }
    }
  }

  @Test
  void aHandoverBetweenTwoAnswersHidesNoObjectFromIfNoneMatch() throws Exception {
    handOverAfterTheNextAnswer(content(10));

    fails(
        Failure.Kind.CONDITION,
        () -> write(object().onlyIf(Optional.of(WriteCondition.ABSENT)), Body.of(content(20))));

    assertThat(bytes(read(Reading.content()))).isEqualTo(content(10));
  }

  @Test
  void aHandoverBetweenTwoAnswersHidesNoObjectFromIfMatch() throws Exception {
    handOverAfterTheNextAnswer(content(10));

    write(
        object().onlyIf(Optional.of(WriteCondition.is(Md5.hex(content(10))))),
        Body.of(content(20)));

    assertThat(bytes(read(Reading.content()))).isEqualTo(content(20));
  }

  /// The new primary answers before the object arrives, and the former one after it has gone.
  private void handOverAfterTheNextAnswer(byte[] body) {
    devices.reset();
    devices.place(0);
    devices.move(3);
    cluster = devices.proxy(Consistency.STRONG);
    layers = layers(ScopeKeys.NONE);
    Headers headers =
        Headers.of(
            "X-Timestamp",
            Timestamp.of(Instant.now().minusSeconds(9)).internal(),
            "Content-Type",
            "a/b");
    BackendRequest put =
        BackendRequest.of("PUT", path, headers, "tx").withBody(() -> Body.of(body));
    devices.afterAnswer.put(
        3, () -> cluster.client().send(devices.node(3), 0, put).response().get());
  }

  /// It does not know yet that the device fails.
  private void proxyWithout(int device) {
    devices.refuses = request -> request.contains(" /d" + device + "/");
    cluster = devices.proxy(Consistency.STRONG);
    layers = layers(world);
  }

  private void make(Change change, WriteCondition isUnchanged) throws Exception {
    switch (change) {
      case METADATA -> {
        post(Headers.of(COLOR, "red"));
        assertThat(read(Reading.head()).attributes().get(COLOR)).isEqualTo("red");
      }
      case TAGS -> {
        layers.tags().replace(caller(), path, Optional.empty(), Tags.parse("a=b"));
        assertThat(read(Reading.head()).head().register(Register.TAGS)).isEqualTo("a=b");
      }
      case CONDITIONAL_PUT -> {
        write(object().onlyIf(Optional.of(isUnchanged)), Body.of(content(20)));
        assertThat(bytes(read(Reading.content()))).isEqualTo(content(20));
      }
      case CONDITIONAL_DELETE -> {
        layers.objects().delete(caller(), path, Optional.of(isUnchanged));
        fails(Failure.Kind.MISSING, () -> read(Reading.head()));
      }
    }
  }
}
