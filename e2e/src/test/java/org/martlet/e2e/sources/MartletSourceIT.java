package org.martlet.e2e.sources;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.LocalCluster;
import org.martlet.e2e.Tenant;
import org.martlet.remote.RemoteAccess;
import org.martlet.remote.RemoteKind;

@Tag("import")
class MartletSourceIT extends S3Contract {
  private LocalCluster cluster;

  @BeforeAll
  void start(@TempDir Path work) throws Exception {
    cluster = LocalCluster.up(work);
    s3 = new Tenant(cluster.url(), "test").s3("test:tester", Tenant.KEY);
    connect(RemoteAccess.s3(cluster.url(), "test:tester", Tenant.KEY), RemoteKind.MARTLET);
  }

  @AfterAll
  void stopCluster() {
    cluster.close();
  }

  @Test
  void tellsTagsAndLocks() throws Exception {
    assertTagsAndLocks();
  }
}
