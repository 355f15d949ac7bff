package org.martlet.proxyserver.s3.acl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.Headers;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.listing.Owner;

class AclFieldsTest {
  private static final Owner OWNER = new Owner("AUTH_test", "AUTH_test");
  private static final String GROUPS = "http://acs.amazonaws.com/groups/global/";

  private static Optional<Access> ofBucket(String... fields) {
    return AclFields.ofBucket(Headers.of(fields), OWNER);
  }

  private static Optional<String> ofObject(String... fields) {
    return AclFields.ofObject(Headers.of(fields), OWNER);
  }

  /// The first as Amazon documents it, the second as its command line sends it.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "uri=\"" + GROUPS + "AuthenticatedUsers\", id=\"test:reader\", id=\"other\"",
        "uri=" + GROUPS + "AuthenticatedUsers,id=test:reader,id=other",
        " URI = " + GROUPS + "AuthenticatedUsers , Id=\"test:reader\" ,id=other ",
      })
  void granteesAreReadWithQuotesAndWithout(String value) {
    assertThat(ofBucket("X-Amz-Grant-Read", value))
        .contains(new Access(".s3:.authenticated,.s3:test:reader,.s3:other", ""));
    assertThat(ofObject("x-amz-grant-read", value)).contains(".authenticated,test:reader,other");
  }

  @Test
  void whoReadsABucketSeesOnlyItsNames() {
    String all = "uri=" + GROUPS + "AllUsers";
    assertThat(ofBucket("x-amz-grant-read", all, "x-amz-grant-write", all))
        .contains(new Access(".s3:.r:*", ".r:*"));
    assertThat(ofObject("x-amz-grant-read", all)).contains(".r:*");
  }

  @Test
  void whatIsGrantedToTheOwnerLeavesNobodyElse() {
    String owner = "id=AUTH_test";
    assertThat(ofBucket("x-amz-grant-full-control", owner, "x-amz-grant-read-acp", owner))
        .contains(new Access("", ""));
    assertThat(ofObject("x-amz-grant-full-control", owner)).contains(".r:-*");
  }

  @Test
  void whoSaysNothingAsksForNothing() {
    assertThat(ofBucket("x-amz-grant-read", "", "x-amz-acl", "")).isEmpty();
    assertThat(ofObject("x-amz-meta-grant", "id=x")).isEmpty();
  }

  @Test
  void anIdMayHaveAnyLetters() {
    String wire =
        new String("id=Müller:x".getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    assertThat(ofObject("x-amz-grant-read", wire)).contains("M%C3%BCller%3Ax");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "read | x | INVALID_ARGUMENT",
        "read | id= | INVALID_ARGUMENT",
        "read | id=a,,id=b | INVALID_ARGUMENT",
        "read | id=\"a | INVALID_ARGUMENT",
        "read | id=\"a\" id=\"b\" | INVALID_ARGUMENT",
        "read | id=\"a,b\" | INVALID_ARGUMENT",
        "read | name=a | INVALID_ARGUMENT",
        "write | id=.r:example.com | INVALID_ARGUMENT",
        "read | emailAddress=a@example.com | NOT_IMPLEMENTED",
        "read | uri=http://acs.amazonaws.com/groups/s3/LogDelivery | NOT_IMPLEMENTED",
        "read-acp | id=a | NOT_IMPLEMENTED",
        "full-control | id=a | NOT_IMPLEMENTED",
        "all | id=a | NOT_IMPLEMENTED",
      })
  void whatCannotBeGivenIsRefused(String right, String value, String code) {
    assertThatThrownBy(() -> ofBucket("x-amz-grant-" + right, value))
        .isInstanceOfSatisfying(
            S3Exception.class, refusal -> assertThat(refusal.code().name()).isEqualTo(code));
  }

  @Test
  void oneWordAndGrantsDoNotGoTogether() {
    assertThatThrownBy(() -> ofObject("x-amz-acl", "private", "x-amz-grant-read", "id=a"))
        .hasMessageContaining("both");
    assertThatThrownBy(() -> ofObject("x-amz-grant-write", "id=a"))
        .hasMessageContaining("of an object");
  }

  @Test
  void aListOfAnyLengthIsReadOrRefusedAtOnce() {
    SplittableRandom random = new SplittableRandom(5);
    String[] pieces = {"id", "=", "\"", ",", " ", "   ", "a", "uri", GROUPS + "AllUsers", "\t"};
    for (int i = 0; i < 2000; i++) {
      StringBuilder value = new StringBuilder("id=");
      for (int piece = random.nextInt(12); piece >= 0; piece--) {
        value.append(pieces[random.nextInt(pieces.length)].repeat(1 + random.nextInt(300)));
      }
      try {
        ofBucket("x-amz-grant-read", value.toString());
      } catch (S3Exception refusal) {
        assertThat(refusal.code().status()).isBetween(400, 501);
      }
    }
  }
}
