package org.martlet.ringbuilder.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.ring.DirectoryLock;

class BuilderFileTest {
  /// Otherwise the web console could not change the ring any more.
  @Test
  void whatRootLeavesBelongsToTheOwnerOfTheDirectory(@TempDir Path directory) throws Exception {
    assumeTrue("root".equals(System.getProperty("user.name")), "only root can give a file away");
    UserPrincipal nobody =
        directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody");
    Files.setOwner(directory, nobody);
    Path builder = directory.resolve("object.builder");
    try (BuilderFile file = BuilderFile.open(builder)) {
      file.backUp(InstantSource.system());
    }
    assertThat(Files.getOwner(DirectoryLock.pathFor(builder))).isEqualTo(nobody);
    assertThat(Files.getOwner(directory.resolve("backups"))).isEqualTo(nobody);
  }
}
