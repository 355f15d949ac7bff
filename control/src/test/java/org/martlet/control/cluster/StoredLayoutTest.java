package org.martlet.control.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.Failure;

class StoredLayoutTest {
  /// Machines would take its rings, and a rival could later store another record of that revision.
  @Test
  void aRecordThatFullDisksKeepFromAMajorityIsNotHandedOut() {
    assertThatThrownBy(() -> new StoredLayout(new Unsettled()).read(Optional.empty()))
        .isInstanceOf(Failure.class)
        .hasMessageContaining("full");
  }

  private static final class Unsettled implements SmallObjects {
    @Override
    public Optional<byte[]> read(String name) {
      return Optional.empty();
    }

    @Override
    public Optional<byte[]> readLasting(String name) {
      throw Failure.full();
    }

    @Override
    public void write(String name, byte[] content, Optional<Instant> until) {}

    @Override
    public boolean replace(
        String name, Optional<byte[]> known, byte[] content, Optional<Instant> until) {
      return false;
    }

    @Override
    public boolean delete(String name) {
      return false;
    }

    @Override
    public List<String> list(String prefix, String after, int limit) {
      return List.of();
    }

    @Override
    public String mark(String name) {
      return "";
    }

    @Override
    public void changeMarks(Collection<String> names) {}
  }
}
