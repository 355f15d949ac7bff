package org.martlet.e2e.sources;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.remote.RemoteKind;

@Tag("import")
class GarageSourceIT extends S3Contract {
  @BeforeAll
  void start(@TempDir Path work) throws Exception {
    connect(new RealGarage(work), RemoteKind.S3);
  }

  @Override
  boolean enableVersions(String bucket) {
    return false;
  }

  @Test
  void anObjectWithAClientsKeyIsUnreadable() {
    assertCustomerKeyIsUnreadable();
  }
}
