package org.martlet.common.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EventRulesTest {
  private static EventRule rule(String selector, String prefix, String suffix) {
    return new EventRule("id", "audit", List.of(selector), prefix, suffix);
  }

  @Test
  void aRuleIsAboutItsKindsAndNames() {
    EventRule rule = rule("s3:ObjectCreated:*", "in/", ".jpg");
    assertThat(rule.matches(EventKind.CREATED_BY_COPY, "in/a.jpg")).isTrue();
    assertThat(rule.matches(EventKind.REMOVED, "in/a.jpg")).isFalse();
    assertThat(rule.matches(EventKind.CREATED_BY_PUT, "out/a.jpg")).isFalse();
    assertThat(rule.matches(EventKind.CREATED_BY_PUT, "in/a.png")).isFalse();
    EventRule one = rule("s3:ObjectCreated:Put", "", "");
    assertThat(one.matches(EventKind.CREATED_BY_PUT, "x")).isTrue();
    assertThat(one.matches(EventKind.CREATED_BY_POST, "x")).isFalse();
  }

  @Test
  void rulesOfEarlierReleasesSelectByBothReadingsAndTheLiteralOneFirst() {
    String old = "id=%s&receiver=a&prefix=%s&suffix=&event=s3%%3AObjectCreated%%3A%%2A";
    EventRules rules =
        EventRules.parse(
            String.join(
                ";",
                old.formatted("plus", "c%2B"),
                old.formatted("space", "c%20"),
                old.formatted("escape", "y%253D")));
    assertThat(
            Stream.of("c+", "c ", "y=", "y%3D")
                .flatMap(name -> rules.find(EventKind.CREATED_BY_PUT, name).stream()))
        .map(EventRule::id)
        .containsExactly("plus", "space", "escape", "escape");
  }

  @Test
  void rulesOverlapIfOneEventCouldBeBoths() {
    EventRule images = rule("s3:ObjectCreated:*", "images/", ".jpg");
    assertThat(images.overlaps(rule("s3:ObjectCreated:Put", "images/new/", ""))).isTrue();
    assertThat(images.overlaps(rule("s3:ObjectRemoved:*", "images/", ".jpg"))).isFalse();
    assertThat(images.overlaps(rule("s3:ObjectCreated:*", "images/", ".png"))).isFalse();
    assertThat(images.overlaps(rule("s3:ObjectCreated:*", "text/", ".jpg"))).isFalse();
  }

  @Test
  void whateverOwnersWriteComesBackAndIsAsciiWhenStored() {
    Random random = new Random(7);
    for (int i = 0; i < 500; i++) {
      EventRules rules =
          new EventRules(
              List.of(
                  new EventRule(text(random), "a", List.of("s3:ObjectCreated:*"), text(random), ""),
                  new EventRule(text(random), "b", List.of("x", "y"), "", text(random))));
      assertThat(rules.stored()).matches("[!-~]+");
      assertThat(EventRules.parse(rules.stored())).isEqualTo(rules);
      EventNote note =
          new EventNote(EventKind.REMOVED, text(random), "a", text(random), "::1", text(random));
      assertThat(note.text()).matches("[!-~]+");
      assertThat(EventNote.parse(note.text())).contains(note);
      EventNote full =
          note.at(Instant.ofEpochMilli(i))
              .showing(
                  new EventNote.Shown(i, text(random), text(random), Optional.of(text(random))));
      assertThat(EventNote.parse(full.text())).contains(full);
    }
    assertThat(EventRules.parse("").all()).isEmpty();
    assertThat(EventRules.parse(null).all()).isEmpty();
    assertThat(EventNote.parse("event=Later:Kind&rule=1")).isEmpty();
  }

  private static String text(Random random) {
    return random
        .ints(random.nextInt(12), 1, 0xd7ff)
        .map(c -> random.nextBoolean() ? c & 0x7f | 1 : c)
        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
        .toString();
  }

  @Test
  void receiversAreNamedByArns() {
    assertThat(EventReceiver.nameIn(EventReceiver.arn("audit"))).isEqualTo(Optional.of("audit"));
    assertThat(EventReceiver.nameIn("arn:martlet:sqs::audit:webhook")).contains("audit");
    assertThat(EventReceiver.nameIn("arn:aws:sqs:eu-west-1:1:audit")).isEmpty();
    assertThat(EventReceiver.nameIn("arn:martlet:sqs:::webhook")).isEmpty();
    assertThat(EventReceiver.nameIn("http://127.0.0.1/")).isEmpty();
  }

  @Test
  void aRuleWithTheArnOfMinioKeepsItAndHasPlainFilters() {
    String stored =
        "id=r&receiver=_&prefix=a%2B&suffix=&arn=arn%3Aminio%3Asqs%3A%3A_%3Awebhook&event=s3%3AObjectCreated%3APut";
    EventRules rules = EventRules.parse(stored);
    assertThat(rules.stored()).isEqualTo(stored);
    assertThat(rules.find(EventKind.CREATED_BY_PUT, "a+b")).isPresent();
    assertThat(rules.find(EventKind.CREATED_BY_PUT, "a b")).isEmpty();
  }
}
