package org.martlet.proxyserver.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.Headers;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Request;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.inventory.InventoryId;
import org.martlet.proxyserver.s3.listing.BucketsQuery;
import org.martlet.proxyserver.s3.listing.KeySelection;
import org.martlet.proxyserver.s3.listing.ObjectsQuery;
import org.martlet.proxyserver.s3.multipart.PartsQuery;
import org.martlet.proxyserver.s3.operation.ArgumentCheck;
import org.martlet.proxyserver.s3.operation.S3Operation;
import org.martlet.proxyserver.s3.operation.Scope;

class S3ArgumentsTest {
  private final Headers headers = new Headers();

  /// @param text a method, a target, and headers as `name:value`, with spaces between them
  private S3Arguments parse(String text) {
    List<String> words = List.of(text.split(" "));
    for (String header : words.subList(2, words.size())) {
      String[] nameAndValue = header.split(":", 2);
      headers.add(nameAndValue[0], nameAndValue[1]);
    }
    Request request = Request.withoutBody(words.get(0), words.get(1), headers);
    QueryString query = QueryString.parse(request.rawQuery());
    Scope scope = Address.of(request, List.of()).scope();
    S3Operation operation =
        S3Operation.of(request.method(), scope, query, headers)
            .orElseThrow(() -> S3Operation.missing(request.method(), scope, query));
    return S3Arguments.parse(operation, query, headers);
  }

  private void assertRefused(String request, ErrorCode code) {
    assertThatThrownBy(() -> parse(request))
        .isInstanceOfSatisfying(
            S3Exception.class, problem -> assertThat(problem.code()).isEqualTo(code));
  }

  @Test
  void argumentsHaveTypes() {
    S3Arguments part =
        parse("PUT /b/k?partNumber=7&uploadId=u x-amz-copy-source:c/d?versionId=null");
    assertThat(part.operation()).isEqualTo(S3Operation.UPLOAD_PART_COPY);
    assertThat(part.partNumber()).hasValue(7);
    assertThat(part.uploadId()).contains("u");
    assertThat(part.versionId()).isEmpty();
    assertThat(part.source().orElseThrow().version()).contains("null");
  }

  @Test
  void theParametersOfListingsHaveTypes() {
    assertThat(parse("GET /b?list-type=2&prefix=p&max-keys=5000&start-after=a").query().get())
        .isEqualTo(
            new ObjectsQuery(
                new KeySelection("p", "", 1000, false),
                true,
                Optional.of("a"),
                Optional.empty(),
                false));
    assertThat(parse("GET /?max-buckets=2").query().get())
        .isEqualTo(new BucketsQuery(2, Optional.empty(), ""));
    assertThat(parse("GET /b/k?uploadId=u&max-parts=3&part-number-marker=4").query().get())
        .isEqualTo(new PartsQuery(3, 4));
    assertThat(parse("GET /b?inventory&id=i").query().get()).isEqualTo(new InventoryId("i"));
    assertThat(parse("GET /b?versions&max-keys=6").query().get().maxKeys()).hasValue(6);
    assertThat(parse("GET /b?uploads&max-uploads=7").query().get().maxKeys()).hasValue(7);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET /?max-buckets=0",
        "GET /b?max-keys=x",
        "GET /b?versions&encoding-type=x",
        "GET /b?uploads&max-uploads=-1",
        "GET /b/k?uploadId=u&max-parts=x",
        "DELETE /b?inventory",
      })
  void theErrorOfAParameterWaitsForTheChecksBeforeItsOperation(String request) {
    S3Arguments arguments = parse(request);
    assertThatThrownBy(arguments.query()::get)
        .isInstanceOfSatisfying(
            S3Exception.class,
            problem -> assertThat(problem.code()).isEqualTo(ErrorCode.INVALID_ARGUMENT));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PUT /b/k?partNumber=1",
        "PUT /b/k?partNumber=",
        "PUT /b/k?partNumber=1 x-amz-copy-source:b/c",
        "PUT /b/k?versionId=null",
        "PUT /b/k?versionId=null x-amz-copy-source:b/c",
        "PUT /b/k?uploadId=u",
        "PUT /b/k?uploadId=u&partNumber=1&versionId=null",
        "PUT /b/k?uploadid=u&part-number=1",
        "PUT /b/k?x-amz-copy-source=b/c",
        "PUT /b/k?x-id=CopyObject",
        "PUT /b/k Content-Range:bytes=0-1/9",
        "PUT /b/k Range:bytes=0-1",
        "PUT /b/k x-amz-copy-source:b/c Range:bytes=0-1",
        "PUT /b/k x-amz-copy-source:b/c x-amz-copy-source-range:bytes=0-1",
        "PUT /b/k x-amz-copy-source-if-match:e",
        "PUT /b/k?tagging x-amz-copy-source:b/c",
        "PUT /b/k?acl x-amz-tagging:a=b",
        "POST /b/k?uploadId=u x-amz-tagging:a=b",
        "POST /b/k?uploadId=u x-amz-object-lock-legal-hold:ON",
        "POST /b?delete&versionId=null",
        "PUT /b x-amz-object-lock-mode:COMPLIANCE",
        "PUT /b?versioning x-amz-bucket-object-lock-enabled:true",
        "DELETE /b/k?partNumber=1",
        "DELETE /b/k?uploadId=u&partNumber=1",
        "DELETE /b/k?versionId=",
        "DELETE /b/k?versionId",
        "DELETE /b/k?version-id=null",
        "DELETE /b/k?versionId=null&versionId=1700000000.00000",
        "DELETE /b/k?uploadId=u&uploadId=v",
        "DELETE /b/k?x-id=AbortMultipartUpload",
        "DELETE /b?prefix=logs/",
        "DELETE /b?id=report",
        "GET /b/k?versionId=",
        "GET /b/k?tagging&partNumber=1",
        "GET /b/k x-amz-server-side-encryption:AES256",
        "HEAD /b/k x-amz-server-side-encryption-aws-kms-key-id:k",
        "PUT /b/k x-amz-copy-source-server-side-encryption-customer-key:k",
        "GET /b?prefix=a&prefix=b",
        "GET /b?list-type=2&marker=k",
        "GET /b?continuation-token=t",
      })
  void whatWouldDoSomethingElseThanItSaysIsRefused(String request) {
    assertRefused(request, ErrorCode.INVALID_ARGUMENT);
  }

  /// Policies compare ids as text, so a version has one spelling.
  @ParameterizedTest
  @ValueSource(strings = {"0000000000.00000", "1700000000.00000_0000000000000000"})
  void anotherSpellingOfAVersionIdIsRefused(String id) {
    assertRefused("DELETE /b/k?versionId=" + id, ErrorCode.INVALID_ARGUMENT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET /b/k", "DELETE /b/k", "PUT /b/k x-amz-copy-source:b/c"})
  void aVersionIdWhoseOffsetOverflowsIsRefused(String request) {
    assertRefused(
        request + "?versionId=1700000000.00000_8000000000000000", ErrorCode.INVALID_ARGUMENT);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PUT /b/k If-Unmodified-Since:x",
        "PUT /b/k x-amz-if-match-size:1",
        "PUT /b/k x-amz-write-offset-bytes:1",
        "PUT /b/k X-Amz-Meta-Snowball-Auto-Extract:true",
        "DELETE /b/dir/ x-minio-force-delete:true",
        "DELETE /b/k X-Minio-Source-DeleteMarker:true",
        "PUT /b/k X-Minio-Source-Replication-Request:true",
        "GET /b/a.zip/file x-minio-extract:true",
        "GET /b?list-type=2 x-minio-extract:true",
        "GET /b/k?lambdaArn=arn",
        "PUT /b/k x-amz-object-lock-event-hold:ON",
        "POST /b/k?uploads x-amz-object-lock-event-hold-duration-days:1",
        "PUT /b/k x-amz-website-redirect-location:/b",
        "PUT /b/k x-amz-copy-source:b/c x-amz-copy-source-server-side-encryption-key:k",
        "PUT /b/k x-amz-server-side-encryption-kms-key-id:k",
        "PUT /b/k?tagging If-Match:e",
        "PUT /b/k?renameObject=yes",
        "PUT /b/k?uploadId=u&partNumber=1 If-None-Match:*",
        "PUT /b/k X-Copy-From:b/other",
        "DELETE /b/k X-If-Delete-At:1",
        "PUT /b/k?append=1&position=3",
        "PUT /b/k?append=1&position=3&X-Amz-Signature=s",
        "PUT /b/k?Append=1",
        "PUT /b/k?multipart-manifest=put",
        "PUT /b/k?retention2",
        "PUT /b x-amz-bucket-namespace:account-regional",
        "POST /b?delete If-Match:e",
        "DELETE /b If-Match:e",
        "DELETE /b/k If-None-Match:*",
        "DELETE /b/k?uploadId=u x-amz-if-match-initiated-time:x",
        "GET /b/k?attributes If-Match:e",
      })
  void aConditionOrFeatureThatTheOperationLacksIsRefused(String request) {
    assertRefused(request, ErrorCode.NOT_IMPLEMENTED);
  }

  /// The sub-resources in the model of botocore 1.43 that are not served, and a later one.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET /b/k?annotation&annotationName=n",
        "GET /b/k?annotation",
        "PUT /b/k?annotation&annotationName=n",
        "DELETE /b/k?annotation&annotationName=n",
        "HEAD /b/k?annotation",
        "GET /b/k?torrent",
        "PUT /b/k?encryption",
        "PUT /b/k?renameObject",
        "POST /b/k?restore",
        "POST /b/k?select&select-type=2",
        "GET /b?abac",
        "GET /b?analytics&id=a",
        "GET /b?intelligent-tiering",
        "GET /b?metadataConfiguration",
        "GET /b?metadataTable",
        "GET /b?metrics",
        "GET /b?session",
        "PUT /b?accelerate",
        "PUT /b?metadataAnnotationTable",
        "PUT /b?metadataInventoryTable",
        "PUT /b?metadataJournalTable",
        "POST /b?replication",
        "GET /b/k?ofNextYear amz-sdk-invocation-id:1",
      })
  void noOtherOperationOfAmazonIsServedAsThePlainOne(String request) {
    assertRefused(request, ErrorCode.NOT_IMPLEMENTED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "10001", "-1", "x", ""})
  void partsHaveNumbersFrom1To10000(String number) {
    assertRefused("PUT /b/k?uploadId=u&partNumber=" + number, ErrorCode.INVALID_ARGUMENT);
  }

  @ParameterizedTest
  @CsvSource({"1, 0-1", "1, '0-1,3-4'", "0, 0-1", "10001, 0-1"})
  void aPartHasNoRanges(int part, String ranges) {
    assertRefused(
        "GET /b/k?partNumber=" + part + " Range:bytes=" + ranges, ErrorCode.INVALID_REQUEST);
  }

  @ParameterizedTest
  @CsvSource({
    "GET /b/site.css?1699999999, GET_OBJECT",
    "HEAD /b/site.css?v=&response-time=1, HEAD_OBJECT",
    "GET /b/k?prefix=a&marker=b&id=1&id=2 x-amz-acl:private, GET_OBJECT",
    "PUT /b/k?x-id=PutObject&x-my-own-mark=1 x-amz-metadata-directive:COPY, PUT_OBJECT",
    "DELETE /b/k x-amz-acl: x-amz-server-side-encryption:AES256, DELETE_OBJECT",
    "GET /b?start-after= If-None-Match:e Range:bytes=0-1, LIST_OBJECTS",
    "GET /?delimiter=/&max-keys=1, LIST_BUCKETS",
    "PUT /b/k?_=1699999999&trace=a&id=7&marker=m x-amz-object-ownership:ObjectWriter, PUT_OBJECT",
    "DELETE /b/k?prefix=a x-amz-acl:private x-amz-tagging:a=b x-amz-copy-source:b/c, DELETE_OBJECT",
    "DELETE /b?force=true x-amz-acl:private, DELETE_BUCKET",
    "HEAD /b/k x-amz-copy-source:b/c x-amz-website-redirect-location:/b, HEAD_OBJECT",
    "GET /b If-Match:e, LIST_OBJECTS",
  })
  void harmlessArgumentsAreRemovedBeforeAPolicySeesThem(String request, S3Operation operation) {
    S3Arguments arguments = parse(request);
    assertThat(arguments.operation()).isEqualTo(operation);
    QueryString given = QueryString.parse(request.split(" ")[1].replaceFirst("[^?]*\\??", ""));
    assertThat(new ArgumentCheck(operation).parameters(given, headers).names()).isEmpty();
    assertThat(headers.names()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PUT /b/k?uploadId=u&partNumber=1 x-amz-acl:private x-amz-request-payer:requester",
        "POST /b/k?uploadId=u x-amz-acl:private x-amz-meta-a:b x-amz-storage-class:STANDARD",
        "POST /b/k?uploads x-amz-metadata-directive:REPLACE x-amz-tagging:a=b",
        "PUT /b/k?x-amz-acl=private x-amz-acl:private",
        "PUT /b/k?my-own-mark=1&X-Amz-Signature=s",
        "PUT /b/k?my-own-mark=1&AWSAccessKeyId=a&Expires=1&Signature=s",
        "POST /b/k?uploads If-None-Match:*",
        "PUT /b/k?uploadId=u&partNumber=1 x-amz-tagging:a=b",
        "PUT /b x-amz-bucket-namespace:global",
        "PUT /b/k?tagging x-amz-acl:private",
        "POST /b?delete x-amz-acl:bucket-owner-full-control",
        "POST /b/k?uploads&encoding-type=url x-amz-copy-source:b/c",
        "PUT /b/k?uploadId=u&partNumber=1 x-amz-copy-source:b/c x-amz-object-lock-legal-hold:ON",
        "GET /b/k?versionId=null&versionId=null x-amz-checksum-mode:ENABLED",
        "GET /b?list-type=2&delimiter=&fetch-owner=true&start-after=&encoding-type=url",
      })
  void whatClientsUsuallySendIsAccepted(String request) {
    assertThat(parse(request)).isNotNull();
  }

  @Test
  void aContentRangeOverTheWholeBodyIsAnOrdinaryUpload() {
    headers.add("Content-Range", "bytes 0-8/9");
    assertThat(parse("PUT /b/k Content-Length:9").operation()).isEqualTo(S3Operation.PUT_OBJECT);
    headers.remove("Content-Length").add("Content-Range", "bytes 0-8/10");
    assertRefused("PUT /b/k Content-Length:9", ErrorCode.INVALID_ARGUMENT);
  }
}
