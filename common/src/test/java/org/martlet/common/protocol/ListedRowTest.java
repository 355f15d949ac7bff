package org.martlet.common.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.json.Golden;
import org.martlet.common.model.Timestamp;
import tools.jackson.core.JacksonException;

class ListedRowTest {
  private static List<ListedRow> page(String json) {
    return ListedRows.page(json.getBytes(UTF_8));
  }

  @ParameterizedTest
  @ValueSource(strings = {"objects", "versions", "containers"})
  void aRowKeepsAllThatServersList(String kind) {
    ListedRow[] mapped = Golden.roundTrip("listing-" + kind, ListedRow[].class);
    assertThat(page(Golden.text("listing-" + kind))).containsExactly(mapped);
  }

  @Test
  void aCurrentVersionIsALinkToItself() {
    ListedRow row = page(Golden.text("listing-current-versions")).getFirst();
    assertThat(row.isLink()).isTrue();
    assertThat(row.versionSymlink()).contains(true);
  }

  @Test
  void theKindsOfRowsAreToldApart() {
    List<ListedRow> rows = page(Golden.text("listing-objects"));
    assertThat(rows).map(ListedRow::name).containsExactly("dir/", "link", "o", "slo");
    assertThat(rows).map(ListedRow::isPrefix).containsExactly(true, false, false, false);
    assertThat(rows).map(ListedRow::isLink).containsExactly(false, true, false, false);
    assertThat(rows).map(ListedRow::isManifest).containsExactly(false, false, false, true);
    assertThat(rows.getLast().version()).isEqualTo(VersionId.NULL);
    assertThat(rows.getLast().modified()).isEqualTo(Timestamp.parse("1798693484.65318"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "null",
        "{}",
        "{\"name\":\"a\"}",
        "[",
        "[null]",
        "[{}]",
        "[]{\"name\":\"a\"}]",
        "[{\"name\":\"\"}]",
        "[{\"name\":\"a\"}",
        "[{\"name\":\"a\",\"bytes\":\"many\"}]"
      })
  void whatIsNoListingIsNeverAnEmptyOne(String json) {
    assertThatThrownBy(() -> page(json)).isInstanceOf(JacksonException.class);
  }

  @Test
  void aRowWithoutATimeIsNotAnOldOne() {
    ListedRow row = page("[{\"name\":\"a\",\"of_a_later_release\":[{}]}]").getFirst();
    assertThatThrownBy(row::modified).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void thePagerGoesOnAfterTheLastVersionAndAsksOnlyWhenItMust() {
    List<ListedRow> all = page(Golden.text("listing-versions"));
    List<String> asked = new ArrayList<>();
    ListingPager.Source<RuntimeException> source =
        (marker, version) -> {
          int from = Math.min(4, 3 * asked.size());
          asked.add(marker + " " + version);
          return all.subList(from, Math.min(4, from + 3));
        };
    ListingPager<RuntimeException> pager = new ListingPager<>(3, source);
    assertThat(pager.hasNext()).isTrue();
    assertThat(pager.next()).isEqualTo(all.getFirst());
    assertThat(pager.nextPage()).isEqualTo(all.subList(1, 3));
    assertThat(asked).containsExactly(" ");
    assertThat(pager.hasNext()).isTrue();
    assertThat(pager.nextPage()).containsExactly(all.getLast());
    assertThat(pager.hasNext()).isFalse();
    assertThat(asked).containsExactly(" ", "o " + all.get(2).version());

    asked.clear();
    pager = ListingPager.untilEmpty(source);
    while (pager.hasNext()) {
      pager.next();
    }
    assertThat(asked).hasSize(3);
  }
}
