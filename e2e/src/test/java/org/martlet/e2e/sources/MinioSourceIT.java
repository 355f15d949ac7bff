package org.martlet.e2e.sources;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.remote.Download;
import org.martlet.remote.MinioExport;
import org.martlet.remote.RemoteKind;
import org.martlet.remote.SourceVersion;
import software.amazon.awssdk.core.sync.RequestBody;

@Tag("import")
class MinioSourceIT extends S3Contract {
  @BeforeAll
  void start(@TempDir Path work) throws Exception {
    connect(new RealMinio(work), RemoteKind.MINIO);
  }

  @Test
  void tellsTagsAndLocks() throws Exception {
    assertTagsAndLocks();
  }

  @Test
  void exportsAreArchives() throws Exception {
    for (MinioExport export : MinioExport.values()) {
      assertThat(source.export(export).orElseThrow()).startsWith('P', 'K');
    }
  }

  @Test
  void readsWhatTheServerHasEncryptedAndAsksForNoAcl() throws Exception {
    create("sealed");
    s3.putObject(
        b -> b.bucket("sealed").key("AES256").serverSideEncryption("AES256"),
        RequestBody.fromString("text"));
    s3.putObject(
        b -> b.bucket("sealed").key("aws:kms").serverSideEncryption("aws:kms").ssekmsKeyId("main"),
        RequestBody.fromString("text"));
    for (String name : List.of("AES256", "aws:kms")) {
      Download download =
          source.open(history("sealed", name, 9).getFirst().in("sealed"), Optional.empty());
      assertThat(text(download)).isEqualTo("text");
      assertThat(((SourceVersion.S3) download.version().details()).encryption()).contains(name);
      sent.clear();
      assertThat(source.acl(download.version())).isEmpty();
      assertThat(sent).isEmpty();
    }
  }
}
