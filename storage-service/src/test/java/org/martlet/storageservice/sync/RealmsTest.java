package org.martlet.storageservice.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.martlet.common.json.Golden;
import org.martlet.common.json.Json;
import org.martlet.common.runtime.ManualClock;
import org.martlet.remote.sync.Realm;
import org.martlet.storageservice.MemorySmallObjects;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.seal.SealingKeys;

class RealmsTest {
  private final MemorySmallObjects objects = new MemorySmallObjects();
  private final SealingKeys keys = new SealingKeys(List.of(new byte[32]));
  private final ManualClock clock = new ManualClock();
  private final Realms realms = process();

  private Realms process() {
    Ticker ticker =
        new Ticker() {
          @Override
          public long read() {
            return clock.getAsLong();
          }
        };
    return new Realms(objects, keys, ticker, new Random(1));
  }

  private static Realm realm(String key) {
    return new Realm(
        key,
        Optional.of("before"),
        Map.of("EAST", "https://east.test/v1"),
        Optional.of("EAST"),
        Optional.empty(),
        true,
        List.of("AUTH_a"),
        Optional.of(1L << 30));
  }

  @Test
  void theGoldenRecordOpensOnlyWithItsKey() throws Exception {
    objects.all.put("all", Json.bytes(Golden.roundTrip("realms-1", StoredRealms.class)));
    assertThat(realms.find("r", "AUTH_a")).contains(realm("key"));
    assertThat(realms.find("r", "AUTH_b")).isEmpty();
    keys.change(List.of(new byte[] {1}));
    assertThat(realms.list()).extracting(Realms.RealmInfo::usable).containsExactly(false);
  }

  @Test
  void otherProcessesFollowAChange() throws Exception {
    Realms elsewhere = process();
    realms.add("R", realm("old"), false);
    assertThat(realms.add("R", realm("old"), false)).isPresent();
    assertThat(realms.add("R", realm("new"), false)).isEmpty();
    assertThat(elsewhere.find("R", "AUTH_a")).contains(realm("old"));
    realms.add("R", realm("new"), true);
    clock.advance(Realms.RECHECK);
    assertThat(elsewhere.find("R", "AUTH_a")).contains(realm("new"));
    realms.remove("R");
    assertThat(realms.find("R", "AUTH_a")).isEmpty();
  }

  @Test
  void aRealmThatCannotBeReadIsShownButOpensNothing() throws Exception {
    realms.add("R", realm("key"), false);
    realms.find("R", "AUTH_a");
    objects.all.put("all", new byte[] {'{'});
    clock.advance(Realms.RECHECK);
    assertThat(realms.known(Duration.ofMinutes(1))).containsOnlyKeys("R");
    assertThatThrownBy(() -> realms.find("R", "AUTH_a")).isInstanceOf(Failure.class);
  }
}
