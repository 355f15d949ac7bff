package org.martlet.proxyserver.swift;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.front.Requests;
import org.martlet.storageservice.FixedInfo;

class QuotedEtagsTest {
  private final FixedInfo info = new FixedInfo();
  private Instant now = Requests.NOW;

  private String etag(boolean byDefault, String path, String etag) throws Exception {
    return etag(new QuotedEtags(info, byDefault, () -> now), path, etag);
  }

  private static String etag(QuotedEtags filter, String path, String etag) throws Exception {
    Response response =
        filter.handle(
            Requests.of("GET", path), request -> Response.empty(200, Headers.of("ETag", etag)));
    return response.headers().getOr("ETag", "");
  }

  @ParameterizedTest
  @CsvSource(
      nullValues = "-",
      value = {
        "-, -, false, false",
        "-, -, true, true",
        "-, True, false, true",
        "-, False, true, false",
        "True, False, false, true",
        "False, True, true, false",
      })
  void theContainerCountsBeforeTheAccountAndThatBeforeTheConfiguration(
      String container, String account, boolean byDefault, boolean quoted) throws Exception {
    info.account("a");
    info.container("a", "c");
    if (account != null) {
      info.account("a", "X-Account-Sysmeta-Rfc-Compliant-Etags", account);
    }
    if (container != null) {
      info.container("a", "c", "X-Container-Sysmeta-Rfc-Compliant-Etags", container);
    }
    assertThat(etag(byDefault, "/v1/a/c/o", "ab")).isEqualTo(quoted ? "\"ab\"" : "ab");
  }

  @ParameterizedTest
  @CsvSource({"/v1/a/c/o, \"ab\"", "/v1/a/c/o, W/\"ab\"", "/v1/a/c, ab", "/elsewhere, ab"})
  void whatHasQuotesOrIsNoObjectStaysAsItIs(String path, String etag) throws Exception {
    assertThat(etag(true, path, etag)).isEqualTo(etag);
  }

  @Test
  void anAccountThatNobodyKnowsIsNotAskedForAtEachRequest() throws Exception {
    info.container("a", "c").account("a", "X-Account-Sysmeta-Rfc-Compliant-Etags", "True");
    QuotedEtags filter = new QuotedEtags(info, false, () -> now);
    info.loseAccounts(true);
    assertThat(etag(filter, "/v1/a/c/o", "ab")).isEqualTo("ab");
    assertThat(etag(filter, "/v1/a/c/o", "ab")).isEqualTo("ab");
    assertThat(info.questionsAboutAccounts()).isEqualTo(1);
    info.loseAccounts(false);
    now = now.plusSeconds(30);
    assertThat(etag(filter, "/v1/a/c/o", "ab")).isEqualTo("\"ab\"");
  }

  @Test
  void noAnswerIsLostBecauseNobodyKnows() throws Exception {
    info.goDown();
    assertThat(etag(true, "/v1/a/c/o", "ab")).isEqualTo("ab");
  }
}
