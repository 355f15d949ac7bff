package org.martlet.proxyserver.swift;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.martlet.proxyserver.swift.ObjectFixture.PATH;
import static org.martlet.proxyserver.swift.ObjectFixture.bytes;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.clusterclient.backend.FakeDevice.Kept;
import org.martlet.clusterclient.backend.FakeDevice.Trick;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.model.Md5;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.seal.Frames;

/// Encrypted objects on devices that fail, or whose bytes were changed with their checksums.
class EncryptedObjectTest {
  private static final byte[] BODY = ObjectFixture.pattern(3 * Frames.PLAIN + 100);
  private static final String COLOR = "X-Object-Meta-Color";

  private final ObjectFixture fixture = new ObjectFixture();

  @BeforeEach
  void store() throws Exception {
    fixture.keys.encryptAll(true);
    assertThat(fixture.put(BODY, COLOR, "deep red").status()).isEqualTo(201);
  }

  @Test
  void devicesGetNeitherContentNorMetadataNorTheMd5() throws Exception {
    List<Headers> seen = new ArrayList<>(List.of(kept(PATH).headers()));
    assertThat(fixture.call("POST", "Content-Disposition", "deep blue").status()).isEqualTo(202);
    requests().forEach(request -> seen.add(request.headers()));

    for (Headers headers : seen) {
      headers.forEach(
          (name, value) -> assertThat(name + value).doesNotContain(COLOR, "deep ", Md5.hex(BODY)));
    }
    assertThat(new String(kept(PATH).body(), ISO_8859_1))
        .doesNotContain(new String(BODY, 0, 16, ISO_8859_1));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 65_535, 65_536, 3 * 65_536 + 115})
  void nothingOfAFlippedFrameGoesOut(int at) throws Exception {
    byte[] frames = kept(PATH).body().clone();
    frames[at] ^= 1;
    replace(frames, kept(PATH).headers());

    assertBreaksOffAfter(at / Frames.STORED);
  }

  @Test
  void swappedFramesAreRefused() throws Exception {
    byte[] frames = kept(PATH).body().clone();
    System.arraycopy(kept(PATH).body(), Frames.STORED, frames, 2 * Frames.STORED, Frames.STORED);
    System.arraycopy(kept(PATH).body(), 2 * Frames.STORED, frames, Frames.STORED, Frames.STORED);
    replace(frames, kept(PATH).headers());

    assertBreaksOffAfter(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2, 4})
  void aCutOrLengthenedBodyIsRefusedAlsoWithAFittingSize(int frames) throws Exception {
    Headers head = kept(PATH).headers();
    replace(Arrays.copyOf(kept(PATH).body(), frames * Frames.STORED), head);
    assertThat(fixture.call("GET").status()).isEqualTo(503);

    head.set(
        Attributes.CRYPTO_DATA,
        head.get(Attributes.CRYPTO_DATA).replaceFirst("\\d+", "" + frames * Frames.PLAIN));
    assertThat(fixture.call("GET").status()).isEqualTo(503);
  }

  @ParameterizedTest
  @ValueSource(strings = {Attributes.CRYPTO, Attributes.CRYPTO_DATA, Attributes.CRYPTO_META})
  void whatBelongsToAnotherObjectIsRefused(String attribute) throws Exception {
    fixture.call("PUT", "c/other", Body.of(BODY), COLOR, "deep red");
    Kept own = kept(PATH);
    Kept other = kept("/a/c/other");

    replace(own.body(), own.headers().copy().set(attribute, other.headers().get(attribute)));
    assertThat(fixture.call("HEAD").status()).isEqualTo(503);
    replace(other.body(), other.headers().copy().remove(Attributes.CRYPTO_META));
    assertThat(fixture.call("GET").status()).isEqualTo(503);
    replace(other.body(), own.headers());
    assertBreaksOffAfter(0);
  }

  @Test
  void framesAreNotShownAsContentIfTheirMarkIsMissing() throws Exception {
    replace(
        kept(PATH).body(),
        kept(PATH).headers().remove(Attributes.CRYPTO).remove(Attributes.CRYPTO_META));

    assertThat(fixture.call("GET").status()).isEqualTo(503);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void metadataOpensOnAnyBodyOfItsName(boolean isEncrypted) throws Exception {
    String posted = kept(PATH).headers().get(Attributes.CRYPTO_META);
    fixture.keys.encryptAll(isEncrypted).rotate();
    fixture.put(new byte[] {1, 2, 3});
    replace(kept(PATH).body(), kept(PATH).headers().set(Attributes.CRYPTO_META, posted));

    Response response = fixture.call("GET", "Range", "bytes=1-");

    assertThat(response.headers().get(COLOR)).isEqualTo("deep red");
    assertThat(bytes(response)).containsExactly(2, 3);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 70_000})
  void otherReplicasContinueWithinAFrame(int from) throws Exception {
    fixture.primaries().forEach(device -> device.always(new Trick.CutBody(100_000)));

    assertThat(bytes(fixture.call("GET", "Range", "bytes=" + from + "-")))
        .isEqualTo(Arrays.copyOfRange(BODY, from, BODY.length));
    assertThat(gets()).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"Range, bytes=70000-70009, bytes=65536-131071", "If-None-Match, *, bytes=0-65535"})
  void aShortRangeAndAValidationTakeOneRequestForOneFrame(String name, String value, String frames)
      throws Exception {
    bytes(fixture.call("GET", name, value));

    assertThat(gets())
        .map(get -> get.headers().get(BackendHeaders.ENCRYPTED_RANGE))
        .containsExactly(frames);
  }

  @Test
  void rangesOfTwoBodiesAreNeverMixed() throws Exception {
    Response response = fixture.call("GET", "Range", "bytes=0-9,140000-140009");
    fixture.put(new byte[BODY.length]);

    assertThatThrownBy(() -> bytes(response)).hasMessageContaining("replaced");
  }

  @Test
  void aPostToALinkStillTellsTheEtagOfItsTarget() throws Exception {
    String etag = "X-Symlink-Target-Etag";
    fixture.call("PUT", "c/link", Body.empty(), "X-Symlink-Target", "c/o", etag, Md5.hex(BODY));

    assertThat(fixture.call("POST", "c/link", Body.empty()).headers().get(etag))
        .isEqualTo(Md5.hex(BODY));
  }

  @Test
  void withoutItsKeyADynamicLargeObjectHasNoSize() throws Exception {
    fixture.call("PUT", "d/large", Body.empty(), "X-Object-Manifest", "c/o");
    fixture.keys.fail(KeyFailure.Reason.UNAVAILABLE);

    Response details = fixture.call("HEAD", "d/large?details", Body.empty());
    assertThat(details.status()).isEqualTo(200);
    assertThat(details.headers().get("Content-Length")).isNull();
    assertThat(fixture.call("HEAD", "d/large?symlink=get", Body.empty()).status()).isEqualTo(503);
    assertThat(fixture.call("GET", "d/large?details", Body.empty()).status()).isEqualTo(503);
  }

  private void assertBreaksOffAfter(int frames) throws Exception {
    ByteArrayOutputStream received = new ByteArrayOutputStream();
    try (var body = new BlockingBody(fixture.call("GET").body()).stream()) {
      assertThatThrownBy(() -> body.transferTo(received)).hasMessageContaining("not authentic");
    }
    assertThat(received.toByteArray()).isEqualTo(Arrays.copyOf(BODY, frames * Frames.PLAIN));
  }

  private Stream<Request> requests() {
    return fixture.primaries().stream().flatMap(device -> device.requests().stream());
  }

  private List<Request> gets() {
    return requests().filter(request -> request.method().equals("GET")).toList();
  }

  private Kept kept(String path) {
    return fixture.fake.servers.all().stream()
        .flatMap(device -> device.kept(path).stream())
        .findFirst()
        .orElseThrow();
  }

  private void replace(byte[] body, Headers head) {
    Kept changed = new Kept(kept(PATH).clock(), body, head);
    fixture.primaries().forEach(device -> device.everything().put(PATH, changed));
  }
}
