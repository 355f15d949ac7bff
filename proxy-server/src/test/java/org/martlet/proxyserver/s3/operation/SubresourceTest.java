package org.martlet.proxyserver.s3.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.Headers;
import org.martlet.common.http.QueryString;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;

class SubresourceTest {
  @ParameterizedTest
  @CsvSource({
    "acl, acl",
    "delete=&x-id=DeleteObjects, delete",
    "uploadId=1&partNumber=2, uploadId",
    "list-type=2&prefix=&encoding-type=url, ''",
    "X-Amz-Credential=a&X-Amz-Signature=b&response-content-type=, ''",
    "my-own-mark=1, ''",
  })
  void isFoundAmongTheParameters(String query, String subresource) {
    assertThat(Subresource.of("PUT", Scope.OBJECT, QueryString.parse(query), new Headers()))
        .isEqualTo(subresource);
  }

  @ParameterizedTest
  @ValueSource(strings = {"retention2", "session=", "annotation2&list-type=2"})
  void oneThatIsNotKnownIsNeverThePlainOperation(String query) {
    assertThatThrownBy(
            () -> Subresource.of("PUT", Scope.OBJECT, QueryString.parse(query), new Headers()))
        .isInstanceOfSatisfying(
            S3Exception.class,
            problem -> assertThat(problem.code()).isEqualTo(ErrorCode.NOT_IMPLEMENTED));
  }

  @ParameterizedTest
  @CsvSource({"GET, replication-metrics=2", "GET, replication-check=", "PUT, replication-reset=1"})
  void thoseOfMinioForReplicationNeitherListNorCreateABucket(String method, String query) {
    assertThatThrownBy(
            () -> Subresource.of(method, Scope.BUCKET, QueryString.parse(query), new Headers()))
        .isInstanceOfSatisfying(
            S3Exception.class,
            problem -> assertThat(problem.text()).contains("martlet mirror status"));
  }

  @Test
  void twoAreRefused() {
    assertThatThrownBy(
            () ->
                Subresource.of(
                    "PUT", Scope.OBJECT, QueryString.parse("acl&tagging"), new Headers()))
        .isInstanceOf(S3Exception.class);
  }
}
