package org.martlet.e2e.sources;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.SwiftClient;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.ObjectRef;
import org.martlet.remote.RemoteAccess;
import org.martlet.remote.RemoteKind;
import org.martlet.remote.Source;
import org.martlet.remote.VersionMarker;

@Tag("import")
class CephSourceIT extends S3Contract {
  @BeforeAll
  void start(@TempDir Path work) throws Exception {
    connect(new RealCeph(work), RemoteKind.S3);
  }

  /// Ceph 16 ignores the number of a part.
  @Override
  boolean knowsParts() {
    return false;
  }

  @Test
  void tellsTagsAndLocks() throws Exception {
    assertTagsAndLocks();
  }

  @Test
  void aStaticLargeObjectOfItsSwiftApiComesAsItsContent() throws Exception {
    SwiftClient client = SwiftClient.login(store.url(), "test:tester", "testing");
    client.createContainer("large");
    client.put("/large/segment", "0123456789".getBytes(UTF_8));
    client.put(
        "/large/whole?multipart-manifest=put",
        "[{\"path\":\"/large/segment\",\"size_bytes\":10}]".getBytes(UTF_8));
    Source swift =
        connector.open(
            connector.discover(RemoteAccess.tempAuth(store.url(), "test:tester", "testing")));

    assertThat(text(swift.open(ObjectRef.current("large", "whole"), Optional.empty())))
        .isEqualTo("0123456789");
  }

  @Test
  void aPageMayEndWithAPercentSign() throws Exception {
    create("percent");
    List<String> names = List.of("0", "100%cacao", "2", "3");
    names.forEach(name -> put("percent", name, name));
    assertThat(source.versions("percent", "", "", VersionMarker.START, 2).versions())
        .map(ListedVersion::name)
        .isEqualTo(names.subList(0, 2));
  }
}
