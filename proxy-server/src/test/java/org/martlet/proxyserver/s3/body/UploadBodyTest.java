package org.martlet.proxyserver.s3.body;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.sign.BodyForm;
import org.martlet.proxyserver.s3.sign.ChunkSignatures;
import org.martlet.storageservice.checksum.Checksum;
import org.martlet.storageservice.checksum.ChecksumAlgorithm;
import org.martlet.storageservice.checksum.ChecksumType;
import org.martlet.storageservice.checksum.Hasher;

class UploadBodyTest {
  private static final String CRC32 = "x-amz-checksum-crc32";

  /// What Amazon's examples upload: 65 KiB of the letter a.
  private static final byte[] EXAMPLE = new byte[66_560];

  static {
    Arrays.fill(EXAMPLE, (byte) 'a');
  }

  private static Headers headers(long length, String... more) {
    return Headers.of(more).add("X-Amz-Decoded-Content-Length", Long.toString(length));
  }

  private static Optional<ChunkSignatures> signatures(BodyForm form) {
    return form.isSigned() ? Optional.of(new ExampleSigner(ExampleSigner.SEED)) : Optional.empty();
  }

  private static UploadBody body(BodyForm form, Headers headers, Body received) {
    return UploadBody.of(received, headers, form, "", signatures(form));
  }

  private static byte[] read(UploadBody body) throws HttpFault {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    BlockingBody source = new BlockingBody(body);
    for (Chunk chunk = source.read(); chunk.size() > 0; chunk = source.read()) {
      byte[] bytes = new byte[chunk.size()];
      chunk.bytes().get(bytes);
      chunk.release();
      out.writeBytes(bytes);
    }
    return out.toByteArray();
  }

  /// Devices may fail midway: then nobody reads on, but the client still gets an answer.
  @Test
  void keepsNothingThatNobodyReads() throws Exception {
    Pieces pieces = new Pieces(EXAMPLE, EXAMPLE.length, 1);
    UploadBody body = UploadBody.ofCopy(pieces, ChecksumAlgorithm.CRC32);
    body.next().get().release();
    body.free();
    pieces.assertAllReleased();
  }

  /// The code of the error that a body ends with, "" if it is well.
  private static String outcome(BodyForm form, Headers headers, byte[] wire) {
    Pieces pieces = new Pieces(wire, 1000, 1);
    String code;
    try {
      UploadBody body = body(form, headers, pieces);
      try {
        read(body);
        code = "";
      } catch (HttpFault e) {
        code = body.problem().orElseThrow().code().text();
        assertThatThrownBy(() -> read(body)).isInstanceOf(HttpFault.class);
        assertThat(body.problem().orElseThrow().code().text()).isEqualTo(code);
      }
    } catch (S3Exception e) {
      code = e.code().text();
    }
    pieces.assertAllReleased();
    return code;
  }

  private static String outcome(BodyForm form, Headers headers, String wire) {
    return outcome(form, headers, wire.getBytes(StandardCharsets.ISO_8859_1));
  }

  private static String crc32(byte[] content) {
    Hasher hasher = Hasher.of(ChecksumAlgorithm.CRC32);
    hasher.update(java.nio.ByteBuffer.wrap(content));
    return Base64.getEncoder().encodeToString(hasher.value());
  }

  /// <https://docs.aws.amazon.com/AmazonS3/latest/API/sigv4-streaming.html>, "Example: PUT Object".
  @Test
  void readsAmazonsExampleOfSignedChunks() throws Exception {
    byte[] wire =
        ExampleSigner.framed(BodyForm.SIGNED_CHUNKS, ExampleSigner.SEED, EXAMPLE, 65_536, "");
    assertThat(new String(wire, StandardCharsets.ISO_8859_1))
        .startsWith(
            "10000;chunk-signature="
                + "ad80c730a21e5b8d04586a2213dd63b9a0e99e0e2307b0ade35a65485a288648\r\na")
        .contains(
            "\r\n400;chunk-signature="
                + "0055627c9e194cb4542bae2aa5492e3c1575bbb81b612b7d234b86a503ef5497\r\na")
        .endsWith(
            "\r\n0;chunk-signature="
                + "b6c6ea8a5354eaf15b3cb7646744f4275b71ea724fed81ceb9323e279d449df9\r\n\r\n");
    assertThat(wire).hasSize(66_824);

    UploadBody body = body(BodyForm.SIGNED_CHUNKS, headers(EXAMPLE.length), new Pieces(wire, 9, 1));

    assertThat(body.length()).isEqualTo(66_560);
    assertThat(read(body)).isEqualTo(EXAMPLE);
    assertThat(body.checksums())
        .extracting(Checksum::algorithm)
        .containsExactly(ChecksumAlgorithm.CRC64NVME);
  }

  /// <https://docs.aws.amazon.com/AmazonS3/latest/API/sigv4-streaming-trailers.html>.
  @Test
  void readsAmazonsExampleOfSignedTrailers() throws Exception {
    String seed = "106e2a8a18243abcf37539882f36619c00e2dfc72633413f02d3b74544bfeb8e";
    BodyForm form = BodyForm.SIGNED_CHUNKS_AND_TRAILER;
    byte[] wire =
        ExampleSigner.framed(form, seed, EXAMPLE, 65_536, "x-amz-checksum-crc32c:sOO8/Q==\n");
    assertThat(new String(wire, StandardCharsets.ISO_8859_1))
        .contains("b474d8862b1487a5145d686f57f013e54db672cee1c953b3010fb58501ef5aa2")
        .contains("1c1344b170168f8e65b41376b44b20fe354e373826ccbbe2c1d40a8cae51e5c7")
        .contains("2ca2aba2005185cf7159c6277faf83795951dd77a3a99e6e65d5c9f85863f992")
        .endsWith("d81f82fc3505edab99d459891051a732e8730629a2e4a59689829ca17fe2e435\r\n\r\n");

    UploadBody body =
        UploadBody.of(
            new Pieces(wire, 70_000, 1),
            headers(EXAMPLE.length, "x-amz-trailer", "x-amz-checksum-crc32c"),
            form,
            "",
            Optional.of(new ExampleSigner(seed)));

    assertThat(read(body)).isEqualTo(EXAMPLE);
    assertThat(body.checksums())
        .containsExactly(
            new Checksum(ChecksumAlgorithm.CRC32C, ChecksumType.FULL_OBJECT, "sOO8/Q=="));
    assertThat(Checksum.of(body.attributes())).contains(body.checksums().getFirst());
  }

  /// The Go client of MinIO ends trailers that it signs with a line feed, then an empty line.
  @Test
  void readsTrailersWithEmptyLinesAroundThem() {
    Headers headers = headers(1, "x-amz-trailer", CRC32);
    String trailer = CRC32 + ":" + crc32(new byte[] {'a'});

    for (String end :
        new String[] {trailer + "\n\r\n\r\n", trailer + "\r\n", "\r\n" + trailer + "\r\n\r\n"}) {
      assertThat(outcome(BodyForm.CHUNKS_AND_TRAILER, headers, "1\r\na\r\n0\r\n" + end)).isEmpty();
    }
  }

  @ParameterizedTest
  @EnumSource(
      names = {"HASHED", "UNSIGNED", "IN_FORM"},
      mode = EnumSource.Mode.EXCLUDE)
  void readsTheSameHoweverTheNetworkCutsIt(BodyForm form) throws Exception {
    Random random = new Random(3);
    for (int round = 0; round < 60; round++) {
      byte[] content = new byte[random.nextInt(4) * random.nextInt(20_000)];
      random.nextBytes(content);
      int chunk = form.isSigned() || round % 2 == 0 ? 8192 + round : 1 + round;
      String trailer = form.mayHaveTrailer() ? CRC32 + ":" + crc32(content) + "\n" : "";
      Headers headers = headers(content.length);
      if (form.mayHaveTrailer()) {
        headers.add("x-amz-trailer", CRC32).add("x-amz-sdk-checksum-algorithm", "CRC32");
      }
      byte[] wire = ExampleSigner.framed(form, ExampleSigner.SEED, content, chunk, trailer);
      Pieces pieces = new Pieces(wire, 1 + random.nextInt(1 << random.nextInt(17)), round);
      UploadBody body = body(form, headers, pieces);

      assertThat(read(body)).isEqualTo(content);
      assertThat(body.checksums()).hasSize(1);
      pieces.assertAllReleased();
      assertThat(pieces.most).isLessThanOrEqualTo(6);
    }
  }

  @Test
  void refusesASignedBodyOfWhichAnyByteWasChanged() {
    byte[] content = new byte[9000];
    new Random(4).nextBytes(content);
    BodyForm form = BodyForm.SIGNED_CHUNKS_AND_TRAILER;
    String trailer = CRC32 + ":" + crc32(content) + "\n";
    Headers headers = headers(content.length, "x-amz-trailer", CRC32);
    byte[] wire = ExampleSigner.framed(form, ExampleSigner.SEED, content, 8500, trailer);
    for (int at = 0; at < wire.length; at += at < 200 || at > 8400 ? 1 : 97) {
      byte[] changed = wire.clone();
      changed[at] ^= 1;
      Pieces pieces = new Pieces(changed, 5000, at);
      UploadBody body = body(form, headers, pieces);
      assertThatThrownBy(() -> read(body)).as("byte %d", at).isInstanceOf(HttpFault.class);
      assertThat(body.problem()).isPresent();
      pieces.assertAllReleased();
    }
  }

  @Test
  void answersBrokenFramesAsAmazonDoes() {
    BodyForm form = BodyForm.CHUNKS_AND_TRAILER;
    Headers plain = headers(3);
    Headers announced = headers(3, "x-amz-trailer", CRC32);
    String whole = "3\r\nabc\r\n0\r\n";
    String right = CRC32 + ":" + crc32(new byte[] {'a', 'b', 'c'}) + "\r\n\r\n";

    assertThat(outcome(form, plain, whole + "\r\n")).isEmpty();
    assertThat(outcome(form, announced, whole + right)).isEmpty();
    for (String broken :
        new String[] {
          "",
          "3\r\nabc\r\n",
          "3\r\nab",
          "2\r\nab\r\n0\r\n\r\n",
          "4\r\nabcd\r\n0\r\n\r\n",
          "3\r\nabcd\r\n0\r\n\r\n",
          "3\nabc\r\n0\r\n\r\n",
          "x\r\nabc\r\n0\r\n\r\n",
          "-3\r\nabc\r\n0\r\n\r\n",
          "\r\nabc\r\n0\r\n\r\n",
          "ffffffffffffffff\r\nabc",
          "0".repeat(2000) + "3\r\nabc\r\n0\r\n\r\n",
          whole + "nonsense\r\n\r\n",
          whole + "half a line"
        }) {
      assertThat(outcome(form, plain, broken)).as(broken).isEqualTo("IncompleteBody");
    }
    assertThat(outcome(form, announced, whole + "\r\n")).isEqualTo("MalformedTrailerError");
    assertThat(outcome(form, plain, whole + right)).isEqualTo("MalformedTrailerError");
    assertThat(outcome(form, announced, whole + right.repeat(2)))
        .isEqualTo("MalformedTrailerError");
    assertThat(outcome(form, announced, whole + CRC32 + ":AAAAAA==\r\n\r\n"))
        .isEqualTo("BadDigest");
    assertThat(outcome(form, announced, whole + CRC32 + ":AAAA\r\n\r\n"))
        .isEqualTo("InvalidRequest");
  }

  @Test
  void refusesSmallSignedChunksInTheMiddle() {
    BodyForm form = BodyForm.SIGNED_CHUNKS;
    byte[] wire = ExampleSigner.framed(form, ExampleSigner.SEED, EXAMPLE, 8191, "");

    assertThat(outcome(form, headers(EXAMPLE.length), wire)).isEqualTo("InvalidChunkSizeError");
  }

  @Test
  void refusesSignaturesOfOthers() {
    BodyForm form = BodyForm.SIGNED_CHUNKS;
    byte[] wire = ExampleSigner.framed(form, "another seed", EXAMPLE, 65_536, "");

    assertThat(outcome(form, headers(EXAMPLE.length), wire)).isEqualTo("SignatureDoesNotMatch");
    assertThat(outcome(form, headers(3), "3\r\nabc\r\n0\r\n\r\n")).isEqualTo("IncompleteBody");
  }

  @Test
  void asksForTheLength() {
    assertThat(outcome(BodyForm.SIGNED_CHUNKS, new Headers(), ""))
        .isEqualTo("MissingContentLength");
    assertThat(outcome(BodyForm.UNSIGNED, new Headers(), "")).isEqualTo("MissingContentLength");
    assertThat(
            outcome(BodyForm.SIGNED_CHUNKS, Headers.of("x-amz-decoded-content-length", "-1"), ""))
        .isEqualTo("InvalidRequest");
  }

  private static String plain(String sha256, String... headers) throws HttpFault {
    byte[] content = {'a', 'b', 'c'};
    BodyForm form = sha256.isEmpty() ? BodyForm.UNSIGNED : BodyForm.HASHED;
    try {
      UploadBody body =
          UploadBody.of(Body.of(content), Headers.of(headers), form, sha256, Optional.empty());
      try {
        assertThat(read(body)).isEqualTo(content);
        return body.checksums().getFirst().algorithm().name();
      } catch (HttpFault e) {
        return body.problem().orElseThrow().code().text();
      }
    } catch (S3Exception e) {
      return e.code().text();
    }
  }

  @Test
  void comparesTheDigestThatWasSigned() throws Exception {
    String sha256 = ExampleSigner.hex(ExampleSigner.sha256(new byte[] {'a', 'b', 'c'}));

    assertThat(plain(sha256)).isEqualTo("CRC64NVME");
    assertThat(plain("0" + sha256.substring(1))).isEqualTo("XAmzContentSHA256Mismatch");
  }

  @ParameterizedTest
  @CsvSource({
    "Content-MD5, kAFQmDzST7DWlj99KOF/cg==, CRC64NVME",
    "Content-MD5, AAAAAAAAAAAAAAAAAAAAAA==, BadDigest",
    "Content-MD5, kAFQ, InvalidDigest",
    "Content-MD5, '', InvalidDigest",
    "Content-MD5, ungültig, InvalidDigest",
    "x-amz-checksum-crc32, NSRBwg==, CRC32",
    "X-Amz-Checksum-Crc32, NSRBwg==, CRC32",
    "x-amz-checksum-crc32, AAAAAA==, BadDigest",
    "x-amz-checksum-crc32, AAAA, InvalidRequest",
    "x-amz-checksum-crc32, '', InvalidRequest",
    "x-amz-checksum-sha1, qZk+NkcGgWq6PiVxeFDCbJzQ2J0=, SHA1",
    "x-amz-checksum-md5, kAFQmDzST7DWlj99KOF/cg==, MD5",
    "x-amz-checksum-xxhash3, eK9flIkvOVA=, XXHASH3",
    "x-amz-checksum-xxhash3, AAAAAAAAAAA=, BadDigest",
    "x-amz-checksum-crc16, AAA=, InvalidRequest",
    "x-amz-checksum-type, FULL_OBJECT, CRC64NVME",
    "x-amz-sdk-checksum-algorithm, CRC32, InvalidRequest",
    "x-amz-sdk-checksum-algorithm, CRC16, InvalidRequest",
    "x-amz-trailer, x-amz-checksum-crc32, InvalidRequest"
  })
  void comparesWhatHeadersSay(String name, String value, String expected) throws Exception {
    assertThat(plain("", name, value)).isEqualTo(expected);
  }

  @Test
  void wantsOneChecksumOfTheAlgorithmThatIsNamed() throws Exception {
    String[] right = {CRC32, "NSRBwg=="};

    assertThat(plain("", right[0], right[1], "x-amz-sdk-checksum-algorithm", "crc32"))
        .isEqualTo("CRC32");
    assertThat(plain("", right[0], right[1], "x-amz-sdk-checksum-algorithm", "SHA256"))
        .isEqualTo("BadDigest");
    assertThat(plain("", right[0], right[1], "x-amz-checksum-crc32c", "NkszNw=="))
        .isEqualTo("InvalidRequest");
    assertThat(plain("", right[0], right[1], right[0], right[1])).isEqualTo("InvalidRequest");
  }

  @Test
  void keepsTheChecksumThatAnUploadWasBegunWithBesideTheClients() throws Exception {
    UploadBody body =
        UploadBody.of(
            Body.of(new byte[] {'a', 'b', 'c'}),
            Headers.of(CRC32, "NSRBwg=="),
            BodyForm.UNSIGNED,
            "",
            Optional.empty(),
            Optional.of(ChecksumAlgorithm.SHA1));
    assertThatThrownBy(body::checksums).isInstanceOf(IllegalStateException.class);
    read(body);

    assertThat(body.checksums())
        .extracting(Checksum::value)
        .containsExactly("qZk+NkcGgWq6PiVxeFDCbJzQ2J0=", "NSRBwg==");
  }

  @Test
  void leavesOutOfTheEncodingWhatTellsOfFrames() {
    assertThat(UploadBody.withoutFrames("aws-chunked")).isEmpty();
    assertThat(UploadBody.withoutFrames("gzip, AWS-chunked,br")).isEqualTo("gzip,br");
    assertThat(UploadBody.withoutFrames("aws-chunked, gzip, br")).isEqualTo("gzip, br");
  }

  @Test
  void aValueHasOneSpellingInBase64() {
    for (String other : List.of("NSRBwh==", "NSRBwg")) {
      assertThat(outcome(BodyForm.CHUNKS_AND_TRAILER, headers(3, CRC32, other), ""))
          .isEqualTo("InvalidRequest");
      String wire = "3\r\nabc\r\n0\r\n" + CRC32 + ":" + other + "\r\n\r\n";
      assertThat(outcome(BodyForm.CHUNKS_AND_TRAILER, headers(3, "x-amz-trailer", CRC32), wire))
          .isEqualTo("InvalidRequest");
    }
    assertThat(
            outcome(
                BodyForm.CHUNKS_AND_TRAILER,
                headers(3, "Content-MD5", "kAFQmDzST7DWlj99KOF/ch=="),
                ""))
        .isEqualTo("InvalidDigest");
  }

  @Test
  void errorsTellWhatWasExpectedAndWhatCame() {
    assertThat(elements(BodyForm.UNSIGNED, Headers.of(CRC32, "AAAAAA=="), "", "abc")).isEmpty();
    assertThat(
            elements(
                BodyForm.UNSIGNED, Headers.of("Content-MD5", "A".repeat(22) + "=="), "", "abc"))
        .isEqualTo(
            Map.of(
                "ExpectedDigest",
                "A".repeat(22) + "==",
                "CalculatedDigest",
                "kAFQmDzST7DWlj99KOF/cg=="));
    assertThat(elements(BodyForm.HASHED, new Headers(), "Ab".repeat(32), "abc"))
        .containsEntry("ClientComputedContentSHA256", "Ab".repeat(32))
        .containsKey("S3ComputedContentSHA256");
    assertThat(elements(BodyForm.CHUNKS_AND_TRAILER, headers(5), "", "3\r\nabc\r\n0\r\n\r\n"))
        .isEqualTo(Map.of("NumberBytesExpected", "5", "NumberBytesProvided", "3"));
  }

  private static Map<String, String> elements(
      BodyForm form, Headers headers, String sha256, String wire) {
    Body received = Body.of(wire.getBytes(StandardCharsets.ISO_8859_1));
    UploadBody body = UploadBody.of(received, headers, form, sha256, Optional.empty());
    assertThatThrownBy(() -> read(body)).isInstanceOf(HttpFault.class);
    return body.problem().orElseThrow().details();
  }

  @Test
  void readsShortDocuments() {
    Headers headers = Headers.of(CRC32, "NSRBwg==");
    byte[] content = {'a', 'b', 'c'};

    UploadBody right = document(headers, content);
    assertThat(right.hasChecksum()).isTrue();
    assertThat(right.readAll(3)).isEqualTo(content);
    assertThat(document(new Headers(), content).hasChecksum()).isFalse();
    assertThatThrownBy(() -> document(headers, content).readAll(2))
        .hasMessageStartingWith("EntityTooLarge");
    assertThatThrownBy(() -> document(headers, new byte[3]).readAll(3))
        .hasMessageStartingWith("BadDigest");
  }

  @Test
  void leavesTheMd5ToWhoComputesItAnyway() throws Exception {
    byte[] content = {'a', 'b', 'c'};
    UploadBody body = document(Headers.of("Content-MD5", "AAAAAAAAAAAAAAAAAAAAAA=="), content);

    assertThat(body.leaveMd5()).contains("0".repeat(32));
    assertThat(read(body)).isEqualTo(content);
    assertThat(document(new Headers(), content).leaveMd5()).isEmpty();
  }

  private static UploadBody document(Headers headers, byte[] content) {
    return UploadBody.of(Body.of(content), headers, BodyForm.UNSIGNED, "", Optional.empty());
  }

  /// Bytes that look like frames: no failure but an S3Exception's, no hang, no growth.
  @ParameterizedTest
  @EnumSource(
      names = {"HASHED", "UNSIGNED", "IN_FORM"},
      mode = EnumSource.Mode.EXCLUDE)
  void survivesWhatNoClientMeans(BodyForm form) {
    String[] words = {
      "0",
      "1",
      "3",
      "a",
      "2000",
      "ffffffff",
      "\r\n",
      "\r\n",
      "\r",
      "\n",
      ";",
      ":",
      "=",
      "abc",
      ";chunk-signature=",
      "0\r\n",
      "0\r\n\r\n",
      "x-amz-trailer-signature:",
      CRC32 + ":NSRBwg==",
      "3\r\nabc\r\n",
      "\0",
      "é",
      " "
    };
    Random random = new Random(5);
    for (int round = 0; round < 3_000; round++) {
      StringBuilder wire = new StringBuilder();
      for (int i = random.nextInt(12); i >= 0; i--) {
        wire.append(words[random.nextInt(words.length)]);
      }
      Headers headers = headers(random.nextInt(4));
      if (form.mayHaveTrailer() && random.nextBoolean()) {
        headers.add("x-amz-trailer", CRC32);
      }
      outcome(form, headers, wire.toString());
    }
  }
}
