package org.martlet.proxyserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Encryption by the server through the S3 API, where the operator says that disks are encrypted.
class S3EncryptionIT {
  private static final String FIELD = "x-amz-server-side-encryption";
  private static final String ROOT = "ServerSideEncryptionConfiguration";
  private static final String AES =
      "<ApplyServerSideEncryptionByDefault><SSEAlgorithm>AES256</SSEAlgorithm>"
          + "</ApplyServerSideEncryptionByDefault>";

  private ProxyFixture proxy;
  private S3Asker tester;

  @BeforeEach
  void start() throws Exception {
    begin("encrypted_disks = true");
  }

  private void begin(String setting) throws Exception {
    proxy = ProxyFixture.withS3Port(setting);
    tester = new S3Asker(proxy, proxy.s3Port(), "test:tester", "testing");
    expect(200, "", tester.ask("PUT", "/photos", ""));
  }

  @AfterEach
  void stop() {
    proxy.close();
  }

  private static void expect(int status, String text, HttpResponse<String> answer) {
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
    assertThat(answer.body()).contains(text);
  }

  private static void expectEncrypted(int status, HttpResponse<String> answer) {
    expect(status, "", answer);
    assertThat(answer.headers().firstValue(FIELD)).contains("AES256");
  }

  private static String document(String rule) {
    return "<" + ROOT + "><Rule>" + rule + "</Rule></" + ROOT + ">";
  }

  @Test
  void everyObjectIsEncryptedWhateverItsRequestSaid() throws Exception {
    expectEncrypted(200, tester.ask("PUT", "/photos/a", "hello", FIELD, "AES256"));
    expectEncrypted(200, tester.ask("PUT", "/photos/b", "hello"));
    expectEncrypted(200, tester.ask("GET", "/photos/a", ""));
    expectEncrypted(200, tester.ask("HEAD", "/photos/b", ""));
    expectEncrypted(
        200, tester.ask("PUT", "/photos/c", "", FIELD, "AES256", "x-amz-copy-source", "/photos/a"));
    assertThat(tester.ask("GET", "/photos", "").headers().firstValue(FIELD)).isEmpty();
    assertThat(tester.ask("GET", "/photos/none", "").headers().firstValue(FIELD)).isEmpty();
    expect(501, "NotImplemented", tester.ask("PUT", "/photos/d", "", FIELD, "aws:kms"));
  }

  @Test
  void uploadsInPartsAreEncryptedAtEachStep() throws Exception {
    HttpResponse<String> begun = tester.ask("POST", "/photos/m?uploads", "", FIELD, "AES256");
    expectEncrypted(200, begun);
    String id = begun.body().replaceAll("(?s).*<UploadId>|</UploadId>.*", "");
    HttpResponse<String> part = tester.ask("PUT", "/photos/m?partNumber=1&uploadId=" + id, "hello");
    expectEncrypted(200, part);
    String ownKey = FIELD + "-customer-algorithm";
    String second = "/photos/m?partNumber=2&uploadId=" + id;
    expectEncrypted(200, tester.ask("PUT", second, "hello", FIELD, "AES256"));
    expect(400, "secure connection", tester.ask("PUT", second, "hello", ownKey, "AES256"));
    String etag = part.headers().firstValue("ETag").orElseThrow();
    String parts =
        "<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>"
            + etag
            + "</ETag></Part></CompleteMultipartUpload>";
    expectEncrypted(200, tester.ask("POST", "/photos/m?uploadId=" + id, parts));
    expect(501, "SSE-KMS", tester.ask("POST", "/photos/n?uploads", "", FIELD, "aws:kms"));
  }

  @Test
  void policiesSeeWhatTheRequestAsksFor() throws Exception {
    String policy =
        "{\"Statement\": {\"Effect\": \"Deny\", \"Principal\": \"*\", \"Action\": \"s3:PutObject\","
            + " \"Resource\": \"arn:aws:s3:::photos/*\", \"Condition\": {\"StringNotEquals\":"
            + " {\"s3:x-amz-server-side-encryption\": \"AES256\"}}}}";
    expect(204, "", tester.ask("PUT", "/photos?policy", policy));
    expect(403, "AccessDenied", tester.ask("PUT", "/photos/a", "hello"));
    expectEncrypted(200, tester.ask("PUT", "/photos/a", "hello", FIELD, "AES256"));
    expectEncrypted(200, tester.ask("GET", "/photos/a", ""));
  }

  @ParameterizedTest
  @CsvSource({
    "false, ''",
    "true, ''",
    "false, <BlockedEncryptionTypes><EncryptionType>SSE-C</EncryptionType></BlockedEncryptionTypes>",
  })
  void bucketsKeepWhatWasSet(String bucketKey, String blocked) throws Exception {
    String first = document(AES + "<BucketKeyEnabled>false</BucketKeyEnabled>");
    assertThat(settings()).isEqualTo(first);
    String rule = AES + "<BucketKeyEnabled>" + bucketKey + "</BucketKeyEnabled>" + blocked;
    expect(200, "", tester.ask("PUT", "/photos?encryption", document(rule)));
    assertThat(settings()).isEqualTo(document(rule));
    expect(204, "", tester.ask("DELETE", "/photos?encryption", ""));
    assertThat(settings()).isEqualTo(first);
  }

  private String settings() throws Exception {
    HttpResponse<String> answer = tester.ask("GET", "/photos?encryption", "");
    expect(200, "<" + ROOT, answer);
    return answer.body().replaceAll("<\\?.*\\?>\\s*| xmlns=\"[^\"]*\"", "");
  }

  @ParameterizedTest
  @CsvSource({
    "<SSEAlgorithm>aws:kms</SSEAlgorithm>, '', 501, NotImplemented",
    "<SSEAlgorithm>ROT13</SSEAlgorithm>, '', 400, MalformedXML",
    "<SSEAlgorithm/>, '', 400, MalformedXML",
    "<SSEAlgorithm>AES256</SSEAlgorithm><KMSMasterKeyID>a</KMSMasterKeyID>, '', 400, InvalidArgument",
    "<SSEAlgorithm>AES256</SSEAlgorithm>, <BucketKeyEnabled>yes</BucketKeyEnabled>, 400, MalformedXML",
    "<SSEAlgorithm>AES256</SSEAlgorithm>, <Other/>, 400, MalformedXML",
    "<SSEAlgorithm>AES256</SSEAlgorithm>, </Rule><Rule>, 400, MalformedXML",
    "<SSEAlgorithm>AES256</SSEAlgorithm>, <BlockedEncryptionTypes><EncryptionType>AES256"
        + "</EncryptionType></BlockedEncryptionTypes>, 400, MalformedXML",
  })
  void bucketsTakeNothingElse(String algorithm, String more, int status, String code)
      throws Exception {
    String byDefault = "ApplyServerSideEncryptionByDefault>";
    String rule = "<" + byDefault + algorithm + "</" + byDefault + more;
    expect(status, code, tester.ask("PUT", "/photos?encryption", document(rule)));
    expect(400, "MalformedXML", tester.ask("PUT", "/photos?encryption", "<" + ROOT + "/>"));
  }

  /// The message tells what an operator can do.
  @Test
  void withoutEncryptedDisksNothingIsPromised() throws Exception {
    proxy.close();
    begin("");
    String advice = "encrypted_disks = true";
    expect(501, advice, tester.ask("PUT", "/photos/a", "hello", FIELD, "AES256"));
    expect(501, advice, tester.ask("PUT", "/photos?encryption", document(AES)));
    for (HttpResponse<String> ownKeys :
        List.of(
            tester.ask("PUT", "/photos/a", "", FIELD, "aws:kms"),
            tester.ask("PUT", "/photos?encryption", document(AES.replace("AES256", "aws:kms"))))) {
      expect(501, "SSE-C or SSE-KMS", ownKeys);
      assertThat(ownKeys.body()).doesNotContain(advice);
    }
    expect(
        404,
        "ServerSideEncryptionConfigurationNotFoundError",
        tester.ask("GET", "/photos?encryption", ""));
    expect(204, "", tester.ask("DELETE", "/photos?encryption", ""));
    HttpResponse<String> stored = tester.ask("PUT", "/photos/a", "hello");
    expect(200, "", stored);
    assertThat(stored.headers().firstValue(FIELD)).isEmpty();
  }
}
