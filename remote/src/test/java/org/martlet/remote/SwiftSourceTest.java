package org.martlet.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.remote.ScriptedStore.assertFails;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.martlet.remote.SourceFault.Kind;

class SwiftSourceTest {
  static final String TOKEN =
      """
      {"token": {"expires_at": "2026-01-01T01:00:00.000000Z", "catalog": [{"type": "object-store", "endpoints": [
        {"interface": "internal", "region_id": "north", "url": "https://inner.test/v1/AUTH_p"},
        {"interface": "public", "region_id": "north", "url": "https://north.test/v1/AUTH_p"},
        {"interface": "public", "region_id": "south", "url": "http://south.test/v1/AUTH_p"}]}]}}""";

  private final ScriptedStore store = new ScriptedStore();

  static RemoteAccess keystone(String region) {
    return new RemoteAccess(
        "https://keystone.test",
        Optional.empty(),
        Optional.of("user"),
        Optional.of(new RemoteAccess.Project("p", "Default", "Default")),
        Optional.empty(),
        "secret",
        Optional.ofNullable(region),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        false);
  }

  static String page(String name) {
    return "[{\"name\":\"%s\",\"hash\":\"e\",\"bytes\":1,\"last_modified\":\"2026-01-01T00:00:00.123450\"}]"
        .formatted(name);
  }

  private Remote discover(String region) throws SourceFault {
    return store.then(201, TOKEN, "X-Subject-Token", "t").connector.discover(keystone(region));
  }

  @Test
  void renewsATokenBeforeItEndsAndWhenItIsRefused() throws Exception {
    Source source = store.swift();
    store
        .then(204, "")
        .then(200, "", "X-Auth-Token", "second")
        .then(401, "")
        .then(200, "", "X-Auth-Token", "third")
        .then(498, "")
        .then(204, "");
    source.accountHeaders();
    store.clock.advance(Duration.ofSeconds(300));
    source.accountHeaders();
    assertThat(store.requests)
        .extracting(request -> request.headers().getOr("X-Auth-Token", "-"))
        .containsExactly("-", "first", "-", "second", "-", "third", "third");
  }

  @Test
  void aShortPageIsNotTheEndAndALoadBalancersNotFoundSaysNothing() throws Exception {
    Source source = store.swift();
    store.then(200, page("a")).then(200, page("b")).then(200, "[]").then(404, "");
    assertThat(source.objects("c", "", "", "", 10).objects()).hasSize(2);
    assertFails(Kind.UNAVAILABLE, "404", () -> source.describe(ObjectRef.current("c", "a")));
  }

  @Test
  void takesThePublicEndpointOfOneRegionAndKeepsToTls() throws Exception {
    assertThat(discover("north").endpoint()).isEqualTo("https://north.test/v1/AUTH_p");
    assertFails(Kind.REFUSED, "2 storage URLs", () -> discover(null));
    assertFails(Kind.REFUSED, "no TLS", () -> discover("south"));
  }

  @Test
  void aResellerAdminGetsTheAccountsOfAllProjects() throws Exception {
    Source source = store.connector.open(discover("north"));
    String projects = "{\"projects\":[{\"id\":\"a\"},{\"id\":\"p\"}]}";
    store
        .then(201, TOKEN, "X-Subject-Token", "t")
        .then(200, projects)
        .then(204, "")
        .then(200, projects)
        .then(403, "");
    assertThat(source.accounts()).containsExactly("AUTH_p", "AUTH_a");
    assertThat(source.accounts()).containsExactly("AUTH_p");
  }

  @Test
  void doesNotRepeatAPasswordThatKeystoneHasRefused() throws Exception {
    Source source = store.connector.open(discover("north"));
    store.then(401, "");
    assertFails(Kind.REFUSED, "the log-in has failed", source::accountHeaders);
    store.clock.advance(Duration.ofMinutes(1));
    assertFails(Kind.REFUSED, "14 min", source::accountHeaders);
    assertThat(store.requests).hasSize(2);
  }

  @Test
  void anOlderVersionCanBeTheCurrentOne() throws Exception {
    String row =
        "{'name':'o','hash':'e','bytes':1,'last_modified':'2026-01-01T00:00:00','is_latest':true,'version_id':'%d.00000','content_type':'%s'}"
            .replace('\'', '"');
    String marker = "application/x-deleted;swift_versions_deleted=1";
    Source source = store.swift();
    store.then(
        200,
        List.of(row.formatted(3, marker), row.formatted(2, "text/plain"), row.formatted(1, marker))
            .toString());

    assertThat(source.versions("c", "", "", VersionMarker.START, 3).versions())
        .extracting(ListedVersion::latest)
        .containsExactly(false, true, false);
  }
}
