package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.background.backend.ContainerSource;
import org.martlet.background.segments.HttpClearedContainers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.work.Page;
import org.martlet.containerserver.server.device.ListingRings;

/// What the remover of segments learns from a container server over HTTP, one container a page.
class ClearedContainersIT {
  private static final String OPTION = "X-Container-Sysmeta-Remove-Unreferenced-Segments";

  @TempDir private Path directory;

  @Test
  void tellsEachContainerThatIsThereAndHasTheOption() throws Exception {
    try (ListingNode node = new ListingNode(directory, ListingRings.EVERYWHERE)) {
      put(node, "plain", "X-Container-Meta-Colour", "True");
      put(node, "first", OPTION, "True");
      put(node, "off", OPTION, "False");
      put(node, "second ü", OPTION, "True");
      put(node, "gone", OPTION, "True");
      put(node, "of uploads", ListingAttributes.REMOVE_PARTS, "True");
      node.send("DELETE", "/d1/0/AUTH_test/gone", new byte[0], "X-Timestamp", "2");
      ContainerSource source = new HttpClearedContainers(node.calls());
      List<ObjectPath> found = new ArrayList<>();
      Optional<String> from = Optional.empty();
      do {
        Page<ObjectPath> page = source.containers(from, 1);
        assertThat(page.items()).hasSizeLessThanOrEqualTo(1);
        found.addAll(page.items());
        from = page.next();
      } while (from.isPresent());
      assertThat(found)
          .containsExactlyInAnyOrder(
              ObjectPath.container("AUTH_test", "first"),
              ObjectPath.container("AUTH_test", "of uploads"),
              ObjectPath.container("AUTH_test", "second ü"));
    }
  }

  private static void put(ListingNode node, String container, String name, String value) {
    String path = "/d1/0/AUTH_test/" + container.replace(" ", "%20").replace("ü", "%C3%BC");
    node.send("PUT", path, new byte[0], "X-Timestamp", "1", name, value);
  }
}
