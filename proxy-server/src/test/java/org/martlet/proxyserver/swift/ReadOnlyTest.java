package org.martlet.proxyserver.swift;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.front.Requests;

class ReadOnlyTest {
  private final ReadOnly filter =
      new ReadOnly(
          new ReadOnlyConfig(false, List.of("AUTH_closed"), false), InstantSource.system());

  private int status(String method, String target, String... headers) throws Exception {
    RequestContext request = Requests.of(method, target, headers);
    try {
      return filter.handle(request, passed -> Response.empty(200)).status();
    } catch (ApiException e) {
      return e.status();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "GET, /v1/AUTH_closed/c/o, 200",
    "HEAD, /v1/AUTH_closed, 200",
    "OPTIONS, /v1/AUTH_closed/c, 200",
    "PUT, /v1/AUTH_closed/c/o, 405",
    "PUT, /v1/AUTH_%63losed/c/o, 405",
    "POST, /v1.0/AUTH_closed, 405",
    "DELETE, /v1/AUTH_closed/c, 405",
    "PUT, /v1/AUTH_open/c/o, 200",
    "DELETE, /v1/AUTH_open/c/o, 200",
    "COPY, /v1/AUTH_closed/c/o, 405",
    "PUT, /nowhere, 412",
  })
  void whatWouldChangeAnAccountIsRefused(String method, String target, int status)
      throws Exception {
    assertThat(status(method, target)).isEqualTo(status);
  }

  @Test
  void aCopyChangesWhereItGoes() throws Exception {
    assertThat(status("COPY", "/v1/AUTH_open/c/o", "Destination-Account", "AUTH_closed"))
        .isEqualTo(405);
    assertThat(status("COPY", "/v1/AUTH_closed/c/o", "Destination-Account", "AUTH_open"))
        .isEqualTo(200);
  }

  @Test
  void deletionsMayMakeRoom() throws Exception {
    filter.change(new ReadOnlyConfig(true, List.of(), true));
    assertThat(status("DELETE", "/v1/AUTH_open/c/o")).isEqualTo(200);
    assertThat(status("PUT", "/v1/AUTH_open/c/o")).isEqualTo(405);
    assertThatThrownBy(
            () ->
                filter.handle(Requests.of("PUT", "/v1/AUTH_open/c"), passed -> Response.empty(200)))
        .hasMessageContaining("Writes are disabled for this account.");
  }
}
