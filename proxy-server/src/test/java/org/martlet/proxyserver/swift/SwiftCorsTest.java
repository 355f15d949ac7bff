package org.martlet.proxyserver.swift;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.front.CorsConfig;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.front.Requests;
import org.martlet.storageservice.FixedInfo;

class SwiftCorsTest {
  private static final String ORIGIN = "http://a.example";
  private static final String RULE = "X-Container-Meta-Access-Control-";

  private final FixedInfo info =
      new FixedInfo()
          .container("a", "some", RULE + "Allow-Origin", ORIGIN + " http://b.example")
          .container("a", "all", RULE + "Allow-Origin", " * ")
          .container("a", "mixed", RULE + "Allow-Origin", "* http://b.example")
          .container("a", "none");

  private SwiftCors cors(boolean strict, String... always) {
    return new SwiftCors(info, new CorsConfig(List.of(always), List.of("X-Of-All"), strict));
  }

  private static RequestContext ask(String container, String... headers) {
    RequestContext request = Requests.of("OPTIONS", "/v1/a/" + container + "/o", headers);
    request.route(ObjectPath.object("a", container, "o"));
    return request;
  }

  private Response preflight(String container, String origin, String method) {
    return cors(true, "http://console.example")
        .preflight(
            ask(container, "Origin", origin, "Access-Control-Request-Method", method),
            Set.of("GET", "PUT"),
            "COPY, GET, PUT");
  }

  @ParameterizedTest
  @CsvSource({
    "some, http://a.example, GET, http://a.example",
    "some, http://b.example, PUT, http://b.example",
    "some, http://A.example, GET, -",
    "some, http://a.example, COPY, -",
    "some, http://a.example, get, -",
    "some, http://a.example, '', -",
    "some, http://console.example, GET, http://console.example",
    "some, *, GET, -",
    "all, http://c.example, GET, *",
    "mixed, http://c.example, GET, http://c.example",
    "none, http://a.example, GET, -",
    "missing, http://a.example, GET, -",
  })
  void aBrowserLearnsWhetherAPageMay(
      String container, String origin, String method, String allowed) {
    Response response = preflight(container, origin, method);
    Headers headers = response.headers();
    if (allowed.equals("-")) {
      assertThat(response.status()).isEqualTo(401);
      assertThat(headers.contains("Access-Control-Allow-Origin")).isFalse();
      assertThat(headers.get("Allow")).isEqualTo("GET, PUT");
    } else {
      assertThat(response.status()).isEqualTo(200);
      assertThat(headers.get("Access-Control-Allow-Origin")).isEqualTo(allowed);
      assertThat(headers.get("Access-Control-Allow-Methods")).isEqualTo("COPY, GET, PUT");
      assertThat(headers.getOr("Vary", "*")).isEqualTo(allowed.equals("*") ? "*" : "Origin");
    }
  }

  @Test
  void everyHeaderThatIsAskedForMayBeSent() {
    Response response =
        cors(true)
            .preflight(
                ask(
                    "all",
                    "Origin",
                    ORIGIN,
                    "Access-Control-Request-Method",
                    "GET",
                    "Access-Control-Request-Headers",
                    "a,B , c, a"),
                Set.of("GET"),
                "GET");
    assertThat(response.headers().get("Access-Control-Allow-Headers")).isEqualTo("a, B, c");
    assertThat(response.headers().get("Vary")).isEqualTo("Access-Control-Request-Headers");
  }

  private Headers shown(SwiftCors cors, String container) {
    RequestContext request = ask(container, "Origin", ORIGIN);
    Headers headers = Headers.of("Vary", "Accept", "X-Object-Meta-Colour", "blue", "X-Else", "1");
    return cors.shown(request, cors.rules(request), Response.empty(200, headers)).headers();
  }

  @Test
  void scriptsSeeTheUsualHeadersAndMetadata() {
    Headers headers = shown(cors(true), "some");
    assertThat(headers.get("Access-Control-Allow-Origin")).isEqualTo(ORIGIN);
    assertThat(headers.get("Vary")).isEqualTo("Accept, Origin");
    assertThat(headers.get("Access-Control-Expose-Headers"))
        .isEqualTo(
            "cache-control, content-language, content-type, etag, expires, last-modified, pragma,"
                + " x-object-meta-colour, x-of-all, x-openstack-request-id, x-timestamp,"
                + " x-trans-id");
  }

  @Test
  void otherOriginsAreToldNothingUnlessTheModeIsLax() {
    assertThat(shown(cors(true), "none").contains("Access-Control-Allow-Origin")).isFalse();
    assertThat(shown(cors(false), "none").get("Access-Control-Allow-Origin")).isEqualTo(ORIGIN);
  }

  @Test
  void rulesThatCannotBeKnownAllowNothing() {
    info.goDown();
    assertThat(shown(cors(true), "all").contains("Access-Control-Allow-Origin")).isFalse();
  }
}
