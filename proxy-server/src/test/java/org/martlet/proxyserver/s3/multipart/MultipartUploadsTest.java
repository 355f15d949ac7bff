package org.martlet.proxyserver.s3.multipart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.martlet.storageservice.MemoryUploads.photo;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.zip.CRC32;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Response;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.proxyserver.s3.answer.SlowAnswers;
import org.martlet.proxyserver.s3.body.UploadBody;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.lifecycle.LifecycleHeaders;
import org.martlet.proxyserver.s3.sign.BodyForm;
import org.martlet.proxyserver.s3.version.CopiedObject;
import org.martlet.storageservice.AnyCaller;
import org.martlet.storageservice.MemoryUploads;
import org.martlet.storageservice.OpenUpload;
import org.martlet.storageservice.Uploads;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.large.StaticLargeObjects;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.seal.Encryption;

@Timeout(30)
class MultipartUploadsTest {
  private static final ObjectPath KEY = photo("a b/ü");
  private static final String SHA256 = "x-amz-checksum-sha256";

  private final MemoryUploads memory = new MemoryUploads();
  private final Uploads uploads = memory.uploads();
  private final AnyCaller caller = new AnyCaller();
  private final LifecycleHeaders lifecycle =
      new LifecycleHeaders(bucket -> ContainerInfo.of(new Headers()));
  private final MultipartUploads api = new MultipartUploads(uploads, memory.objects(), lifecycle);
  private final UploadLists lists = new UploadLists(uploads, lifecycle);
  private final PartReads reads = new PartReads(memory.objects());

  /// Tasks begin when it is open.
  private final CountDownLatch gate = new CountDownLatch(1);

  private final ExecutorService executor =
      Executors.newThreadPerTaskExecutor(
          task ->
              Thread.ofVirtual()
                  .unstarted(
                      () -> {
                        try {
                          gate.await();
                          task.run();
                        } catch (InterruptedException e) {
                          Thread.currentThread().interrupt();
                        }
                      }));

  @AfterEach
  void stop() {
    executor.shutdownNow();
  }

  private static String text(Response answer) {
    try {
      return new String(new BlockingBody(answer.body()).readAll(1 << 20), StandardCharsets.UTF_8);
    } catch (HttpFault e) {
      throw new AssertionError(e);
    }
  }

  private static String between(String text, String element) {
    return text.split("<" + element + ">", 2)[1].split("</" + element + ">", 2)[0];
  }

  private static QueryString query(String raw) {
    return QueryString.parse(raw);
  }

  private static ErrorCode error(ThrowingCallable request) {
    return catchThrowableOfType(S3Exception.class, request).code();
  }

  private String create() throws InterruptedException {
    Response answer = api.create(caller, KEY, new Headers(), new Headers(), Encryption.BY_DEFAULT);
    assertThat(answer.status()).isEqualTo(200);
    return between(text(answer), "UploadId");
  }

  private void put(String id, int number, String content) throws InterruptedException {
    OpenUpload upload = uploads.find(caller, Action.PUT_OBJECT, KEY, id).orElseThrow();
    Body body = Body.of(content.getBytes(StandardCharsets.UTF_8));
    uploads.put(caller, upload, number, body, Optional.empty(), Headers::new);
  }

  private static String md5(String content) {
    return Md5.hex(content.getBytes(StandardCharsets.UTF_8));
  }

  private static String part(int number, String etag) {
    return "<Part><ETag>" + etag + "</ETag><PartNumber>" + number + "</PartNumber></Part>";
  }

  private Response complete(String id, String parts, Headers headers, Duration patience)
      throws InterruptedException {
    SlowAnswers answers =
        new SlowAnswers(
            failure -> new S3Exception(ErrorCode.SERVICE_UNAVAILABLE, failure),
            executor,
            new SlowAnswers.Pace(patience, Duration.ofDays(1)));
    UploadCompletion completion = new UploadCompletion(uploads, answers, 3, lifecycle);
    byte[] document =
        ("<CompleteMultipartUpload>" + parts + "</CompleteMultipartUpload>")
            .getBytes(StandardCharsets.UTF_8);
    return completion.complete(
        caller,
        KEY,
        named(id),
        headers,
        new UploadCompletion.Wishes(Optional.empty(), Optional.empty()),
        () -> document,
        "http://here/photos/a");
  }

  private String complete(String id, String... parts) throws InterruptedException {
    gate.countDown();
    return text(complete(id, String.join("", parts), new Headers(), Duration.ofDays(1)));
  }

  @Test
  void partsBecomeAnObjectAndTheSameListHasTheSameAnswerAgain() throws Exception {
    String id = create();
    put(id, 1, "first ");
    put(id, 3, "last");
    String[] parts = {
      part(1, "&quot;" + md5("first ") + "&quot;"), part(3, md5("last").toUpperCase())
    };
    String answer = complete(id, parts);
    String etag = Uploads.etag(List.of(md5("first "), md5("last")));
    assertThat(answer)
        .startsWith("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<CompleteMultipartUploadResult ")
        .contains("<Bucket>photos</Bucket><Key>a b/ü</Key>")
        .contains("<ETag>&quot;" + etag + "&quot;</ETag>");
    assertThat(memory.content(KEY)).isEqualTo("first last");

    assertThat(complete(id, parts)).isEqualTo(answer);
    assertThat(error(() -> complete(id, parts[0]))).isEqualTo(ErrorCode.NO_SUCH_UPLOAD);
    memory.objects().delete(caller, KEY);
    assertThat(error(() -> complete(id, parts))).isEqualTo(ErrorCode.NO_SUCH_UPLOAD);
  }

  @Test
  void aListThatIsNotRightChangesNothing() throws Exception {
    String id = create();
    put(id, 1, "aa");
    put(id, 2, "bbb");
    String one = part(1, md5("aa"));
    String two = part(2, md5("bbb"));
    assertThat(error(() -> complete(id))).isEqualTo(ErrorCode.MALFORMED_XML);
    assertThat(error(() -> complete(id, "<Part><PartNumber>1</PartNumber></Part>")))
        .isEqualTo(ErrorCode.MALFORMED_XML);
    assertThat(error(() -> complete(id, two, one))).isEqualTo(ErrorCode.INVALID_PART_ORDER);
    assertThat(error(() -> complete(id, one, one))).isEqualTo(ErrorCode.INVALID_PART_ORDER);
    assertThat(error(() -> complete(id, one, two))).isEqualTo(ErrorCode.ENTITY_TOO_SMALL);
    assertThat(error(() -> complete(id, part(1, md5("b"))))).isEqualTo(ErrorCode.INVALID_PART);
    assertThat(error(() -> complete(id, part(1, "x")))).isEqualTo(ErrorCode.INVALID_PART);
    assertThat(error(() -> complete(id, two, part(3, md5("c"))))).isEqualTo(ErrorCode.INVALID_PART);
    assertThat(error(() -> complete(id.replaceFirst(".$", "x"), one)))
        .isEqualTo(ErrorCode.NO_SUCH_UPLOAD);
    assertThat(complete(id, two)).contains("-1&quot;");
  }

  @ParameterizedTest
  @CsvSource({
    "x-amz-mp-object-size, 4, INVALID_REQUEST",
    "x-amz-checksum-type, COMPOSITE, INVALID_REQUEST",
    "x-amz-checksum-crc32, AAAAAB==, INVALID_REQUEST",
    "x-amz-checksum-xxhash3, AAAAAAAAAAA=, INVALID_REQUEST",
  })
  void whatTheClientExpectsOfTheWholeIsChecked(String name, String value, ErrorCode wanted)
      throws Exception {
    String id = create();
    put(id, 1, "aaa");
    gate.countDown();
    Headers headers = Headers.of(name, value);
    assertThat(error(() -> complete(id, part(1, md5("aaa")), headers, Duration.ofDays(1))))
        .isEqualTo(wanted);
    Headers right = Headers.of("x-amz-mp-object-size", "3");
    assertThat(complete(id, part(1, md5("aaa")), right, Duration.ofDays(1)).status())
        .isEqualTo(200);
  }

  @Test
  void anOldKindOfChecksumIsAcceptedOnlyIfTheUploadNamedNoAlgorithm() throws Exception {
    Headers crc32 = Headers.of("x-amz-checksum-crc32", "AAAAAA==");
    Headers named = Headers.of("x-amz-checksum-algorithm", "CRC64NVME");
    UploadChecksum.of(UploadChecksum.asked(new Headers()).addTo(new Headers()))
        .check(Optional.empty(), crc32);
    UploadChecksum chosen = UploadChecksum.of(UploadChecksum.asked(named).addTo(new Headers()));
    assertThatThrownBy(() -> chosen.check(Optional.empty(), crc32))
        .hasMessageStartingWith("InvalidRequest");
  }

  @Test
  void whatTakesLongIsToldInAnAnswerThatHasBegun() throws Exception {
    String id = create();
    put(id, 1, "aaa");
    Response good = complete(id, part(1, md5("aaa")), new Headers(), Duration.ZERO);
    Response bad = complete(id, part(1, md5("b")), new Headers(), Duration.ZERO);
    assertThat(good.status()).isEqualTo(200);
    assertThat(bad.status()).isEqualTo(200);
    gate.countDown();
    String declaration = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";
    assertThat(text(good)).startsWith(declaration + "<CompleteMultipartUploadResult ");
    assertThat(text(bad)).startsWith(declaration + "<Error><Code>InvalidPart</Code>");
  }

  @Test
  void anUnknownUploadIsBlamedBeforeItsParts() throws Exception {
    String finished = create();
    put(finished, 1, "a");
    complete(finished, part(1, md5("a")));
    for (String id : List.of("nothing", finished)) {
      assertThat(error(() -> complete(id, part(1, "abcd")))).isEqualTo(ErrorCode.NO_SUCH_UPLOAD);
      assertThat(error(() -> complete(id, part(2, md5("a")), part(1, md5("b")))))
          .isEqualTo(ErrorCode.NO_SUCH_UPLOAD);
    }
  }

  @Test
  void anAbortedUploadIsGone() throws Exception {
    String id = create();
    put(id, 1, "aaa");
    assertThat(api.abort(caller, KEY, id).status()).isEqualTo(204);
    assertThat(error(() -> api.abort(caller, KEY, id))).isEqualTo(ErrorCode.NO_SUCH_UPLOAD);
    assertThat(error(() -> complete(id, part(1, md5("aaa"))))).isEqualTo(ErrorCode.NO_SUCH_UPLOAD);
    assertThat(error(() -> lists.parts(caller, KEY, named(id), PartsQuery.parse(query("")))))
        .isEqualTo(ErrorCode.NO_SUCH_UPLOAD);
    assertThat(error(() -> uploadUnread(id))).isEqualTo(ErrorCode.NO_SUCH_UPLOAD);
  }

  private Response upload(String id, int number, String content, Headers headers)
      throws InterruptedException {
    return api.uploadPart(
        caller,
        KEY,
        named(id),
        number,
        algorithm ->
            UploadBody.of(
                Body.of(content.getBytes(StandardCharsets.UTF_8)),
                headers,
                BodyForm.UNSIGNED,
                "",
                Optional.empty(),
                Optional.of(algorithm)));
  }

  private static String crc32(String content) {
    CRC32 crc = new CRC32();
    crc.update(content.getBytes(StandardCharsets.UTF_8));
    return Base64.getEncoder()
        .encodeToString(ByteBuffer.allocate(4).putInt((int) crc.getValue()).array());
  }

  @Test
  void checksumsOfPartsMakeThatOfTheWhole() throws Exception {
    Headers asked =
        Headers.of("x-amz-checksum-algorithm", "CRC32", "x-amz-checksum-type", "FULL_OBJECT");
    Response created = api.create(caller, KEY, asked, new Headers(), Encryption.BY_DEFAULT);
    assertThat(created.headers().get("x-amz-checksum-type")).isEqualTo("FULL_OBJECT");
    String id = between(text(created), "UploadId");
    Headers first = Headers.of("x-amz-checksum-crc32", crc32("first "));
    Response sent = upload(id, 1, "first ", first);
    assertThat(sent.headers().get("ETag")).isEqualTo('"' + md5("first ") + '"');
    assertThat(sent.headers().get("x-amz-checksum-crc32")).isEqualTo(crc32("first "));
    assertThat(error(() -> upload(id, 2, "other", first))).isEqualTo(ErrorCode.BAD_DIGEST);

    memory.keep(photo("source"), "the last one");
    Response copied =
        api.copyPart(
            caller,
            KEY,
            named(id),
            2,
            new CopiedObject(photo("source"), Optional.empty(), Optional.empty()),
            new Headers(),
            Optional.of("bytes=4-7"));
    assertThat(text(copied)).contains("<ChecksumCRC32>" + crc32("last") + "</ChecksumCRC32>");
    assertThat(text(lists.parts(caller, KEY, named(id), PartsQuery.parse(query("")))))
        .contains("<ChecksumAlgorithm>CRC32</ChecksumAlgorithm>")
        .contains("<ChecksumCRC32>" + crc32("first ") + "</ChecksumCRC32>");

    String whole = crc32("first last");
    String one =
        part(1, md5("first ")).replace("</Part>", "<ChecksumCRC32>x</ChecksumCRC32></Part>");
    assertThat(error(() -> complete(id, one))).isEqualTo(ErrorCode.INVALID_PART);
    String both =
        one.replace("<ChecksumCRC32>x", "<ChecksumCRC32>" + crc32("first ")) + part(2, md5("last"));
    Headers wrong = Headers.of("x-amz-checksum-crc32", crc32("first"));
    assertThat(error(() -> complete(id, both, wrong, Duration.ofDays(1))))
        .isEqualTo(ErrorCode.BAD_DIGEST);
    Headers right = Headers.of("x-amz-checksum-crc32", whole);
    assertThat(text(complete(id, both, right, Duration.ofDays(1))))
        .contains("<ChecksumCRC32>" + whole + "</ChecksumCRC32>")
        .contains("<ChecksumType>FULL_OBJECT</ChecksumType>");
    assertThat(complete(id, both)).contains("<ChecksumCRC32>" + whole + "</ChecksumCRC32>");
  }

  @Test
  void partsKeepTheirChecksumsInTheObject() throws Exception {
    Headers asked = Headers.of("x-amz-checksum-algorithm", "SHA256");
    String id =
        between(
            text(api.create(caller, KEY, asked, new Headers(), Encryption.BY_DEFAULT)), "UploadId");
    String first = upload(id, 3, "first ", new Headers()).headers().getOr(SHA256, "");
    String last = upload(id, 7, "last", new Headers()).headers().getOr(SHA256, "");
    complete(id, part(3, md5("first ")), part(7, md5("last")));

    Found whole = memory.objects().read(caller, KEY, Reading.head());
    assertThat(memory.objects().parts(caller, whole, 0, 9))
        .containsExactly(
            new StaticLargeObjects.Part(1, 6, Optional.of("SHA256 FULL_OBJECT " + first)),
            new StaticLargeObjects.Part(2, 4, Optional.of("SHA256 FULL_OBJECT " + last)));
    assertThat(memory.objects().parts(caller, whole, 1, 9)).hasSize(1);
    assertThat(memory.objects().parts(caller, whole, 0, 1)).hasSize(1);
    assertThat(read(KEY, 2).attributes().get(Attributes.CHECKSUM))
        .isEqualTo("SHA256 COMPOSITE " + last);
    memory.keep(photo("plain"), "whole");
    Found plain = memory.objects().read(caller, photo("plain"), Reading.head());
    assertThat(memory.objects().parts(caller, plain, 0, 9)).isEmpty();
  }

  private static NamedUpload named(String id) {
    return new NamedUpload(id, Optional.empty(), Encryption.BY_DEFAULT);
  }

  private Response uploadUnread(String id) throws InterruptedException {
    return api.uploadPart(
        caller,
        KEY,
        named(id),
        1,
        algorithm -> {
          throw new AssertionError("the body is not to be read");
        });
  }

  @ParameterizedTest
  @CsvSource({
    "bytes=0-10, INVALID_ARGUMENT",
    "bytes=20-30, INVALID_ARGUMENT",
    "bytes=3-, INVALID_ARGUMENT",
    "bytes=3-2, INVALID_ARGUMENT",
    "0-1, INVALID_ARGUMENT",
  })
  void aRangeToCopyLiesWithinTheSource(String range, ErrorCode wanted) throws Exception {
    String id = create();
    memory.keep(photo("source"), "0123456789");
    assertThat(
            error(
                () ->
                    api.copyPart(
                        caller,
                        KEY,
                        named(id),
                        1,
                        new CopiedObject(photo("source"), Optional.empty(), Optional.empty()),
                        new Headers(),
                        Optional.of(range))))
        .isEqualTo(wanted);
  }

  @Test
  void partsAreListedByPage() throws Exception {
    String id = create();
    put(id, 10, "c");
    put(id, 2, "b");
    put(id, 1, "a");
    put(id, 2, "new");
    String first =
        text(lists.parts(caller, KEY, named(id), PartsQuery.parse(query("max-parts=2"))));
    assertThat(first)
        .contains("<IsTruncated>true</IsTruncated>")
        .contains("<NextPartNumberMarker>2</NextPartNumberMarker>")
        .contains("<PartNumber>1</PartNumber>")
        .contains("<ETag>&quot;" + md5("new") + "&quot;</ETag><Size>3</Size>")
        .doesNotContain("<PartNumber>10</PartNumber>");
    assertThat(
            text(
                lists.parts(
                    caller, KEY, named(id), PartsQuery.parse(query("part-number-marker=2")))))
        .contains("<IsTruncated>false</IsTruncated>")
        .contains("<PartNumber>10</PartNumber>")
        .doesNotContain("<PartNumber>2</PartNumber>");
  }

  @Test
  void uploadsAreListedByPage() throws Exception {
    String first = create();
    memory.now = memory.now.plusSeconds(1);
    String second = create();
    ObjectPath bucket = ObjectPath.container("a", "photos");
    String page =
        text(
            lists.uploads(
                caller,
                bucket,
                UploadsQuery.parse(query("uploads&max-uploads=1&encoding-type=url"))));
    assertThat(page)
        .contains("<Key>a%20b/%C3%BC</Key><UploadId>" + first + "</UploadId>")
        .contains("<NextKeyMarker>a%20b/%C3%BC</NextKeyMarker>")
        .contains("<NextUploadIdMarker>" + first + "</NextUploadIdMarker>")
        .contains("<Initiator><ID>anonymous</ID>", "<Owner><ID>a</ID>")
        .contains("<Initiated>2001-09-09T01:46:40.000Z</Initiated>")
        .contains("<IsTruncated>true</IsTruncated>");
    String marker = "uploads&key-marker=a%20b/%C3%BC&upload-id-marker=" + first;
    assertThat(text(lists.uploads(caller, bucket, UploadsQuery.parse(query(marker)))))
        .contains("<UploadId>" + second + "</UploadId>")
        .doesNotContain("<UploadId>" + first + "</UploadId>")
        .contains("<IsTruncated>false</IsTruncated>");
    assertThat(
            text(lists.uploads(caller, bucket, UploadsQuery.parse(query("uploads&delimiter=/")))))
        .contains("<CommonPrefixes><Prefix>a b/</Prefix></CommonPrefixes>")
        .doesNotContain("<Upload>");
  }

  private Found read(ObjectPath path, int number) throws InterruptedException {
    return reads.read(caller, path, Reading.content(), number);
  }

  @Test
  void anObjectIsReadByItsParts() throws Exception {
    String id = create();
    put(id, 4, "first ");
    put(id, 8, "last");
    complete(id, part(4, md5("first ")), part(8, md5("last")));
    Found second = read(KEY, 2);
    assertThat(second.result()).isEqualTo(Found.Result.PART);
    assertThat(second.attributes().get("Content-Range")).isEqualTo("bytes 6-9/10");
    assertThat(second.attributes().get(PartReads.COUNT)).isEqualTo("2");
    assertThat(second.attributes().contains(Attributes.CHECKSUM)).isFalse();
    assertThat(second.body().length()).isEqualTo(4);
    assertThat(error(() -> read(KEY, 3))).isEqualTo(ErrorCode.INVALID_PART_NUMBER);

    memory.keep(photo("plain"), "whole");
    Found only = read(photo("plain"), 1);
    assertThat(only.result()).isEqualTo(Found.Result.PART);
    assertThat(only.attributes().get("Content-Range")).isEqualTo("bytes 0-4/5");
    assertThat(only.attributes().contains(PartReads.COUNT)).isFalse();
    assertThat(error(() -> read(photo("plain"), 2))).isEqualTo(ErrorCode.INVALID_PART_NUMBER);
  }

  @ParameterizedTest
  @CsvSource({"1", "2"})
  void anEmptyLastPartIsReadByItsNumber(int last) throws Exception {
    String id = create();
    put(id, 1, "first");
    put(id, last, "");
    complete(id, last == 1 ? "" : part(1, md5("first")), part(last, md5("")));
    Found empty = read(KEY, last);
    assertThat(empty.result()).isEqualTo(Found.Result.WHOLE);
    assertThat(empty.body().length()).isZero();
    assertThat(empty.attributes().get("Content-Range")).isNull();
    assertThat(empty.attributes().get(PartReads.COUNT)).isEqualTo("" + last);
    assertThat(error(() -> read(KEY, last + 1))).isEqualTo(ErrorCode.INVALID_PART_NUMBER);
  }

  @ParameterizedTest
  @CsvSource({
    "SHA256, FULL_OBJECT, INVALID_REQUEST",
    "CRC64NVME, COMPOSITE, INVALID_REQUEST",
    "CRC17, COMPOSITE, INVALID_REQUEST",
    "CRC32, HALF, INVALID_REQUEST",
  })
  void notAllChecksumsAreOfAllTypes(String algorithm, String type, ErrorCode wanted) {
    Headers headers =
        Headers.of("x-amz-checksum-algorithm", algorithm, "x-amz-checksum-type", type);
    assertThat(error(() -> api.create(caller, KEY, headers, new Headers(), Encryption.BY_DEFAULT)))
        .isEqualTo(wanted);
  }
}
