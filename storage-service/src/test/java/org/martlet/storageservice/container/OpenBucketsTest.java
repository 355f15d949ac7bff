package org.martlet.storageservice.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ListedRow;
import org.martlet.storageservice.FixedInfo;
import org.martlet.storageservice.policy.BucketRange;

class OpenBucketsTest {
  private final NavigableSet<String> names = new TreeSet<>();
  private final AtomicInteger lookups = new AtomicInteger();
  private int rows;

  private record Some(List<BucketRange> ranges, Predicate<String> wanted)
      implements OpenBuckets.Choice {
    @Override
    public boolean needsTags() {
      return false;
    }

    @Override
    public boolean shows(ObjectPath bucket, ContainerInfo settings) {
      return wanted.test(bucket.container());
    }

    @Override
    public void refuse() {}
  }

  /// Counts its lookups.
  private final class Settings implements InfoCache {
    @Override
    public AccountInfo accountInfo(String account) {
      return new FixedInfo().accountInfo(account);
    }

    @Override
    public ContainerInfo containerInfo(String account, String container) {
      lookups.incrementAndGet();
      return ContainerInfo.missing();
    }

    @Override
    public void forgetAccount(String account) {}

    @Override
    public void forgetContainer(String account, String container) {}
  }

  private Listing list(ListingPart part) {
    NavigableSet<String> all = names.subSet(part.prefix(), true, part.prefix() + "~", false);
    List<String> page =
        (part.reverse() ? all.descendingSet() : all)
            .stream()
                .dropWhile(name -> !isAfter(name, part.marker(), part.reverse()))
                .takeWhile(name -> isAfter(name, part.endMarker(), !part.reverse()))
                .limit(part.limit())
                .toList();
    rows += page.size();
    String json =
        page.stream()
            .map(name -> "{\"name\":\"" + name + "\"}")
            .collect(Collectors.joining(",", "[", "]"));
    return new Listing(new Headers(), Body.of(json.getBytes(StandardCharsets.UTF_8)));
  }

  private static boolean isAfter(String name, String marker, boolean reverse) {
    return marker.isEmpty() || (reverse ? name.compareTo(marker) < 0 : name.compareTo(marker) > 0);
  }

  private List<String> page(Some choice, ListingPart part) throws InterruptedException {
    return new OpenBuckets(this::list, new Settings(), "AUTH_a", choice, part)
        .read().parsed().stream().map(ListedRow::name).toList();
  }

  private void fill(int count) {
    IntStream.range(0, count).forEach(i -> names.add("b" + i));
  }

  @Test
  void pagesAreFullUntilTheEndAndHaveEachBucketOnce() throws Exception {
    fill(2500);
    Random random = new Random(1);
    for (int round = 0; round < 40; round++) {
      List<BucketRange> ranges =
          IntStream.range(0, 5)
              .mapToObj(i -> new BucketRange("b" + random.nextInt(30), random.nextBoolean()))
              .toList();
      Some choice = new Some(ranges, name -> name.hashCode() % 7 == 0 || name.length() < 4);
      ListingPart part =
          new ListingPart(
              random.nextInt(3, 40),
              "",
              "",
              random.nextBoolean() ? "" : "b1",
              "",
              Optional.empty(),
              random.nextBoolean());
      List<String> seen = new ArrayList<>();
      List<String> page;
      do {
        page = page(choice, part.after(seen.isEmpty() ? "" : seen.getLast()));
        seen.addAll(page);
      } while (page.size() == part.limit());

      assertThat(part.reverse() ? seen.reversed() : seen)
          .isEqualTo(
              names.stream()
                  .filter(name -> name.startsWith(part.prefix()))
                  .filter(name -> ranges.stream().anyMatch(range -> range.contains(name)))
                  .filter(choice.wanted)
                  .toList());
    }
  }

  @Test
  void theCostOfAPageIsBounded() throws Exception {
    fill(OpenBuckets.MOST_ROWS + 2000);
    ListingPart all = ListingPart.first(10_000);

    Some named =
        new Some(
            List.of(new BucketRange("b1", true), new BucketRange("b9999", false)), name -> true);
    assertThat(page(named, all)).hasSize(12);
    assertThat(rows).isEqualTo(12);

    assertThat(page(new Some(List.of(BucketRange.ALL), name -> true), all)).hasSize(10_000);
    assertThat(lookups).hasValueLessThan(OpenBuckets.MOST_CHECKED + 50);

    Some rare = new Some(List.of(BucketRange.ALL), name -> name.endsWith("9999"));
    assertThatThrownBy(() -> page(rare, all))
        .isInstanceOfSatisfying(
            Failure.class, failure -> assertThat(failure.text()).contains("give a prefix"));
    assertThat(page(rare, all.withPrefix("b9"))).containsExactly("b9999", "b99999");
  }
}
