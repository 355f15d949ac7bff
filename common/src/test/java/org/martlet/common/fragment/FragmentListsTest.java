package org.martlet.common.fragment;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.martlet.common.erasure.BodyId;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.model.Digest;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.PartitionId;
import org.martlet.common.model.Timestamp;
import org.martlet.common.replication.HashRange;
import org.martlet.common.replication.ItemList;

class FragmentListsTest {
  private static final FragmentName NAME =
      new BodyName(new ObjectHash(1, 2), new BodyId(new Timestamp(3, 4))).fragment(5);
  private static final String NAMED = "%016x%016x%016x%016x05".formatted(1, 2, 3, 4);

  @Test
  void listsHaveTheBytesOfTheProtocolAndRefuseGarbledOnes() {
    check(FragmentLists.DROPS, DropResult.KEPT, "01");
    check(FragmentLists.STORED, true, "01");
    check(
        FragmentLists.RANGES,
        new HashRange(new ObjectHash(1, 2), new ObjectHash(3, 4)),
        "%016x%016x%016x%016x".formatted(1, 2, 3, 4));
    check(FragmentLists.NAMES, NAME, NAMED);
    check(
        FragmentLists.HINTS,
        new FragmentHint(7, NAME, FragmentHint.Reason.HANDOFF),
        "0007" + NAMED + "01");
    check(
        FragmentLists.HINTS,
        new FragmentHint(7, NAME, FragmentHint.Reason.DAMAGED),
        "0007" + NAMED + "02");
    check(
        FragmentLists.LISTED,
        new ListedFragment(NAME, new Scheme(4, 2), 6, 7, Instant.ofEpochMilli(8)),
        NAMED + "0402%016x0007%016x".formatted(6, 8));
    check(
        FragmentLists.DIGESTS,
        new FragmentDigest(new PartitionId(1), 2, 3, new Digest(4, 5)),
        "0000000102%016x%016x%016x".formatted(3, 4, 5));
  }

  private static <T> void check(ItemList<T> form, T item, String hex) {
    byte[] bytes = form.encode(List.of(item));
    assertThat(HexFormat.of().formatHex(bytes, 8, bytes.length)).isEqualTo(hex);
    assertThat(form.decode(bytes, 1)).containsExactly(item);
    Random random = new Random(1);
    for (int round = 0; round < 500; round++) {
      byte[] garbled = bytes.clone();
      garbled[random.nextInt(garbled.length)] = (byte) random.nextInt();
      try {
        assertThat(form.encode(form.decode(garbled, 1))).isEqualTo(garbled);
      } catch (IllegalArgumentException refused) {
        assertThat(garbled).isNotEqualTo(bytes);
      }
    }
  }
}
