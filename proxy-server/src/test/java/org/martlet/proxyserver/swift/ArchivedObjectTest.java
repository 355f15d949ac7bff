package org.martlet.proxyserver.swift;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.martlet.clusterclient.backend.FakeDevice;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.rights.Senders;

class ArchivedObjectTest {
  private final ObjectFixture fixture = new ObjectFixture();

  @BeforeEach
  void archiveInD() {
    archiveIn("d", "stack");
  }

  private void archiveIn(String container, String mode) {
    Map<String, String> headers =
        Map.of(
            "x-container-sysmeta-versions-location", container,
            "x-container-sysmeta-versions-mode", mode);
    fixture.containers.put("c", new TreeMap<>(headers));
  }

  private int put(String body, String... headers) throws Exception {
    fixture.fake.now.updateAndGet(now -> now.plus(Duration.ofSeconds(1)));
    return fixture.call("PUT", "c/o", Body.of(body.getBytes(UTF_8)), headers).status();
  }

  private int delete() throws Exception {
    fixture.fake.now.updateAndGet(now -> now.plus(Duration.ofSeconds(1)));
    return fixture.call("DELETE", "c/o", Body.empty()).status();
  }

  private String current() throws Exception {
    Response got = fixture.call("GET", "c/o?symlink=get", Body.empty());
    return got.status() == 200 ? ObjectFixture.text(got) : Integer.toString(got.status());
  }

  /// What the archive lists: name and content.
  private List<String> archived() {
    Map<String, String> found = new TreeMap<>();
    for (FakeDevice device : fixture.fake.servers.all()) {
      device
          .everything()
          .forEach(
              (path, kept) -> {
                if (path.startsWith("/a/d/001o/") && kept.body() != null) {
                  found.put(path, new String(kept.body(), UTF_8));
                }
              });
    }
    return new ArrayList<>(found.values());
  }

  /// One replica may lack the newest version: an older one would come back, or none.
  @Test
  void theArchiveIsListedByAMajority() throws Exception {
    put("one");
    put("two");
    fixture.listingsLackMajority = true;
    assertThat(delete()).isEqualTo(503);
    assertThat(current()).isEqualTo("two");
  }

  @Test
  void deletionsBringBackWhatWasThereBefore() throws Exception {
    put("one", "X-Object-Meta-N", "1", "Content-Type", "text/first");
    put("two");
    put("three");
    assertThat(archived()).containsExactly("one", "two");
    assertThat(delete()).isEqualTo(204);
    assertThat(current()).isEqualTo("two");
    assertThat(delete()).isEqualTo(204);
    Response first = fixture.call("GET", "c/o", Body.empty());
    assertThat(first.headers().get("X-Object-Meta-N")).isEqualTo("1");
    assertThat(first.headers().get("Content-Type")).isEqualTo("text/first");
    assertThat(archived()).isEmpty();
    assertThat(delete()).isEqualTo(204);
    assertThat(current()).isEqualTo("404");
    assertThat(delete()).isEqualTo(404);
  }

  @Test
  void historyKeepsDeletionsToo() throws Exception {
    archiveIn("d", "history");
    put("one");
    assertThat(delete()).isEqualTo(204);
    assertThat(current()).isEqualTo("404");
    assertThat(archived()).containsExactly("one", "");
    assertThat(delete()).isEqualTo(404);
    assertThat(archived()).containsExactly("one", "", "");
  }

  @Test
  void aMarkerIsTakenBackWhereNothingIs() throws Exception {
    archiveIn("d", "history");
    put("one");
    delete();
    archiveIn("d", "stack");
    assertThat(delete()).isEqualTo(204);
    assertThat(current()).isEqualTo("one");
    assertThat(archived()).isEmpty();
  }

  @Test
  void aMarkerStaysWhereSomethingIsAgain() throws Exception {
    archiveIn("d", "history");
    put("one");
    delete();
    put("two");
    archiveIn("d", "stack");
    assertThat(delete()).isEqualTo(204);
    assertThat(current()).isEqualTo("404");
    assertThat(archived()).containsExactly("one", "");
  }

  @Test
  void linksAndManifestsAreKeptAsTheyAre() throws Exception {
    put("", "X-Symlink-Target", "d/t");
    put("", "X-Object-Manifest", "d/segments");
    put("new");
    assertThat(archived()).containsExactly("", "");
    delete();
    assertThat(fixture.call("GET", "c/o?multipart-manifest=get", Body.empty()).headers())
        .satisfies(headers -> assertThat(headers.get("X-Object-Manifest")).isEqualTo("d/segments"));
    delete();
    assertThat(fixture.call("GET", "c/o?symlink=get", Body.empty()).headers())
        .satisfies(headers -> assertThat(headers.get("X-Symlink-Target")).isEqualTo("d/t"));
  }

  @Test
  void nothingIsOverwrittenThatCannotBeKept() throws Exception {
    archiveIn("none", "stack");
    assertThat(put("one")).isEqualTo(201);
    assertThat(put("two")).isEqualTo(412);
    assertThat(current()).isEqualTo("one");
    archiveIn("none", "history");
    assertThat(delete()).isEqualTo(412);
    assertThat(current()).isEqualTo("one");
  }

  @Test
  void whatIsToBeNewReplacesNothing() throws Exception {
    fixture.fake.servers.all().forEach(FakeDevice::keepPromises);
    put("one");
    assertThat(put("two", "If-None-Match", "*")).isEqualTo(412);
    assertThat(archived()).isEmpty();
  }

  @Test
  void theRightToTheContainerIsEnough() throws Exception {
    put("one");
    RequestContext request =
        fixture.context(
            new Request("PUT", "/v1/a/c/o", Headers.of("Content-Length", "0"), Body.empty()),
            "c/o");
    request.authenticated(
        null,
        (who, effect, container, facts) ->
            "d".equals(effect.path().container()) ? Senders.DENIED : Senders.OWNER);
    fixture.fake.now.updateAndGet(now -> now.plus(Duration.ofSeconds(1)));
    assertThat(fixture.handle(request).status()).isEqualTo(201);
    assertThat(archived()).containsExactly("one");
    request.authenticated(null, (who, effect, container, facts) -> Senders.DENIED);
    assertThat(fixture.handle(request).status()).isEqualTo(401);
    assertThat(archived()).containsExactly("one");
  }
}
