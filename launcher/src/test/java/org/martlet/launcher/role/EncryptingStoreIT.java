package org.martlet.launcher.role;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.ManifestAppendix;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.container.Payer;
import org.martlet.storageservice.container.Tags;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.object.Objects.Stored;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.WriteCondition;
import org.martlet.storageservice.scope.ScopeKeys;
import org.martlet.storageservice.seal.CustomerKey;
import org.martlet.storageservice.seal.Encryption;

/// The proxy's layers over real devices: encrypted objects behave as plain ones do.
class EncryptingStoreIT extends LayersCase {
  private static final String COLOR = "X-Object-Meta-Color";
  private static final byte[] SHORT = content(100);
  private static final CustomerKey KEY = new CustomerKey(content(32));

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 65_519, 65_520, 65_521, 65_536, 131_040, LARGEST})
  void rangesAndConditionsGiveWhatTheyGiveWithoutEncryption(int size) throws Exception {
    byte[] body = content(size);
    NewObject object =
        object("x-object-meta-color", "r\u00e9d", COLOR, "too", "Cache-Control", "no-cache")
            .withLater(() -> Headers.of(Attributes.CHECKSUM, "sum"));
    write(object.encrypted(Encryption.NONE), Body.of(body));
    List<String> plain = responses(Md5.hex(body));

    Stored stored = write(object, size % 2 == 0 ? chunked(body) : Body.of(body));

    assertThat(stored.encryption()).isEqualTo(Encryption.SERVER_KEY);
    assertThat(stored.etag()).isEqualTo(Md5.hex(body));
    assertThat(responses(stored.etag())).containsExactlyElementsOf(plain);
    assertThat(heap.left()).isEqualTo(64 << 20);
  }

  @Test
  void aReadStartsAgainIfTheObjectIsReplacedBetweenItsRequests() throws Exception {
    write(object(), Body.of(content(LARGEST)));
    world.meanwhile = () -> write(object(), Body.of(new byte[LARGEST]));

    Found found = read(reading(Headers.of("If-None-Match", "other")));

    assertThat(bytes(found)).isEqualTo(new byte[LARGEST]);
    assertThat(found.head().etag()).isEqualTo(Md5.hex(new byte[LARGEST]));
  }

  @Test
  void aProxyWithoutKeysNeitherReadsNorAddsClearMetadata() throws Exception {
    write(object(), Body.of(SHORT));
    layers = layers(ScopeKeys.NONE);

    assertThatThrownBy(() -> read(Reading.content())).isInstanceOf(KeyFailure.class);
    assertThatThrownBy(() -> post(Headers.of(COLOR, "red"))).isInstanceOf(KeyFailure.class);
  }

  @Test
  void aPostOutlastsRivalsThatEncryptItsObjectAndThenDoNot() throws Exception {
    devices.place(0);
    cluster = devices.proxy(Consistency.STRONG);
    layers = layers(world);
    try {
      write(object().encrypted(Encryption.NONE), Body.of(SHORT));
      devices.afterAnswer.put(
          0,
          () -> {
            write(object(), Body.of(SHORT));
            return devices.afterAnswer.put(
                0, () -> write(object().encrypted(Encryption.NONE), Body.of(SHORT)));
          });

      post(Headers.of(COLOR, "red"));

      assertThat(devices.afterAnswer).isEmpty();
      assertThat(read(Reading.head().withoutKeys()).attributes().get(COLOR)).isEqualTo("red");
    } finally {
      devices.reset();
    }
  }

  @Test
  void conditionalChangesCompareTheEtagOfThePlaintext() throws Exception {
    String first =
        write(object().onlyIf(Optional.of(WriteCondition.ABSENT)), Body.of(SHORT)).etag();
    Optional<WriteCondition> isFirst = Optional.of(WriteCondition.is(first));
    String second = write(object().onlyIf(isFirst), Body.of(content(LARGEST))).etag();

    fails(Failure.Kind.CONDITION, () -> write(object().onlyIf(isFirst), Body.empty()));
    fails(Failure.Kind.CONDITION, () -> layers.objects().delete(caller(), path, isFirst));
    assertThat(bytes(read(Reading.content()))).isEqualTo(content(LARGEST));
    layers.objects().delete(caller(), path, Optional.of(WriteCondition.is(second)));
    fails(Failure.Kind.MISSING, () -> read(Reading.head()));
  }

  @Test
  void whatIsRefusedLeavesNothing() {
    NewObject wrongMd5 = object().with(object().attributes(), Optional.of("0".repeat(32)));

    fails(Failure.Kind.WRONG_DIGEST, () -> write(wrongMd5, Body.of(SHORT)));
    fails(Failure.Kind.WRONG_DIGEST, () -> write(wrongMd5, Body.of(content(LARGEST))));
    fails(Failure.Kind.TOO_LARGE, () -> write(object(), chunked(content(LARGEST + 1))));
    fails(Failure.Kind.INVALID, () -> write(object(Attributes.CRYPTO, "1"), Body.empty()));
    fails(Failure.Kind.INVALID, () -> write(object(Attributes.SLO_FLAG, "True"), Body.of(SHORT)));
    world.isAway = true;
    fails(Failure.Kind.UNAVAILABLE, () -> write(object(), Body.of(SHORT)));
    fails(Failure.Kind.MISSING, () -> read(Reading.head()));
    assertThat(heap.left()).isEqualTo(64 << 20);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, LARGEST})
  void metadataOfManyPiecesFitsIntoHeadersAndTrailers(int size) throws Exception {
    NewObject object = object();
    Headers most = object.attributes();
    for (int i = 0; i < 5; i++) {
      most.set(COLOR + i, ("" + i).repeat(8160));
    }
    write(
        object.encrypted(
            new Encryption.Kms(Optional.empty(), Optional.of("A".repeat(2048)), false)),
        Body.of(content(size)));
    Found found = read(Reading.content());
    assertThat(bytes(found)).hasSize(size);
    most.forEach((name, value) -> assertThat(found.attributes().get(name)).isEqualTo(value));

    post(most.set(COLOR + 4, "x".repeat(8160)));
    assertThat(read(Reading.head()).attributes().get(COLOR + 4)).isEqualTo("x".repeat(8160));
    post(new Headers());
    assertThat(read(Reading.head()).attributes().get(COLOR + 4)).isNull();
  }

  @Test
  void anUploadNeedsMemoryForOneFrameOnly() throws Exception {
    for (int other = 0; heap.left() > 200_000; other++) {
      heap.part(Payer.writersOf("other" + other)).take(heap.left() / 4);
    }
    write(object(), Body.of(content(LARGEST)));
    assertThat(bytes(read(Reading.content()))).isEqualTo(content(LARGEST));

    heap.part(Payer.writersOf("a")).take(heap.left() / 2);
    fails(Failure.Kind.UNAVAILABLE, () -> write(object(), Body.of(content(LARGEST))));
  }

  @Test
  void anObjectWithACustomerKeyOpensOnlyWithIt() throws Exception {
    NewObject object =
        object().with(object(COLOR, "red").attributes(), Optional.of(Md5.hex(SHORT)));
    String etag = write(object.encrypted(Encryption.customer(KEY)), Body.of(SHORT)).etag();

    assertThat(etag).matches("[0-9a-f]{32}").isNotEqualTo(Md5.hex(SHORT));
    assertThat(bytes(read(reading(Headers.of("If-Match", etag)).withCustomerKey(Optional.of(KEY)))))
        .isEqualTo(SHORT);
    assertThat(read(Reading.head().withoutCustomerKey()).attributes().get(COLOR)).isEqualTo("red");
    fails(Failure.Kind.INVALID, () -> read(Reading.head()));
    fails(Failure.Kind.INVALID, () -> read(Reading.content().withoutCustomerKey()));
    fails(
        Failure.Kind.DENIED,
        () -> read(Reading.head().withCustomerKey(Optional.of(new CustomerKey(new byte[32])))));
    assertThat(Encryption.customer(KEY).check()).isNotEqualTo(Encryption.customer(KEY).check());
  }

  @Test
  void eachVersionHasItsOwnEncryptionAndMetadata() throws Exception {
    world.settings.put(ListingAttributes.VERSIONING, "true");
    VersionId first = new VersionId(write(object(), Body.of(content(LARGEST))).at());
    post(Headers.of(COLOR, "red"));
    write(object().encrypted(Encryption.NONE), Body.of(SHORT));
    post(Headers.of(COLOR, "blue"));

    assertThat(read(Reading.head().withoutKeys()).attributes().get(COLOR)).isEqualTo("blue");
    assertThat(bytes(read(reading(Headers.of("If-None-Match", "other")).withVersion(first))))
        .isEqualTo(content(LARGEST));
    assertThat(layers.versions().makeCurrent(caller(), path, first.toString()).get("ETag"))
        .isEqualTo(Md5.hex(content(LARGEST)));
    assertThat(read(Reading.head()).attributes().get(COLOR)).isEqualTo("red");
    assertThat(read(Reading.head().withoutKeys()).attributes().get(COLOR)).isNull();
  }

  @Test
  void tagsLocksAndDeletionNeedNoKey() throws Exception {
    world.settings.put(ListingAttributes.OBJECT_LOCK, "ENABLED");
    String version =
        new VersionId(write(object().encrypted(Encryption.customer(KEY)), Body.of(SHORT)).at())
            .toString();
    Tags tags = new Tags(Map.of("k", "v"));
    world.isAway = true;

    layers.tags().replace(caller(), path, Optional.empty(), tags);
    assertThat(layers.tags().read(caller(), path, Optional.empty()).tags()).isEqualTo(tags);
    assertThat(read(Reading.head().withoutKeys()).head().size()).hasValue(SHORT.length);
    layers.locks().hold(caller(), path, Optional.empty(), true);
    fails(Failure.Kind.DENIED, () -> layers.versions().delete(caller(), path, version));
    layers.locks().hold(caller(), path, Optional.empty(), false);
    layers.objects().delete(caller(), path, Optional.of(WriteCondition.PRESENT));
    layers.versions().delete(caller(), path, version);
    fails(Failure.Kind.MISSING, () -> read(Reading.head().withVersion(VersionId.parse(version))));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4000})
  void aManifestShowsTheNamesOfItsSegmentsWithoutAKey(int segments) throws Exception {
    byte[] manifest =
        Collections.nCopies(segments, "{\"name\":\"/c/s\",\"hash\":\"h\",\"bytes\":1}")
            .toString()
            .getBytes(UTF_8);
    write(object(Attributes.SLO_FLAG, "True"), Body.of(manifest));
    Reading stored = Reading.content().asStored(Reading.Reference.MANIFEST);

    assertThat(bytes(read(stored))).isEqualTo(manifest);
    assertThat(bytes(read(stored.with(reading(Headers.of("Range", "bytes=-2")).selection()))))
        .asString()
        .isEqualTo("}]");
    world.isAway = true;
    assertThat(bytes(read(stored.withoutKeys()))).isEqualTo(ManifestAppendix.of(manifest));
  }

  @Test
  void theClustersOwnAccountsEncryptOnlyTheDataOfBuckets() throws Exception {
    ObjectPath bucket = path;
    path = ObjectPath.object(".own", "c", "o");

    assertThat(write(object(), Body.empty()).encryption()).isEqualTo(Encryption.NONE);
    assertThat(write(object().inScopeOf(bucket), Body.empty()).encryption())
        .isEqualTo(Encryption.SERVER_KEY);
  }
}
