package org.martlet.clusterclient.backend;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;

class WriteBackTest {
  private static final ObjectPath PATH = ObjectPath.object("a", "c", "o");

  private final FakeCluster fake = new FakeCluster();
  private final WriteBack writeBack = new WriteBack(fake.cluster.client(), () -> Timestamp.ZERO);

  /// A read gives up after a few write-backs that have not helped it.
  @Test
  void onlyReadsOfTheSameVersionShareOne() {
    fake.servers.all().forEach(device -> device.always(new FakeDevice.Trick.Hang()));
    CompletableFuture<Levelled> first = start("0000000001.00000");

    assertThat(start("0000000001.00000")).isSameAs(first);
    assertThat(start("0000000002.00000")).isNotSameAs(first);
  }

  private CompletableFuture<Levelled> start(String version) {
    Headers headers = Headers.of(BackendHeaders.OBJECT_VERSION, version);
    Placement placement = fake.cluster.place(PATH, 0);
    BackendRequest request = BackendRequest.read(false, headers, PATH, 0, "tx");
    ObjectQuery query = new ObjectQuery(placement, 0, request, fake.cluster.listingHedging());
    return writeBack.start(query, placement.members(), List.of()).orElseThrow();
  }
}
