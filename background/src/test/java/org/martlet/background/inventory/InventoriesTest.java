package org.martlet.background.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.martlet.background.FakeCluster;
import org.martlet.background.FakeListings;
import org.martlet.background.ServiceStatus;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.ContainerSource;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpDate;
import org.martlet.common.http.Response;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.InventoryAttributes;
import org.martlet.common.work.Page;
import org.martlet.jobs.inventory.Inventory;
import org.martlet.storageservice.container.Failure;

class InventoriesTest {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final ObjectPath CONTAINER = ObjectPath.container("AUTH_a", "c");
  private static final Instant NOW = Instant.parse("2026-12-24T12:00:00Z");

  private final FakeCluster cluster = new FakeCluster();
  private final FakeListings listings = new FakeListings(cluster);
  private final Headers attributes = new Headers();
  private final List<String> written = new ArrayList<>();
  private final Set<String> refused = new HashSet<>();
  private final Set<String> failing = new HashSet<>();

  /// Reports that need more turns, and how many.
  private final Map<String, Integer> longOnes = new HashMap<>();

  @BeforeEach
  void start() {
    listings.containers.put("AUTH_a", new HashSet<>(Set.of("c")));
    listings.attributes.put("c", attributes);
    for (int i = 0; i < 12; i++) {
      attributes.set(InventoryAttributes.of("i" + i), inventory(i));
    }
  }

  private Inventories service(int machine) {
    Backends backends =
        cluster.backends(
            (device, request) -> {
              Response response = listings.send(device, request);
              response.headers().set("Date", HttpDate.format(NOW.getEpochSecond()));
              return response;
            });
    ContainerSource source = (from, limit) -> Page.of(List.of(CONTAINER), Optional.empty());
    return new Inventories(
        new InventoryConfig(HOUR),
        backends,
        (container, inventory, today, listed) -> {
          assertThat(container).isEqualTo(CONTAINER);
          assertThat(today).isEqualTo(Days.of(NOW));
          if (refused.contains(inventory)) {
            throw new Failure(Failure.Kind.DENIED, "denied");
          }
          if (failing.contains(inventory)) {
            throw new Failure(Failure.Kind.UNAVAILABLE, "no answer");
          }
          written.add(inventory);
          listed.accept(10);
          return longOnes.merge(inventory, -1, Integer::sum) < 0;
        },
        List.of(cluster.local(machine, source)),
        () -> NOW);
  }

  private static String inventory(int number) {
    return "id=i" + number + "&on=true&bucket=b&weekly=false&versions=false&fields=&by=a";
  }

  private static List<String> all() {
    return IntStream.range(0, 12).mapToObj(i -> inventory(i)).toList();
  }

  @Test
  void eachReportIsWrittenByOneMachine() {
    Inventories first = service(0);
    first.pass();
    assertThat(written).hasSizeBetween(1, 10);
    assertThat(first.status().done()).isEqualTo(10L * written.size());
    service(1).pass();
    service(2).pass();
    assertThat(written).containsExactlyInAnyOrderElementsOf(all());
  }

  @Test
  void othersTakeOverWhatADeadMachineLeaves() {
    cluster.down.add(1);
    service(0).pass();
    service(2).pass();
    assertThat(written).containsExactlyInAnyOrderElementsOf(all());
  }

  @Test
  void aReportThatIsRefusedDoesNotHoldUpTheOthers() {
    refused.add(inventory(3));
    long left = 0;
    for (int machine = 0; machine < 3; machine++) {
      Inventories service = service(machine);
      service.pass();
      ServiceStatus status = service.status();
      left += status.left();
      assertThat(status.lastError().orElse("denied")).contains("denied");
    }
    assertThat(left).isEqualTo(1);
    assertThat(written).hasSize(11);
  }

  @Test
  void longReportsDoNotHoldUpOthers() {
    Inventories service = service(0);
    service.pass();
    assertThat(service.untilNext()).isEqualTo(HOUR);
    List<String> mine = List.copyOf(written);
    longOnes.put(mine.getFirst(), 2);
    for (int pass = 1; pass <= 3; pass++) {
      written.clear();
      service.pass();
      assertThat(written).isEqualTo(mine);
      assertThat(service.untilNext().compareTo(HOUR) < 0).isEqualTo(pass < 3);
    }
  }

  @Test
  void aLongReportGoesOnSoonAfterAFault() {
    Inventories service = service(0);
    service.pass();
    String mine = written.getFirst();
    longOnes.put(mine, 1);
    service.pass();
    failing.add(mine);
    service.pass();
    assertThat(service.untilNext()).isLessThan(HOUR);
    longOnes.put(mine, 1);
    failing.clear();
    service.pass();
    assertThat(service.untilNext()).isLessThan(HOUR);
    failing.add(mine);
    for (int pass = 0; pass < 100; pass++) {
      service.pass();
    }
    assertThat(service.untilNext()).isEqualTo(HOUR);
  }

  @Test
  void aContainerWithoutInventoriesCostsNoReport() {
    all().forEach(text -> attributes.set(InventoryAttributes.of(Inventory.parse(text).id()), ""));
    service(0).pass();
    assertThat(written).isEmpty();
  }
}
