package org.martlet.proxyserver.auth.manage;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.martlet.storageservice.MemorySmallObjects;

class RemovedUsersTest {
  @Test
  void theMarkOfAConfiguredUserHasItsGoldenBytesUntilTheUserIsRemoved() throws Exception {
    var marks = new MemorySmallObjects();
    var removed = new RemovedUsers(marks, null, null, null);

    removed.rememberConfigured(Set.of("a:b"));
    assertThat(marks.read("a%3Ab").orElseThrow())
        .isEqualTo(
            Resources.toByteArray(Resources.getResource("golden/removed-configured-user.txt")));
    assertThat(removed.wasConfigured("a:b")).isTrue();

    removed.remember("a:b");
    assertThat(removed.has("a:b")).isTrue();
    assertThat(removed.wasConfigured("a:b")).isFalse();
  }
}
