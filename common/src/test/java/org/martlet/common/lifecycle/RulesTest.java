package org.martlet.common.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.api.Test;
import org.martlet.common.model.Timestamp;

class RulesTest {
  private static final Timestamp WRITTEN = Timestamp.of(Instant.parse("2014-01-15T10:30:00Z"));

  @Provide
  Arbitrary<Rules> rules() {
    Arbitrary<String> text = Arbitraries.strings().ofMaxLength(9).excludeChars('\uD800', '\uDFFF');
    Arbitrary<String> any = text.filter(string -> string.equals(utf8(string)));
    Arbitrary<OptionalLong> size =
        Arbitraries.longs()
            .between(0, 1L << 50)
            .optional()
            .map(some -> some.map(OptionalLong::of).orElse(OptionalLong.empty()));
    Arbitrary<RuleFilter> filter =
        Combinators.combine(
                Arbitraries.of(RuleFilter.Form.class),
                any.optional(),
                Arbitraries.maps(any, any).ofMaxSize(3),
                size,
                size)
            .as(RuleFilter::new);
    Arbitrary<Expiration> expiration =
        Arbitraries.oneOf(
            Arbitraries.integers().greaterOrEqual(1).map(Expiration.After::new),
            Arbitraries.longs().between(0, 100_000).map(Expiration.From::new),
            Arbitraries.of(true, false).map(Expiration.LoneMarkers::new));
    Arbitrary<NoncurrentVersionExpiration> versions =
        Combinators.combine(
                Arbitraries.integers().greaterOrEqual(1), Arbitraries.integers().between(0, 100))
            .as(NoncurrentVersionExpiration::new);
    Arbitrary<OptionalInt> uploads =
        Arbitraries.integers()
            .greaterOrEqual(1)
            .optional()
            .map(some -> some.map(OptionalInt::of).orElse(OptionalInt.empty()));
    Arbitrary<String> name = Arbitraries.of("GLACIER", "STANDARD_IA", "COLD_2");
    Arbitrary<Integer> count = Arbitraries.integers().greaterOrEqual(0);
    Arbitrary<Transition> transition =
        Arbitraries.oneOf(
            Combinators.combine(name, count).as(Transition.After::new),
            Combinators.combine(name, count).as(Transition.From::new),
            Combinators.combine(name, count, count).as(Transition.Noncurrent::new));
    return Combinators.combine(
            any,
            Arbitraries.of(true, false),
            filter,
            expiration.optional(),
            versions.optional(),
            uploads,
            Combinators.combine(transition.list().ofMaxSize(3), Arbitraries.of(true, false))
                .as(Transitions::new))
        .as(Rule::new)
        .list()
        .ofMinSize(1)
        .ofMaxSize(4)
        .map(Rules::new);
  }

  private static String utf8(String text) {
    return new String(
        text.getBytes(java.nio.charset.StandardCharsets.UTF_8),
        java.nio.charset.StandardCharsets.UTF_8);
  }

  /// A rule with a date also takes what was written a moment ago.
  @Property(tries = 300)
  void whatARuleHidesIsNotReplacedBeforeThatDay(@ForAll @LongRange(max = 300_000) long hours) {
    Timestamp written = Timestamp.of(WRITTEN.toInstant().minus(Duration.ofHours(hours)));
    long today = Days.of(WRITTEN);
    assertThat(Days.replaced(written, Days.removal(written, today)))
        .isBetween(today, today + (Days.of(written) == today ? 1 : 0));
  }

  @Property(tries = 300)
  void comeBackFromTheAttributeAsTheyWere(@ForAll("rules") Rules rules) {
    String stored = rules.stored();
    assertThat(stored).matches("[!-~]+");
    assertThat(Rules.parse(stored)).isEqualTo(rules);
  }

  @Test
  void whatIsNotKnownIsNotHalfApplied() {
    String known = "id=a&on=true&form=single&days=3";
    assertThat(Rules.parse(known).all()).hasSize(1);
    assertThatIllegalArgumentException().isThrownBy(() -> Rules.parse(known + "&owner=x"));
    assertThatIllegalArgumentException().isThrownBy(() -> Rules.parse(known + ";"));
    for (String to : List.of("", "A", "A.days.1.2", "A.old.1", "A.hours.1", "A.days.9999999999")) {
      assertThatIllegalArgumentException().isThrownBy(() -> Rules.parse(known + "&to=" + to));
    }
    assertThatIllegalArgumentException().isThrownBy(() -> Rules.parse("id=a&days=3"));
  }

  private static Rule rule(String id, String prefix, Expiration expiration) {
    return new Rule(
        id,
        true,
        new RuleFilter(
            RuleFilter.Form.SINGLE,
            Optional.of(prefix),
            Map.of(),
            OptionalLong.empty(),
            OptionalLong.empty()),
        Optional.of(expiration),
        Optional.empty(),
        OptionalInt.empty(),
        Transitions.NONE);
  }

  private static Optional<Rules.End> end(List<Rule> rules, String name) {
    return new Rules(rules).end(name, 1, Map.of(), WRITTEN);
  }

  /// The example of Amazon's manual.
  @Test
  void anObjectGoesAtTheMidnightAfterItsAge() {
    Optional<Rules.End> end = end(List.of(rule("a", "", new Expiration.After(3))), "o");
    assertThat(end.map(Rules.End::day)).contains(Days.of(Instant.parse("2014-01-19T00:00:00Z")));
    assertThat(Days.lastDue(end.get().day(), 3)).isEqualTo(Days.of(WRITTEN));
  }

  @Test
  void theRuleThatComesFirstCounts() {
    List<Rule> rules =
        List.of(
            rule("late", "", new Expiration.After(30)),
            rule("early", "tmp/", new Expiration.After(1)),
            rule("other", "x", new Expiration.From(1)));
    assertThat(end(rules, "tmp/1").map(Rules.End::rule)).contains("early");
    assertThat(end(rules, "keep").map(Rules.End::rule)).contains("late");
  }

  @Test
  void deleteMarkersGoThatHideNothing() {
    Expiration days = new Expiration.After(3);
    assertThat(rule("a", "", days).loneMarkers()).hasValue(3);
    assertThat(rule("a", "", new Expiration.LoneMarkers(true)).loneMarkers()).hasValue(0);
    assertThat(rule("a", "", new Expiration.LoneMarkers(false)).loneMarkers()).isEmpty();
    assertThat(rule("a", "", new Expiration.From(1)).loneMarkers()).isEmpty();
    assertThat(end(List.of(rule("a", "", new Expiration.LoneMarkers(true))), "o")).isEmpty();
    assertThat(
            Rules.parse("id=a&on=true&form=single&tag.a=1&days=3").all().getFirst().loneMarkers())
        .isEmpty();
  }

  @Test
  void tagsAndSizesMustAllHold() {
    RuleFilter filter =
        new RuleFilter(
            RuleFilter.Form.AND,
            Optional.empty(),
            Map.of("a", "1", "b", ""),
            OptionalLong.of(10),
            OptionalLong.of(20));
    assertThat(filter.takes(Map.of("a", "1", "b", "", "c", "2"))).isTrue();
    assertThat(filter.takes(Map.of("a", "1"))).isFalse();
    assertThat(filter.takes(Map.of("a", "2", "b", ""))).isFalse();
    assertThat(List.of(10L, 11L, 19L, 20L).stream().map(size -> filter.takes("o", size)))
        .containsExactly(false, true, true, false);
  }

  @Test
  void storedRulesKeepTheirBytes() {
    String stored =
        "id=a&on=true&form=single&days=3&old=2&newer=1&uploads=7;"
            + "id=b&on=true&form=single&to=STANDARD_IA.days.30%2CCOLD.from.20000%2CGLACIER.old.5.2&small=true";

    Rules rules = Rules.parse(stored);

    assertThat(rules.stored()).isEqualTo(stored);
    assertThat(rules.moves())
        .map(Move::transition)
        .containsExactly(
            new Transition.From("COLD", 20_000),
            new Transition.Noncurrent("GLACIER", 5, 2),
            new Transition.After("STANDARD_IA", 30));
  }

  private static Move move(String rest) {
    return Rules.parse("id=a&on=true&form=single&" + rest).moves().getFirst();
  }

  @Test
  void smallObjectsMoveOnlyIfTheOwnerSaysSo() {
    assertThat(move("to=GLACIER.days.1").least()).isEqualTo(131_072);
    assertThat(move("to=GLACIER.days.1&small=true").least()).isZero();
    assertThat(move("to=GLACIER_IR.days.1&small=true").least()).isEqualTo(131_072);
    assertThat(move("to=GLACIER_IR.days.1&more=5").least()).isEqualTo(6);
    assertThat(move("to=GLACIER_IR.days.1&less=5").least()).isZero();
  }

  @Test
  void objectsMoveToColderClassesOnly() {
    assertThat(List.of("STANDARD", "STANDARD_IA", "GLACIER_IR", "GLACIER", "COLD"))
        .filteredOn(now -> move("to=GLACIER_IR.days.1").takes("o", 1 << 20, Map.of(), now))
        .containsExactly("STANDARD", "STANDARD_IA");
  }
}
