package org.martlet.proxyserver.swift;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.front.Requests;
import org.martlet.storageservice.rights.Senders;

class MissingFeaturesTest {
  private static RequestContext request(String method, String target, String header) {
    int colon = header.indexOf(": ");
    RequestContext request =
        colon < 0
            ? Requests.of(method, "/v1/AUTH_a" + target)
            : Requests.of(
                method,
                "/v1/AUTH_a" + target,
                header.substring(0, colon),
                header.substring(colon + 2));
    request.route(Router.parse(request.rawPath()));
    return request;
  }

  private static ApiException refusal(RequestContext request) {
    return catchThrowableOfType(ApiException.class, () -> MissingFeatures.refuse(request));
  }

  @ParameterizedTest
  @CsvSource({
    "POST, /c, X-Container-Sync-To: //realm/cluster/a/c, 501, Container sync",
  })
  void aFeatureThatIsNotThereIsRefusedByName(
      String method, String target, String header, int status, String name) {
    RequestContext request = request(method, target, header);
    request.authenticated(Senders.user("a:u"), (r, m, p, acl) -> null);

    ApiException refusal = refusal(request);

    assertThat(refusal.status()).isEqualTo(status);
    assertThat(refusal.text()).contains(name);
  }

  @ParameterizedTest
  @CsvSource({
    "PUT, /c/o, X-Container-Sync-Auth: realm nonce sig, 501",
    "POST, /c, X-Container-Sync-To: //realm/cluster/a/c, 401",
  })
  void whoHasNoTokenLearnsThatFirstWhereOneIsNeeded(
      String method, String target, String header, int status) {
    assertThat(refusal(request(method, target, header)).status()).isEqualTo(status);
  }

  /// What clients send always, what asks for nothing, and what is kept for later.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET /c/o?multipart-manifest=get -",
        "DELETE /c/o?multipart-manifest=delete -",
        "GET /c/o?symlink=get -",
        "GET /c/o?version-id=null -",
        "GET /c/o?filename=x&inline -",
        "GET ?bulk-delete -",
        "PUT /c X-Versions-Enabled: false",
        "POST /c X-Versions-Location: ",
        "POST /c X-Remove-Versions-Location: x",
        "POST /c X-Remove-Container-Meta-Quota-Bytes: x",
        "POST /c X-Container-Meta-Quota-Bytes: ",
        "POST /c X-Container-Meta-Quota-Owner: me",
        "POST  X-Account-Access-Control: ",
        "POST  X-Account-Meta-Temp-URL-Key: secret",
        "POST /c X-Container-Meta-Temp-URL-Key: secret",
        "POST /c X-Container-Meta-Access-Control-Allow-Origin: *",
        "POST /c X-Container-Sync-Key: secret",
        "PUT /c X-Container-Meta-Web-Index: index.html",
        "POST /c X-Container-Meta-Web-Error: error.html",
        "POST /c X-Container-Meta-Web-Listings: true",
        "PUT /c/o X-Container-Meta-Quota-Bytes: 1",
        "POST /c/o Content-Type: application/x-www-form-urlencoded",
        "POST /c/o Content-Type: multipart/form-data",
      })
  void whatAsksForNothingThatIsMissingPasses(String line) {
    String[] parts = line.split(" ", 3);
    RequestContext request = request(parts[0], parts[1], parts[2]);
    assertThatCode(() -> MissingFeatures.refuse(request)).doesNotThrowAnyException();
  }
}
