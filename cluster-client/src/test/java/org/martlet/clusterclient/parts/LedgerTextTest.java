package org.martlet.clusterclient.parts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.martlet.clusterclient.parts.Ledger.Holder;
import org.martlet.clusterclient.parts.Ledger.Name;
import org.martlet.clusterclient.parts.Ledger.Written;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.LedgerMark;

/// The stored forms of a ledger and of its mark.
class LedgerTextTest {
  private static final Name UPLOAD = new Name(ObjectPath.object(".uploads_a", "c~uploads", "k"), 1);
  private static final Name OBJECT = new Name(ObjectPath.object("a", "c", "ü /,:"), 0);
  private static final Timestamp AT = new Timestamp(100_000, 7);
  private static final Ledger LEDGER =
      new Ledger.Open(
          Optional.of(UPLOAD),
          PartList.of(List.of("b", "a")),
          List.of(
              new Holder(AT, OBJECT, new Written(AT, true)),
              new Holder(AT, OBJECT, new Written(AT, false))));
  private static final String STORED =
      "1 1:Ly51cGxvYWRzX2EvY351cGxvYWRzL2s"
          + " 2-7e18f737311b2dc3b2f269dd78396b0351f14fb66efa879f768cb23181883c78"
          + " 0000000001.00000_0000000000000007,0:L2EvYy_DvCAvLDo,v0000000001.00000_0000000000000007"
          + " 0000000001.00000_0000000000000007,0:L2EvYy_DvCAvLDo,n0000000001.00000_0000000000000007";
  private static final LedgerMark MARK =
      new LedgerMark("0".repeat(32), 1, ObjectPath.container(".uploads_a", "c d~parts-2"));

  @Test
  void aLedgerHasTheSameTextAsEver() {
    assertThat(LedgerText.write(LEDGER)).isEqualTo(STORED);
    assertThat(LedgerText.read(STORED)).isEqualTo(LEDGER);
  }

  @Test
  void whatIsNotUnderstoodFreesNothing() {
    assertThat(
            List.of(
                "",
                "abandoned",
                "2 - none",
                "1 - some",
                "1 - none x",
                "1 - none 0000000001.00000,0:L2EvYy_DvCAvLDo,-"))
        .map(LedgerText::read)
        .containsOnly(Ledger.Final.ABANDONED);
  }

  @Test
  void threeOfTheLongestNamesFit() {
    Name name = new Name(ObjectPath.object("a".repeat(256), "c".repeat(256), "o".repeat(1024)), 0);
    Holder holder = new Holder(AT, name, new Written(AT, true));
    Ledger ledger = new Ledger.Open(Optional.of(name), PartList.MIXED, List.of(holder, holder));
    assertThat(LedgerText.read(LedgerText.write(ledger))).isEqualTo(ledger);
  }

  @Test
  void aMarkBelongsToOneNameInOnePolicy() {
    Headers marked = MARK.addedTo(new Headers(), OBJECT.path(), 0);
    assertThat(marked.get(Attributes.UPLOAD_LEDGER))
        .isEqualTo(
            "0".repeat(32) + " 1 /.uploads_a/c%20d~parts-2 aa58e8c503d502eb139e04241dda7fb1");
    assertThat(LedgerMark.in(marked)).contains(MARK);
    assertThat(LedgerMark.isForeign(marked, OBJECT.path(), 0)).isFalse();
    assertThat(LedgerMark.isForeign(marked, OBJECT.path(), 1)).isTrue();
    assertThat(LedgerMark.isForeign(marked, UPLOAD.path(), 0)).isTrue();
    assertThat(LedgerMark.removedFrom(marked).size()).isZero();
  }

  @Test
  void noDamageMakesAParserThrowOrClosesALedger() {
    Random random = new Random(1);
    String mark = MARK.addedTo(new Headers(), OBJECT.path(), 0).get(Attributes.UPLOAD_LEDGER);
    for (int i = 0; i < 5_000; i++) {
      assertThat(LedgerText.read(damaged(STORED, random))).isNotEqualTo(Ledger.Final.CLOSED);
      LedgerMark.in(Headers.of(Attributes.UPLOAD_LEDGER, damaged(mark, random)))
          .ifPresent(read -> assertThat(read.partsPolicy()).isNotNegative());
    }
  }

  private static String damaged(String text, Random random) {
    String letters = " ,:-_./%~019vnAz";
    int from = random.nextInt(text.length());
    int to = Math.min(text.length(), from + random.nextInt(4) * random.nextInt(20));
    return text.substring(0, from)
        + letters.charAt(random.nextInt(letters.length()))
        + text.substring(to);
  }
}
