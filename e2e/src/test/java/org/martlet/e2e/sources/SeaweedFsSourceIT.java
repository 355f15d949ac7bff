package org.martlet.e2e.sources;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.remote.RemoteKind;

@Tag("import")
class SeaweedFsSourceIT extends S3Contract {
  @BeforeAll
  void start(@TempDir Path work) throws Exception {
    connect(new RealSeaweedFs(work), RemoteKind.SEAWEEDFS);
  }

  @Test
  void tellsTagsAndLocks() throws Exception {
    assertTagsAndLocks();
  }

  @Test
  void anObjectWithAClientsKeyIsUnreadable() {
    assertCustomerKeyIsUnreadable();
  }
}
