package org.martlet.proxyserver.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.QueryString;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Selection;
import org.martlet.common.protocol.Versioning;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.front.Requests;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.lifecycle.LifecycleHeaders;
import org.martlet.proxyserver.s3.operation.S3Operation;
import org.martlet.proxyserver.s3.sign.BodyForm;
import org.martlet.proxyserver.s3.sign.Signed;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.WriteCondition;

class ObjectReadsTest {
  private final List<Reading> asked = new ArrayList<>();
  private final Headers there = new Headers();
  private Found.Result result = Found.Result.WHOLE;
  private final ObjectReads reads =
      new ObjectReads(
          new Remembering(),
          (caller, whole, after, limit) -> List.of(),
          object -> Versioning.NEVER,
          new LifecycleHeaders(bucket -> ContainerInfo.of(new Headers())),
          object -> ContainerInfo.missing().mirrors());

  private static S3Request request(String query, String... headers) {
    return asked("GET", query, headers);
  }

  private static S3Request asked(String method, String query, String... headers) {
    RequestContext context = Requests.of(method, "/photos/a?" + query, headers);
    return new S3Request(
        context,
        new Address(Optional.of("photos"), Optional.of("a"), false),
        S3Arguments.parse(S3Operation.GET_OBJECT, QueryString.parse(query), context.headers()),
        new Signed(Optional.empty(), BodyForm.UNSIGNED, "", Optional.empty(), false, false),
        "AUTH_test",
        bucket -> "AUTH_test",
        path -> ContainerInfo.missing());
  }

  @Test
  void whatServersSayToEachOtherIsNotTakenFromClients() throws Exception {
    reads.read(
        request(
            "",
            "Range",
            "bytes=0-1",
            "If-Match",
            "*",
            "X-Backend-Object-Version",
            "1234567890.00000",
            "X-Backend-Etag-Is-At",
            "X-Object-Sysmeta-Secret"));
    assertThat(asked.getFirst().selection().encode(Timestamp.ZERO, false).names())
        .containsExactly("X-Timestamp", "Range", "If-Match");
  }

  @Test
  void severalRangesMeanTheWholeObject() throws Exception {
    there.set("Content-Length", "10");
    for (String method : List.of("GET", "HEAD")) {
      assertThat(reads.read(asked(method, "", "Range", "bytes=0-1,4-5")).status()).isEqualTo(200);
      assertThat(asked.getLast().selection()).isEqualTo(Selection.ALL);
    }
  }

  @Test
  void anAnswerThatNoHeaderCanHoldIsRefusedBeforeAnythingIsOpened() throws Exception {
    for (String name : List.of("%E6%97%A5.txt", "a%0D%0AX-Other:%20b")) {
      assertThatThrownBy(
              () -> reads.read(request("response-content-disposition=attachment;name=" + name)))
          .isInstanceOfSatisfying(
              S3Exception.class,
              problem -> assertThat(problem.code()).isEqualTo(ErrorCode.INVALID_ARGUMENT));
    }
    assertThat(asked).isEmpty();
    assertThat(reads.read(request("response-content-type=text/css")).headers().get("Content-Type"))
        .isEqualTo("text/css");
  }

  @Test
  void headTellsWhatARangeHas() throws Exception {
    there.set("Content-Length", "10");
    Headers part = reads.read(asked("HEAD", "", "Range", "bytes=4-")).headers();
    assertThat(part.get("Content-Range")).isEqualTo("bytes 4-9/10");
    assertThat(part.get("Content-Length")).isEqualTo("6");
    assertThat(reads.read(asked("HEAD", "", "Range", "bytes=4-")).status()).isEqualTo(206);
    assertThat(reads.read(asked("HEAD", "", "Range", "lines=4-")).status()).isEqualTo(200);
    assertThat(reads.read(asked("HEAD", "", "Range", "bytes=4-", "If-Range", "x")).status())
        .isEqualTo(200);
    assertThatThrownBy(() -> reads.read(asked("HEAD", "", "Range", "bytes=10-")))
        .isInstanceOfSatisfying(
            S3Exception.class,
            problem -> {
              assertThat(problem.code()).isEqualTo(ErrorCode.INVALID_RANGE);
              assertThat(problem.headers().get("Content-Range")).isEqualTo("bytes */10");
              assertThat(problem.details()).containsEntry("ActualObjectSize", "10");
            });
  }

  @Test
  void ifMatchCountsBeforeIfNoneMatch() throws Exception {
    there.set("ETag", "\"a\"");
    result = Found.Result.UNCHANGED;
    String[] headers = {"If-None-Match", "\"a\"", "If-Match", "\"a\""};
    assertThat(reads.read(request("", headers)).status()).isEqualTo(304);
    headers[3] = "\"b\"";
    assertThatThrownBy(() -> reads.read(request("", headers)))
        .isInstanceOfSatisfying(
            S3Exception.class,
            problem -> assertThat(problem.code()).isEqualTo(ErrorCode.PRECONDITION_FAILED));
  }

  /// Has every object.
  private final class Remembering implements Objects {
    @Override
    public Found read(Caller caller, ObjectPath path, Reading how) {
      asked.add(how);
      return new Found(result, there.copy(), Body.empty(), path, false);
    }

    @Override
    public Stored write(Caller caller, ObjectPath path, NewObject object, Body body) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Changed updateMetadata(Caller caller, ObjectPath path, Headers attributes) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Deleted delete(Caller caller, ObjectPath path, Optional<WriteCondition> condition) {
      throw new UnsupportedOperationException();
    }
  }
}
