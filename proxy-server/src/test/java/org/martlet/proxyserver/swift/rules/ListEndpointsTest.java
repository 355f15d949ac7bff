package org.martlet.proxyserver.swift.rules;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.clusterclient.backend.FakeCluster;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.Requests;
import org.martlet.storageservice.FixedInfo;

class ListEndpointsTest {
  private final FakeCluster fake = new FakeCluster();
  private final ListEndpoints filter = endpoints(true);

  private ListEndpoints endpoints(boolean enabled) {
    return new ListEndpoints(
        new ListEndpoints.Config(enabled, "/endpoints/"),
        fake.cluster::placeAny,
        new FixedInfo().container("a", "c"));
  }

  private String ask(String path) throws Exception {
    return Requests.text(filter.handle(Requests.of("GET", path), r -> Response.text(404, "next")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"/endpoints/a/c/o%20x", "/endpoints/v1/a/c/o%20x"})
  void everyDeviceThatShouldHaveItIsNamed(String path) throws Exception {
    assertThat(ask(path))
        .matches("\\[(\"http://[0-9.]+:[0-9]+/[a-z0-9]+/[0-9]+/a/c/o%20x\",?){3}]");
  }

  @ParameterizedTest
  @CsvSource({
    "a/c/o, '{\"X-Backend-Storage-Policy-Index\":\"0\"}'",
    "a/c, {}",
    "a, {}",
  })
  void theSecondFormHasHeaders(String name, String headers) throws Exception {
    assertThat(ask("/endpoints/v2/" + name))
        .startsWith("{\"headers\":" + headers + ",\"endpoints\":[\"http://");
  }

  @ParameterizedTest
  @CsvSource({"GET, /endpoints/, 404", "POST, /endpoints/a/c, 405", "GET, /endpoints/a//o, 412"})
  void whatNamesNothingIsRefused(String method, String path, int status) throws Exception {
    int told;
    try {
      told = filter.handle(Requests.of(method, path), r -> Response.text(200, "next")).status();
    } catch (ApiException e) {
      told = e.status();
    }
    assertThat(told).isEqualTo(status);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void otherPathsPassAndSoDoAllWhereItIsOff(boolean enabled) throws Exception {
    String path = enabled ? "/v1/a/c" : "/endpoints/a/c";
    Response response =
        endpoints(enabled).handle(Requests.of("GET", path), r -> Response.text(200, "next"));
    assertThat(Requests.text(response)).isEqualTo("next");
  }
}
