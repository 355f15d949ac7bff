package org.martlet.storageservice.mirror.martlet;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.common.json.Json;
import org.martlet.common.mirror.MirrorRule.Option;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.runtime.ManualClock;
import org.martlet.common.runtime.Seeds;
import org.martlet.storageservice.mirror.VersionState;
import tools.jackson.core.JacksonException;

/// Forges messages from the fields of real ones, for a bucket that accepts no removals.
@Tag("short")
@Tag("simulations")
class HostileSourceSimTest {
  private static final Pattern FIELD = Pattern.compile("\"([\\w-]+)\":(\"[^\"]*\"|\\w+)");
  private static final List<String> ODD =
      List.of(
          "null",
          "-1",
          "true",
          "[]",
          "{}",
          "\"\"",
          "\"\\r\\n\"",
          "\"*%\"",
          "\"NONE\"",
          "\"9999999999.99999\"",
          "\"1780000000.00001_7fffffffffffffff\"");

  private final ManualClock clock = new ManualClock();
  private final MemorySite source = new MemorySite('a', clock);
  private final MemorySite target = new MemorySite('b', clock);

  @Test
  void noMessageDestroysAVersionOrWeakensALock() throws Exception {
    source.mirrorTo(target, Option.EXISTING, Option.MARKERS, Option.REMOVALS);
    source.put(VersionId.NULL, source.name.next(false));
    source.put("X-Object-Manifest", "b/segments/");
    source.put("X-Object-Meta-X-Amz-Key-V2", "wrapped");
    source.locks = true;
    source.retain(source.put(), 9);
    source.set(source.put(), Register.LEGAL_HOLD, "ON");
    source.delete();
    source.walk();
    Map<VersionId, ObjectHead> before = Maps.toMap(target.name.versions(), target.name::head);
    assertThat(before).hasSize(6);
    destroyAll();

    List<String> messages =
        source.asked.stream().map(ask -> Json.text(source.message(ask))).toList();
    List<MatchResult> fields = FIELD.matcher(String.join("", messages)).results().toList();
    for (long seed : Seeds.from(1, 1500, 50_000)) {
      var random = new SplittableRandom(seed);
      String forged =
          FIELD
              .matcher(messages.get(random.nextInt(messages.size())))
              .replaceAll(field -> Matcher.quoteReplacement(forge(field, fields, random)));
      try {
        target.receive(source, Json.read(forged.getBytes(UTF_8), Message.class).ask());
      } catch (JacksonException refused) {
        continue;
      }
      before.forEach(
          (version, old) ->
              assertThat(isKept(old, target.name.head(version)))
                  .as("%s after %s", version, forged)
                  .isTrue());
    }
  }

  @Test
  void aBackdatedDeleteMarkerDoesNotAgeTheVersionBelowIt() throws Exception {
    source.mirrorTo(target, Option.EXISTING, Option.MARKERS);
    VersionId old = source.put();
    source.walk();
    clock.advance(Duration.ofDays(365));
    Offer sent =
        ((Message.Apply)
                source.asked.stream()
                    .filter(Message.Apply.class::isInstance)
                    .findFirst()
                    .orElseThrow())
            .offer();
    Timestamp now = Timestamp.of(clock.instant());
    var marker =
        new VersionState(
            VersionState.Kind.MARKER,
            new Timestamp(old.moment().ticks() + 1, old.moment().offset()),
            now,
            "",
            Optional.empty());

    target.receive(
        source,
        new Message.Apply(
            new Offer(
                sent.name(),
                marker,
                sent.terms(),
                Optional.empty(),
                Timestamp.ZERO,
                Optional.empty(),
                now),
            false));

    assertThat(target.name.head(marker.version()).isMarker()).isTrue();
    assertThat(target.name.head(old).has(Register.DISPLACED)).isTrue();
  }

  private void destroyAll() throws Exception {
    for (VersionId version : source.name.versions()) {
      if (source.name.head(version).isLive()) {
        source.post(version, "X-Delete-At", "1");
        source.set(version, Register.RETENTION, "");
        source.set(version, Register.LEGAL_HOLD, "");
        source.send(version);
      }
      source.remove(version);
      source.send(version);
    }
    source.put(VersionId.NULL, source.name.next(false));
    source.walk();
  }

  private static String forge(MatchResult field, List<MatchResult> all, SplittableRandom random) {
    int lot = random.nextInt(100);
    if (lot == 0) {
      return '"' + field.group(1) + "\":" + ODD.get(random.nextInt(ODD.size()));
    }
    if (lot > 10) {
      return field.group();
    }
    List<MatchResult> alike =
        all.stream().filter(other -> other.group(1).equals(field.group(1))).toList();
    return alike.get(random.nextInt(alike.size())).group();
  }

  private static boolean isKept(ObjectHead old, ObjectHead now) {
    return old.data().equals(now.data())
        && old.isMarker() == now.isMarker()
        && Stream.of("ETag", "X-Object-Manifest", "X-Object-Meta-X-Amz-Key-V2")
            .allMatch(
                name -> old.attributes().getOr(name, "").equals(now.attributes().getOr(name, "")))
        && Stream.of(Register.RETENTION, Register.LEGAL_HOLD)
            .allMatch(lock -> now.register(lock).compareTo(old.register(lock)) >= 0);
  }
}
