package org.martlet.launcher.up;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.martlet.proxyserver.auth.TempAuthUser;

class BannerTest {
  @Test
  void namesOnlyUsersThatExistAndNoKeyOfTheirOwn() {
    String banner =
        Banner.of(
            "http://127.0.0.1:8080",
            "http://127.0.0.1:8090",
            Optional.empty(),
            List.of(new TempAuthUser("photos", "ann", "her own", List.of(".admin"), "")),
            new DataDirectory.Identity(UUID.randomUUID(), 1, 1, Optional.empty(), true),
            Path.of("data"),
            Path.of("log"),
            Optional.of(Path.of("lost")));
    assertThat(banner)
        .contains("photos:ann", "1 replica;", "key file  lost (MISSING")
        .doesNotContain("test", "her own");
  }
}
