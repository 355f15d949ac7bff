package org.martlet.storageservice;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.container.AccountLimits;
import org.martlet.storageservice.container.Accounts;
import org.martlet.storageservice.container.Audience;
import org.martlet.storageservice.container.CachedInfo;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.usage.MemoryListings;

class OpenObjectSearchTest {
  private static final Duration PAUSE = Duration.ofMinutes(1);
  private static final ObjectPath BUCKET = ObjectPath.container("a", "b");

  private final MemoryListings listings = new MemoryListings();
  private final MemoryObjects objects = new MemoryObjects();
  private final Ticker ticker =
      new Ticker() {
        @Override
        public long read() {
          return nanos;
        }
      };
  private final OpenObjectSearch search =
      new OpenObjectSearch(objects, containers(), PAUSE, ticker);
  private long nanos;

  private Containers containers() {
    StoragePolicies policies =
        new StoragePolicies(List.of(new StoragePolicy(0, "gold", true, false)));
    CachedInfo cache = new CachedInfo(listings, PAUSE, 1 << 20, ticker);
    Accounts accounts =
        new Accounts(listings, cache, new TimestampSource(() -> Instant.EPOCH), policies, true);
    return new Containers(listings, accounts, cache, policies, AccountLimits.NONE);
  }

  private void put(String name, String acl) {
    listings.add(BUCKET, name);
    objects.all.put(
        ObjectPath.object("a", "b", name),
        new MemoryObjects.Kept(Headers.of(Register.ACL.header(), acl), new byte[0]));
  }

  private boolean areGone(Audience audience) throws InterruptedException {
    objects.read.clear();
    return search.areGone(new AnyCaller(), BUCKET, audience);
  }

  @Test
  void anOpenObjectCostsOneReadAndASearchInVainIsNotRepeatedAtOnce() throws Exception {
    put("named", "test:tester");
    put("public", ".r:*");
    put("private", ".r:-*");
    assertThat(areGone(Audience.EVERYBODY)).isFalse();
    assertThat(areGone(Audience.EVERYBODY)).isFalse();
    assertThat(objects.read).hasSize(1);

    objects.all.remove(ObjectPath.object("a", "b", "public"));
    assertThat(areGone(Audience.GRANTEES)).isFalse();
    assertThat(areGone(Audience.EVERYBODY)).isTrue();
    assertThat(areGone(Audience.EVERYBODY)).isFalse();
    assertThat(objects.read).isEmpty();
    nanos += PAUSE.toNanos();
    assertThat(areGone(Audience.EVERYBODY)).isTrue();
  }

  @Test
  void aLargeContainerMayHaveOpenObjectsBeyondThoseThatAreRead() throws Exception {
    for (int i = 0; i <= OpenObjectSearch.MAX_OBJECTS; i++) {
      put("o" + i, "");
    }
    assertThat(areGone(Audience.EVERYBODY)).isFalse();
    assertThat(objects.read).hasSize(OpenObjectSearch.MAX_OBJECTS);
  }
}
