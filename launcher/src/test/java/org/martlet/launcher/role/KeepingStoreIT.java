package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.DeviceCommand.Put;
import org.martlet.common.protocol.Transfer;
import org.martlet.common.protocol.Versioning;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.scope.ScopeKey;
import org.martlet.storageservice.scope.ScopeKeyId;
import org.martlet.storageservice.scope.ScopeKeys;
import org.martlet.storageservice.seal.CustomerKey;
import org.martlet.storageservice.seal.Encryption;

/// The proxy's layers over real devices: a copy onto itself keeps only the body that it has read.
class KeepingStoreIT extends LayersCase {
  private static final String COLOR = "X-Object-Meta-Color";
  private static final byte[] BODY = content(LARGEST);
  private static final byte[] OTHER = new byte[LARGEST];
  private static final CustomerKey KEY = new CustomerKey(content(32));

  @AfterEach
  void reset() {
    devices.reset();
  }

  private static NewObject summed(String color, Encryption how) {
    return object(COLOR, color, Attributes.CHECKSUM, "sum").encrypted(how);
  }

  private String put(byte[] body, Encryption how) throws InterruptedException {
    return write(summed("red", how), Body.of(body)).etag();
  }

  /// @return whether the body has stayed unread
  private boolean keeps(String etag, NewObject copy) throws InterruptedException {
    AtomicBoolean isUnread = new AtomicBoolean(true);
    Body source = Body.of(BODY);
    Body watched =
        Bodies.pulling(
            BODY.length,
            () -> {
              isUnread.set(false);
              return source.next();
            },
            source::close);
    write(copy.repeating(Optional.of(etag)), watched);
    return isUnread.get();
  }

  private void assertCopied(Reading how) throws Exception {
    Found found = read(how);
    assertThat(bytes(found)).isEqualTo(BODY);
    assertThat(found.attributes().get(COLOR)).isEqualTo("blue");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void rangesAndConditionsGiveWhatTheyGiveOfARealCopy(boolean encrypts) throws Exception {
    Encryption how = encrypts ? Encryption.SERVER_KEY : Encryption.NONE;
    String etag = write(summed("blue", how), Body.of(BODY)).etag();
    List<String> real = responses(etag);
    put(BODY, how);

    assertThat(keeps(etag, summed("blue", how))).isTrue();

    assertThat(responses(etag)).containsExactlyElementsOf(real);
  }

  @Test
  void aCustomersKeyMustBeTheSame() throws Exception {
    String etag = put(BODY, Encryption.customer(KEY));
    assertThat(keeps(etag, summed("blue", Encryption.customer(KEY)))).isTrue();
    assertCopied(Reading.content().withCustomerKey(Optional.of(KEY)));

    CustomerKey next = new CustomerKey(new byte[32]);
    assertThat(keeps(etag, summed("blue", Encryption.customer(next)))).isFalse();
    assertCopied(Reading.content().withCustomerKey(Optional.of(next)));
  }

  @Test
  void anotherScopeKeyOrModeEncryptsAnew() throws Exception {
    String etag = put(BODY, Encryption.SERVER_KEY);
    layers =
        layers(
            new ScopeKeys() {
              private final ScopeKey next =
                  new ScopeKey(new ScopeKeyId("000000000001"), content(32));

              @Override
              public ScopeKey forReading(ScopeKeyId id) {
                return id.equals(next.id()) ? next : world.key;
              }

              @Override
              public ScopeKey forWriting(ObjectPath bucket, Optional<String> kmsKeyId) {
                return next;
              }

              @Override
              public boolean isConfigured() {
                return true;
              }

              @Override
              public boolean encryptsAll() {
                return true;
              }
            });

    Encryption kms = new Encryption.Kms(Optional.empty(), Optional.empty(), false);
    for (Encryption how : List.of(Encryption.SERVER_KEY, kms, Encryption.NONE)) {
      assertThat(keeps(etag, summed("blue", how))).as("%s", how).isFalse();
      assertThat(keeps(etag, summed("blue", how))).as("%s", how).isTrue();
      assertCopied(Reading.content());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"put", "delete"})
  void aRivalBetweenTheReadAndTheWriteNeverGetsTheMetadata(String rival) throws Exception {
    String etag = put(BODY, Encryption.SERVER_KEY);
    world.meanwhile =
        () ->
            rival.equals("put")
                ? put(OTHER, Encryption.SERVER_KEY)
                : layers.objects().delete(caller(), path);

    assertThat(keeps(etag, summed("blue", Encryption.SERVER_KEY))).isFalse();

    assertCopied(Reading.content());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRivalThatComesEarlierDoesNotEither(boolean encrypts) throws Exception {
    Encryption how = encrypts ? Encryption.SERVER_KEY : Encryption.NONE;
    String etag = put(BODY, how);
    put(OTHER, how);

    assertThat(keeps(etag, summed("blue", how))).isFalse();

    assertCopied(Reading.content());
  }

  @Test
  void aDeviceKeepsOnlyTheBytesThatTheRecordDescribes() throws Exception {
    assertThat(send(Md5.hex(BODY), LARGEST, "sum")).isEqualTo(412);
    String etag = put(BODY, Encryption.NONE);

    assertThat(send(Md5.hex(OTHER), LARGEST, "sum")).isEqualTo(412);
    assertThat(send(etag, LARGEST - 1, "sum")).isEqualTo(412);
    assertThat(send(etag, LARGEST, "other")).isEqualTo(412);
    assertThat(send(etag, LARGEST, "sum")).isEqualTo(201);

    put(BODY, Encryption.SERVER_KEY);
    assertThat(send(etag, LARGEST, "sum")).isEqualTo(412);
    layers.objects().delete(caller(), path);
    assertThat(send(etag, LARGEST, "sum")).isEqualTo(412);
  }

  private int send(String md5, long size, String checksum) throws Exception {
    Headers attributes = object(Attributes.CHECKSUM, checksum).attributes();
    Put put =
        new Put(Versioning.NEVER, Optional.empty(), attributes, Map.of(), Transfer.kept(md5, size));
    Timestamp now = Timestamp.of(Instant.now());
    Response response =
        cluster
            .client()
            .send(devices.node(0), 0, BackendRequest.of(put.at(now), path, 0, "tx"))
            .response()
            .get();
    response.body().close();
    return response.status();
  }

  @Test
  void aDeviceThatHasAnEarlierBodyDoesNotCount() throws Exception {
    put(OTHER, Encryption.NONE);
    devices.refuses = request -> request.startsWith("PUT /d0/");
    String etag = put(BODY, Encryption.NONE);
    AtomicBoolean missesOne = new AtomicBoolean(true);
    devices.refuses = request -> request.startsWith("PUT /d1/") && missesOne.getAndSet(false);

    keeps(etag, summed("blue", Encryption.NONE));

    for (int away = 0; away < 3; away++) {
      String device = " /d" + away + "/";
      devices.refuses = request -> request.contains(device);
      assertCopied(Reading.content());
    }
  }
}
