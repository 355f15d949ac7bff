package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.FutureTask;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Md5;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.Transfer;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.storageservice.object.Encrypter;
import org.martlet.storageservice.object.WriteCondition;
import org.martlet.storageservice.seal.Encryption;

/// Encryption in place on real devices, with other changes between its read and its write.
class RewritesIT extends RewriteCase {
  @ParameterizedTest
  @ValueSource(ints = {SHORT, LONG})
  void itLosesToEveryChangeThatComesBetween(int size) throws Exception {
    put(size + 2);
    losesTo(() -> put(size + 1));
    losesTo(() -> put(size, Optional.of(WriteCondition.is(Md5.hex(content(size + 1))))));
    losesTo(() -> post("blue"));
    losesTo(this::tag);
    ObjectHead before = shows(size, "blue").head();
    losesTo(this::encrypt);

    assertThat(encrypt()).isEqualTo(Encrypter.Result.ENCRYPTED_BEFORE);
    assertThat(shows(size, "blue").head().hasSameClocks(before)).isTrue();
    put(size, Optional.of(WriteCondition.is(before.etag())));
    losesTo(() -> layers.objects().delete(CALLER, path));
    assertThat(encrypt()).isEqualTo(Encrypter.Result.MISSING);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, SHORT, LONG})
  void aReplicaThatWasAwayGetsTheNewFormAndNoHandoffDoes(int size) throws Exception {
    put(size);
    without(2);
    assertThat(encrypt()).isEqualTo(Encrypter.Result.ENCRYPTED_NOW);

    without(0);
    assertThat(shows(size, "red").encryption()).isEqualTo(Encryption.SERVER_KEY);
    assertThat(stored(2).get(COLOR)).isNull();
    assertThat(stored(3).get("ETag")).isNull();
  }

  @Test
  void twoRivalsThatEachReachOneReplicaEndWithOneForm() throws Exception {
    put(SHORT);
    rewriteOnly(0, 2);
    rewriteOnly(1, 2);
    without(2);
    assertThat(stored(0).get(Attributes.CRYPTO)).isNotEqualTo(stored(1).get(Attributes.CRYPTO));
    assertThat(ObjectHead.of(stored(0)).hasSameBody(ObjectHead.of(stored(1))))
        .as("a read may resume")
        .isFalse();

    shows(SHORT, "red");

    assertThat(stored(0).get(BackendHeaders.STATE)).isEqualTo(stored(1).get(BackendHeaders.STATE));
  }

  @Test
  void changesThatTheRewrittenReplicaMissedStayAndAreSealedNextTime() throws Exception {
    put(SHORT);
    rewriteOnly(0, 1);
    without(0);
    post("blue");
    tag();

    without(2);
    assertThat(shows(SHORT, "blue").encryption()).isEqualTo(Encryption.SERVER_KEY);
    assertThat(encrypt()).isEqualTo(Encrypter.Result.ENCRYPTED_NOW);

    assertThat(shows(SHORT, "blue").head().register(Register.TAGS)).isEqualTo("a=b");
    assertThat(stored(1).get(COLOR)).isNull();
  }

  @Test
  void aPostSucceedsIfARewriteComesAfterItsRead() throws Exception {
    put(SHORT);
    without(2);
    CyclicBarrier bothHaveAnswered = new CyclicBarrier(2, new FutureTask<>(this::encrypt));
    devices.afterAnswer.putAll(Map.of(0, bothHaveAnswered::await, 1, bothHaveAnswered::await));

    post("blue");

    assertThat(shows(SHORT, "blue").encryption()).isEqualTo(Encryption.SERVER_KEY);
    assertThat(stored(1).get(COLOR)).isNull();
  }

  @ParameterizedTest
  @ValueSource(ints = {SHORT, LONG})
  void contentWithAnotherMd5StaysAsItIs(int size) throws Exception {
    CRC32C crc = new CRC32C();
    crc.update(content(size));
    String other = Md5.hex(content(1));
    Transfer wrong = Transfer.known(new Transfer.Checksums(other, (int) crc.getValue()));
    for (int device = 0; device < 3; device++) {
      send(
          device,
          new DeviceCommand.Put(
              Versioning.NEVER,
              Optional.empty(),
              Headers.of("Content-Type", "a/b"),
              Map.of(),
              wrong),
          size);
    }

    assertThatThrownBy(this::encrypt).hasMessageContaining("MD5");

    for (int device = 0; device < 3; device++) {
      assertThat(stored(device).get("ETag")).isEqualTo(other);
    }
  }

  @Test
  void aDeviceRefusesAFormWithAnotherSizeOrExpiry() throws Exception {
    put(SHORT);
    Headers same = Headers.of("Content-Type", "a/b");

    assertThat(offer(same, SHORT + 1)).isEqualTo(422);
    assertThat(offer(same.copy().set(Attributes.DELETE_AT, 9_999_999_999L), SHORT)).isEqualTo(422);
    assertThat(offer(same, SHORT)).isEqualTo(201);
  }

  private int offer(Headers attributes, int size) throws Exception {
    return send(
        0,
        new DeviceCommand.Rewrite(
            VersionId.NULL,
            stored(0).get(BackendHeaders.STATE),
            attributes,
            Transfer.plain(Md5.hex(content(size)))),
        size);
  }
}
