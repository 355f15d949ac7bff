package org.martlet.e2e.sources;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.PercentCoding;
import org.martlet.e2e.SwiftClient;
import org.martlet.remote.Download;
import org.martlet.remote.ObjectRef;
import org.martlet.remote.RemoteAccess;
import org.martlet.remote.RemoteKind;
import org.martlet.remote.Source;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourceFault.Kind;
import org.martlet.remote.SourceVersion;

@Tag("import")
class SwiftSourceIT extends SourceContract {
  private RealSwift swift;
  private SwiftClient client;

  @BeforeAll
  void start(@TempDir Path work) throws Exception {
    swift = new RealSwift(work);
    store = swift;
    client = swift.client();
    connect(swift.access(), RemoteKind.SWIFT);
  }

  @Override
  void create(String bucket) throws IOException {
    client.createContainer(bucket);
  }

  @Override
  void put(String bucket, String name, String text) throws IOException {
    write(
        bucket + "/" + PercentCoding.encodePath(name),
        text,
        "Content-Type",
        "text/plain",
        "X-Object-Meta-Colour",
        "blue");
  }

  private void write(String path, String text, String... headers) throws IOException {
    assertThat(client.put("/" + path, text.getBytes(UTF_8), headers).statusCode())
        .as(path)
        .isIn(201, 202);
  }

  @Override
  void delete(String bucket, String name) throws IOException {
    client.delete("/" + bucket + "/" + name);
  }

  @Override
  boolean enableVersions(String bucket) throws IOException {
    write(bucket, "", "X-Versions-Enabled", "true");
    return true;
  }

  @ParameterizedTest
  @ValueSource(strings = {"forms", "forms-kept"})
  void manifestsAndLinksComeAsTheyAreStored(String bucket) throws Exception {
    create(bucket);
    if (bucket.endsWith("kept")) {
      enableVersions(bucket);
    }
    create("segments");
    put("segments", "1", "0123456789");
    String etag = "781e5e245d69b566979b86e28d23f2c7";
    write(
        bucket + "/slo?multipart-manifest=put",
        "[{\"path\":\"segments/1\"}]",
        "Content-Type",
        "video/mp4");
    write(bucket + "/dlo", "", "X-Object-Manifest", "segments/1");
    write(bucket + "/link", "", "X-Symlink-Target", "segments/none");
    write(bucket + "/static", "", "X-Symlink-Target", "segments/1", "X-Symlink-Target-Etag", etag);
    write(bucket + "/brief", "x", "X-Delete-At", "4000000000");
    assertThat(details(bucket, "slo").form()).isEqualTo(new SourceVersion.StaticManifest());
    assertThat(text(ObjectRef.current(bucket, "slo"))).contains("\"/segments/1\"", etag);
    assertThat(source.describe(ObjectRef.current(bucket, "slo")).headers())
        .containsEntry("content-type", "video/mp4");
    assertThat(details(bucket, "dlo").form())
        .isEqualTo(new SourceVersion.DynamicManifest("segments/1"));
    assertThat(details(bucket, "link").form())
        .isEqualTo(
            new SourceVersion.Symlink(
                "segments/none", Optional.empty(), Optional.empty(), OptionalLong.empty()));
    assertThat(details(bucket, "static").form())
        .isEqualTo(
            new SourceVersion.Symlink(
                "segments/1", Optional.empty(), Optional.of(etag), OptionalLong.of(10)));
    assertThat(details(bucket, "brief").deleteAt()).contains(Instant.ofEpochSecond(4_000_000_000L));
  }

  private SourceVersion.Swift details(String bucket, String name) throws SourceFault {
    try (Download download =
        source.open(history(bucket, name, 9).getFirst().in(bucket), Optional.empty())) {
      assertThat(source.describe(ObjectRef.current(bucket, name))).isEqualTo(download.version());
      return (SourceVersion.Swift) download.version().details();
    }
  }

  @Test
  void anObjectWrittenWhileVersioningIsSuspendedHidesNoVersions() throws Exception {
    enableVersions("suspended");
    put("suspended", "o", "one");
    put("suspended", "o", "two");
    write("suspended", "", "X-Versions-Enabled", "false");
    put("suspended", "o", "three");
    assertThat(history("suspended", "o", 1)).hasSize(3).isEqualTo(history("suspended", "o", 9));
  }

  @Test
  void onlyAResellerAdminReadsTheSettingsOfOtherAccounts() throws Exception {
    client.post("", "X-Account-Meta-Temp-URL-Key", "key");
    write("shared", "", "X-Container-Read", "test:guest");
    Source other =
        connector
            .open(connector.discover(RemoteAccess.tempAuth(swift.url(), "admin:admin", "admin")))
            .account("AUTH_test");
    assertThat(other.accountHeaders().get("X-Account-Meta-Temp-URL-Key")).isEqualTo("key");
    assertThat(other.bucketHeaders("shared").get("X-Container-Read")).isEqualTo("test:guest");
    assertThat(source.accounts()).containsExactly("AUTH_test");
    assertFails(Kind.REFUSED, () -> source.account("AUTH_other").buckets(""));
  }

  @Test
  void aKilledSwiftIsUnavailableAndThenGivesANewToken() throws Exception {
    create("lasting");
    put("lasting", "o", "text");
    ObjectRef object = source.describe(ObjectRef.current("lasting", "o")).ref();
    swift.kill();
    assertFails(Kind.UNAVAILABLE, () -> text(object));
    swift.start();
    client = swift.client();
    assertThat(text(object)).isEqualTo("text");
  }
}
