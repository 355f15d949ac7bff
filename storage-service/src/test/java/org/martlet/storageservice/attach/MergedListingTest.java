package org.martlet.storageservice.attach;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.S3Row;
import org.martlet.common.protocol.S3Rows;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.ImportFailure;
import org.martlet.storageservice.container.ListingPart;

class MergedListingTest {
  static BucketImport from(String remote) {
    return new BucketImport(
        BucketImport.State.STARTED, remote, "", "old", Timestamp.ZERO, Timestamp.ZERO, false);
  }

  private static MergedListing listing(
      ModelSides sides, int page, CoveredSpans covered, BooleanSupplier isLate) {
    return new MergedListing(
        sides,
        sides.ofVersions,
        page,
        covered.of(ObjectPath.container("a", "b"), from("old"), sides.ofVersions),
        isLate);
  }

  private static String name(Random random, int least, int most) {
    return random
        .ints(random.nextInt(least, most + 1), 0, 6)
        .mapToObj(List.of("a", "a", "/", "-", "\uff21", "\ud83d\ude00")::get)
        .collect(Collectors.joining());
  }

  private static List<String> shown(List<S3Row> rows) {
    return rows.stream()
        .map(
            row -> List.of(row.name(), row.modified(), row.isLatest(), row.isDeletion()).toString())
        .toList();
  }

  private static List<String> decoded(List<Row> rows) throws IOException {
    List<S3Row> all = new ArrayList<>();
    S3Rows.read(new ByteArrayInputStream(new S3Form().join(rows)), all::add);
    return shown(all);
  }

  @Property(tries = 400)
  @Tag("slow")
  void pagesAddUpToTheModelWhileCopiesArrive(@ForAll long seed) throws Exception {
    Random random = new Random(seed);
    ModelSides sides = new ModelSides();
    CoveredSpans covered = new CoveredSpans();
    List<String> names = Stream.generate(() -> name(random, 1, 4)).limit(20).toList();
    Supplier<String> any = () -> names.get(random.nextInt(names.size()));
    for (int i = random.nextInt(50); i > 0; i--) {
      sides.writeThere(any.get(), random.nextInt(5) == 0);
    }
    sides.beforeRequest = () -> sides.copyOne(random.nextInt(8) == 0 ? any.get() : "");
    for (int round = 0; round < 12; round++) {
      sides.writeHere(any.get(), random.nextBoolean());
      sides.remove(any.get(), random.nextInt(9));
      sides.ofVersions = random.nextBoolean();
      var part =
          new ListingPart(
              999,
              random.nextBoolean() ? "" : any.get(),
              random.nextInt(3) > 0 ? "" : any.get(),
              random.nextBoolean() ? "" : name(random, 0, 1),
              List.of("", "/", "a-").get(random.nextInt(3)),
              Optional.empty(),
              false);
      MergedListing listing = listing(sides, 1 + random.nextInt(5), covered, () -> false);
      int limit = 1 + random.nextInt(6);
      List<Row> rows = new ArrayList<>(listing.list(part.withLimit(limit), "", row -> {}));
      for (int full = limit; rows.size() == full && full < 999; full += limit) {
        rows.addAll(
            listing.list(
                part.withLimit(limit).after(rows.getLast().name()),
                rows.getLast().version(),
                row -> {}));
      }
      List<String> expected = shown(sides.list(sides.truth, part, ""));
      assertThat(decoded(rows)).as("%s", part).isEqualTo(expected);
      if (!rows.isEmpty()) {
        var back =
            new ListingPart(
                limit,
                rows.getLast().name(),
                part.marker(),
                part.prefix(),
                part.delimiter(),
                Optional.empty(),
                true);
        assertThat(decoded(listing.list(back, rows.getLast().version(), row -> {})))
            .as("%s", back)
            .isEqualTo(expected.reversed().stream().skip(1).limit(limit).toList());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "/"})
  void aListingThatRunsOutOfTimeGetsFurtherWhenItIsRepeated(String delimiter) throws Exception {
    ModelSides sides = new ModelSides();
    for (int i = 0; i < 300; i++) {
      sides.writeThere("deleted/" + i, false);
      sides.remove("deleted/" + i, 0);
    }
    sides.writeThere("kept", false);
    var listing = listing(sides, 10, new CoveredSpans(), () -> sides.source.requests.get() > 20);
    var part = new ListingPart(5, "", "", "", delimiter, Optional.empty(), false);
    assertThatThrownBy(() -> listing.list(part, "", row -> {})).isInstanceOf(ImportFailure.class);
    for (int most : new int[] {15, 1}) {
      sides.source.requests.set(0);
      assertThat(listing.list(part, "", row -> {})).extracting(Row::name).containsExactly("kept");
      assertThat(sides.source.requests).hasValueLessThanOrEqualTo(most);
    }
  }
}
