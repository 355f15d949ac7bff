package org.martlet.launcher.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.martlet.launcher.store.steps.OpenSite;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.World;

/// Each kind of file on the only disk is damaged, cut short and removed in turn.
@Tag("store")
@Isolated
class DamagedFilesIT {
  private static final String SWIFT = "swift:";
  private static final List<String> NEEDED =
      List.of("device.json", "volumes/.*", "blobs/.*", "object.last-pass", "container.last-pass");
  private static final List<String> DERIVED =
      List.of(
          "summaries/.*",
          "object.uploads",
          "object.clock",
          "container.clock",
          "object.stamps.*",
          "container.stamps.*",
          "object-0.whole.last-pass",
          "index/CURRENT",
          "index/MANIFEST.*",
          "index/.*sst",
          "settings.log",
          "listings/CURRENT",
          "listings/MANIFEST.*",
          "listings/OPTIONS.*",
          "listings/IDENTITY",
          "listings/.*log",
          "listings/.*sst");

  enum Harm {
    FLIPPED,
    CUT_SHORT,
    REMOVED;

    void hit(Path file) throws IOException {
      byte[] bytes = Files.readAllBytes(file);
      Files.delete(file);
      if (this != REMOVED) {
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, this == FLIPPED ? bytes : Arrays.copyOf(bytes, bytes.length / 2));
      }
    }
  }

  static Stream<Arguments> cases() {
    return Stream.concat(NEEDED.stream(), DERIVED.stream())
        .flatMap(kind -> Stream.of(Harm.values()).map(harm -> Arguments.of(kind, harm)));
  }

  /// @return what each target must answer
  private static Map<String, String> fill(OpenSite site) throws IOException {
    site.must(Call.s3("PUT", "/files"));
    site.createVersioned("/history");
    List<String> names = List.of("/files/small", "/history/small", "/files/large", "/files/gone");
    for (int round = 1; round <= 2; round++) {
      for (String name : names) {
        site.must(
            Call.s3("PUT", name)
                .document((name + round).repeat(name.endsWith("large") ? 30_000 : 500 * round)));
      }
      if (round == 1) {
        site.stop();
        site.start();
      }
    }
    site.must(Call.s3("DELETE", "/files/gone"));
    site.upload("/files/parts", Map.of(), Map.of(), new byte[100]);
    site.runServices();
    Iterable<String> both = Iterables.concat(names, List.of("/files/parts", "/", "/files"));
    return Maps.toMap(
        Iterables.concat(
            both,
            Iterables.transform(both, SWIFT::concat),
            List.of("/history?versions", SWIFT + "/history?versions&format=json")),
        target -> read(site, target));
  }

  private static String read(OpenSite site, String target) {
    Answer answer =
        site.send(
            target.startsWith(SWIFT)
                ? Call.swift("GET", target.substring(SWIFT.length()))
                : Call.s3("GET", target));
    return answer.status()
        + (answer.isSuccess() ? " " + Hashing.sha256().hashBytes(answer.body()) : "");
  }

  @ParameterizedTest
  @MethodSource("cases")
  void everyAnswerIsRightOrAnError(String kind, Harm harm) throws IOException {
    try (World world = new World()) {
      OpenSite site = new OpenSite(world, "disks=1x1");
      Map<String, String> right = fill(site);
      site.stop();
      Path disk = site.disks().getFirst();
      try (Stream<Path> files = Files.walk(disk)) {
        harm.hit(
            files
                .filter(
                    one ->
                        Files.isRegularFile(one) && disk.relativize(one).toString().matches(kind))
                .max(Comparator.comparingLong(one -> one.toFile().length()))
                .orElseThrow());
      }
      if (kind.equals("device.json")) {
        assertThatThrownBy(site::start).hasMessageContaining("no disk left");
        return;
      }
      site.site.first().launch();
      world.await(
          "the opening",
          () ->
              site.site.first().status().listingDevices().stream()
                  .noneMatch(one -> one.state().equals("opening")));

      check(site, right);
      if (DERIVED.contains(kind)) {
        site.awaitListings();
        right.forEach(
            (target, answer) -> assertThat(read(site, target)).as(target).isEqualTo(answer));
      }
      site.live(Duration.ofDays(8));
      boolean isHealthy = site.site.first().status().healthy();
      assertThat(check(site, right) || !isHealthy).as("healthy only if all can be read").isTrue();
    }
  }

  /// @return whether all can be read
  private static boolean check(OpenSite site, Map<String, String> right) {
    Map<String, String> now = Maps.toMap(right.keySet(), target -> read(site, target));
    now.forEach(
        (target, answer) -> assertThat(answer).as(target).matches("5..|" + right.get(target)));
    return now.equals(right);
  }
}
