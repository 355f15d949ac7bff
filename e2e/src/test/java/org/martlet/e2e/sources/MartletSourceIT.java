package org.martlet.e2e.sources;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.martlet.e2e.SharedCluster;
import org.martlet.e2e.Tenant;
import org.martlet.remote.RemoteAccess;
import org.martlet.remote.RemoteKind;

@Tag("import")
@ExtendWith(SharedCluster.class)
class MartletSourceIT extends S3Contract {
  @BeforeAll
  void start(Tenant tenant) throws Exception {
    s3 = tenant.s3();
    connect(RemoteAccess.s3(tenant.url(), tenant.owner(), Tenant.KEY), RemoteKind.MARTLET);
  }

  @Test
  void tellsTagsAndLocks() throws Exception {
    assertTagsAndLocks();
  }
}
