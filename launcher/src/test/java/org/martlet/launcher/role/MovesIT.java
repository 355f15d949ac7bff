package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.martlet.storageservice.object.Mover.Result.DEVICES_AWAY;
import static org.martlet.storageservice.object.Mover.Result.IN_PLACE;
import static org.martlet.storageservice.object.Mover.Result.MISSING;
import static org.martlet.storageservice.object.Mover.Result.MOVED;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Response;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.container.CustomerKeyFailure;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.large.Manifest;
import org.martlet.storageservice.large.ManifestEntry;
import org.martlet.storageservice.object.Encrypter;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.Mover;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.WriteCondition;
import org.martlet.storageservice.seal.CustomerKey;
import org.martlet.storageservice.seal.Encryption;

/// Bodies move between policies in place, on real devices.
class MovesIT extends RewriteCase {
  private static final int CODED = 300_001;
  private static final int WITH_RECORD = -1;
  private static final CustomerKey KEY = new CustomerKey(content(CustomerKey.LENGTH));

  /// @return its ETag
  private String put(int size, Encryption encryption) throws Exception {
    NewObject object =
        new NewObject(Headers.of("Content-Type", "a/b", COLOR, "red"), Optional.empty());
    return layers
        .objects()
        .write(CALLER, path, object.encrypted(encryption), Body.of(content(size)))
        .etag();
  }

  private Mover.Result transition(String storageClass) throws Exception {
    return layers
        .mover()
        .transition(
            path,
            VersionId.NULL,
            ObjectHead.of(stored(1)).data(),
            Optional.of(storageClass).filter(name -> !name.equals("STANDARD")),
            budget);
  }

  private Mover.Result settle() throws Exception {
    return layers.mover().settle(path, VersionId.NULL, budget);
  }

  private int bodyPolicy() throws Exception {
    return CodedBody.in(stored(1)).map(CodedBody::policy).orElse(WITH_RECORD);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, SHORT, CODED})
  void clientsSeeOnlyTheClassChangeAndNoKeyIsNeeded(int size) throws Exception {
    put(size);
    post("blue");
    tag();
    ObjectHead before = shows(size, "blue").head();
    for (int round = 0; round < 2; round++) {
      for (String name : List.of("WARM", "STANDARD", "COLD")) {
        keys.areAway = true;
        assertThat(transition(name)).isEqualTo(MOVED);
        assertThat(transition(name)).isEqualTo(IN_PLACE);
        assertThat(settle()).isEqualTo(IN_PLACE);
        keys.areAway = false;
        Found found = shows(size, "blue");
        assertThat(found.head().hasSameClocks(before)).isTrue();
        assertThat(found.attributes().getOr(Attributes.STORAGE_CLASS, "STANDARD")).isEqualTo(name);
        assertThat(bodyPolicy())
            .isEqualTo(size < CODED ? WITH_RECORD : List.of("", "COLD", "WARM").indexOf(name));
      }
      encrypt();
      assertThat(shows(size, "blue").isEncrypted()).isTrue();
      assertThat(transition("COLD")).isEqualTo(IN_PLACE);
    }
  }

  @Test
  void itFollowsItsBucketAndItsEtagStillMeetsAClaim() throws Exception {
    put(CODED);
    assertThat(settle()).isEqualTo(IN_PLACE);
    buckets.settings.put(ListingAttributes.BODY_POLICY, "1");
    assertThat(settle()).isEqualTo(MOVED);
    assertThat(bodyPolicy()).isEqualTo(1);
    Timestamp replaced = shows(CODED, "red").head().data();

    put(SHORT, Optional.of(WriteCondition.is(Md5.hex(content(CODED)))));

    assertThat(
            layers.mover().transition(path, VersionId.NULL, replaced, Optional.of("WARM"), budget))
        .isEqualTo(MISSING);
    layers.objects().delete(CALLER, path);
    assertThat(settle()).isEqualTo(MISSING);
  }

  @ParameterizedTest
  @ValueSource(ints = {SHORT, CODED})
  void anObjectWithSseCMovesWithoutItsKeyAndStillNeedsIt(int size) throws Exception {
    String etag = put(size, Encryption.customer(KEY));
    Reading withKey = Reading.content().withCustomerKey(Optional.of(KEY));

    keys.areAway = true;
    buckets.settings.put(ListingAttributes.BODY_POLICY, "2");
    assertThat(settle()).isEqualTo(size == CODED ? MOVED : IN_PLACE);
    assertThat(transition("COLD")).isEqualTo(MOVED);
    keys.areAway = false;

    assertThat(encrypt()).isEqualTo(Encrypter.Result.ENCRYPTED_BEFORE);
    Found found = layers.objects().read(CALLER, path, withKey);
    assertThat(new BlockingBody(found.body()).readAll(size)).isEqualTo(content(size));
    assertThat(found.head().etag()).isEqualTo(etag);
    assertThat(found.attributes().get(COLOR)).isEqualTo("red");
    assertThatThrownBy(() -> shows(size, "red")).isInstanceOf(CustomerKeyFailure.class);
  }

  @Test
  void anExpiredObjectMovesAndStaysExpired() throws Exception {
    put(CODED);
    layers.objects().updateMetadata(CALLER, path, Headers.of(Attributes.DELETE_AT, "1000000000"));
    assertThat(transition("COLD")).isEqualTo(MOVED);
    assertThatThrownBy(() -> shows(CODED, "red")).isInstanceOf(Failure.class);
  }

  @Test
  void aBodyThatIsEncryptedWhileDevicesAreAwayIsReportedWithItsOldDate() throws Exception {
    put(CODED);
    transition("COLD");
    devices.refuses = request -> request.matches("PUT /d./fragments.*");
    encrypt();
    assertThat(bodyPolicy()).isEqualTo(WITH_RECORD);
    assertThat(misplaced).containsEntry(path, ObjectHead.of(stored(1)).data());
  }

  @Test
  void withoutEnoughDevicesForFragmentsNothingIsRewritten() throws Exception {
    put(CODED);
    String state = stored(1).get(BackendHeaders.STATE);
    without(2, 3);

    assertThat(transition("COLD")).isEqualTo(DEVICES_AWAY);

    assertThat(stored(1).get(BackendHeaders.STATE)).isEqualTo(state);
  }

  /// Nothing else checks ciphertext, since a reader with the key would notice.
  @ParameterizedTest
  @ValueSource(ints = {SHORT, LONG, CODED})
  void bytesThatWereDamagedOnTheirWayAreNotCommitted(int size) throws Exception {
    put(size);
    encrypt();
    devices.onItsWay =
        Optional.of(
            response -> {
              byte[] bytes = Bodies.readAll(response.body(), 2 * size).join();
              bytes[size / 2] ^= 1;
              return new Response(response.status(), response.headers(), Body.of(bytes));
            });

    assertThatThrownBy(() -> transition("COLD")).hasMessageContaining("CRC-32C");

    devices.reset();
    assertThat(shows(size, "red").attributes().get(Attributes.STORAGE_CLASS)).isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"clear", "SSE-S3", "SSE-C"})
  void aManifestShowsItsClassOnlyAfterItsPartsHaveMoved(String mode) throws Exception {
    Optional<CustomerKey> key = Optional.of(KEY).filter(any -> mode.equals("SSE-C"));
    Encryption encryption =
        key.<Encryption>map(Encryption::customer)
            .orElse(mode.equals("clear") ? Encryption.NONE : Encryption.SERVER_KEY);
    ObjectPath whole = path;
    ObjectPath part = ObjectPath.object(UploadNames.account("a"), "c~parts-0", "part-" + mode);
    path = part;
    String etag = put(CODED, encryption);
    path = whole;
    ManifestEntry entry =
        new ManifestEntry.Segment(
            part.container(),
            part.object(),
            CODED,
            etag,
            "a/b",
            0,
            Optional.empty(),
            false,
            Optional.empty());
    Headers attributes = Headers.of("Content-Type", "a/b", Attributes.UPLOAD_ID, "id");
    layers
        .large()
        .write(
            CALLER,
            whole,
            Manifest.of(List.of(entry)),
            new NewObject(attributes, Optional.empty()).encrypted(encryption));
    keys.areAway = true;
    without(2, 3);
    assertThat(transition("COLD")).isEqualTo(DEVICES_AWAY);
    assertThat(stored(1).get(Attributes.STORAGE_CLASS)).isNull();
    without();

    assertThat(transition("COLD")).isEqualTo(MOVED);

    keys.areAway = false;
    Found found = layers.objects().read(CALLER, whole, Reading.content().withCustomerKey(key));
    assertThat(new BlockingBody(found.body()).readAll(CODED)).isEqualTo(content(CODED));
    assertThat(found.attributes().get(Attributes.STORAGE_CLASS)).isEqualTo("COLD");
    assertThat(bodyPolicy()).isEqualTo(WITH_RECORD);
    path = part;
    assertThat(bodyPolicy()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"ENCRYPTED, true", "ENCRYPTED, false", "COLD, true", "COLD, false"})
  void aDownloadResumesOnlyFromAReplicaThatStillHasItsForm(String form, boolean oneHasIt)
      throws Exception {
    put(CODED);
    without(2);
    CompletableFuture<Chunk> rest = new CompletableFuture<>();
    int sent = 100_000;
    devices.onItsWay =
        Optional.of(
            response -> {
              byte[] first = Arrays.copyOf(Bodies.readAll(response.body(), CODED).join(), sent);
              AtomicBoolean hasBegun = new AtomicBoolean();
              return new Response(
                  200,
                  response.headers(),
                  Bodies.pulling(
                      CODED,
                      () ->
                          hasBegun.getAndSet(true)
                              ? rest
                              : CompletableFuture.completedFuture(Chunk.of(first)),
                      () -> {}));
            });
    InputStream download =
        new BlockingBody(layers.objects().read(CALLER, path, Reading.content()).body()).stream();
    assertThat(download.readNBytes(sent)).isEqualTo(Arrays.copyOf(content(CODED), sent));
    devices.reset();
    without(oneHasIt ? 2 : 3);
    assertThat((Object) (form.equals("ENCRYPTED") ? encrypt() : transition(form)))
        .isIn(MOVED, Encrypter.Result.ENCRYPTED_NOW);
    without();

    rest.completeExceptionally(new HttpFault(HttpFault.Kind.CLOSED, "the device breaks off"));

    if (oneHasIt) {
      assertThat(download.readAllBytes())
          .isEqualTo(Arrays.copyOfRange(content(CODED), sent, CODED));
    } else {
      assertThatThrownBy(download::read).isInstanceOf(IOException.class);
    }
  }
}
