package org.martlet.common.mirror;

import com.google.common.base.Preconditions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.zip.Deflater;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.json.Json;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListingAttributes;
import tools.jackson.core.JacksonException;

/// The stored form of a bucket's mirrors. Each has three settings, since three parties write them:
/// its owner the rules, an operator the state, and the walk its progress.
///
/// - Shape: `docs/internals/disk-format.md`, "Mirrors".
public final class MirrorSettings {
  private static final int MAX_PACKED = 9 << 10;
  private static final int MAX_JSON = 256 << 10;
  private static final String STATE = "-state";
  private static final String COMPLETE = "-complete";
  private static final List<String> NAMES =
      IntStream.range(0, Mirror.SLOTS)
          .mapToObj(slot -> FieldName.lower(ListingAttributes.MIRROR + slot))
          .toList();

  private MirrorSettings() {}

  record Order(
      String id,
      MirrorTarget target,
      String targetId,
      List<MirrorRule> rules,
      Timestamp begun,
      Timestamp revised) {}

  /// The mirrors of a bucket, also the broken ones.
  ///
  /// @param settings gives a setting by its name in lower case
  /// @throws IllegalArgumentException if this release does not understand one
  public static List<Mirror> read(Function<String, @Nullable String> settings) {
    List<Mirror> mirrors = new ArrayList<>();
    for (String name : NAMES) {
      String packed = settings.apply(name);
      if (packed != null && !packed.isEmpty()) {
        Order order = unpack(packed);
        List<String> state =
            List.of(after(order.id, settings.apply(name + STATE)).orElse("0 open").split(" "));
        int round = Integer.parseInt(state.getFirst());
        Timestamp until =
            after(order.id + " " + round, settings.apply(name + COMPLETE))
                .map(Timestamp::parse)
                .orElse(Timestamp.ZERO);
        mirrors.add(
            new Mirror(
                order.id,
                NAMES.indexOf(name),
                order.target,
                order.targetId,
                order.rules,
                order.begun,
                order.revised,
                round,
                !state.getLast().equals("open"),
                until));
      }
    }
    return List.copyOf(mirrors);
  }

  /// A setting with another beginning is left over from an earlier mirror or round.
  private static Optional<String> after(String beginning, @Nullable String setting) {
    return Optional.ofNullable(setting)
        .filter(text -> text.startsWith(beginning + " "))
        .map(text -> text.substring(beginning.length() + 1));
  }

  /// The setting with its target and rules.
  ///
  /// @throws IllegalArgumentException if they are too long
  public static Headers order(Mirror mirror) {
    byte[] json =
        Json.bytes(
            new Order(
                mirror.id(),
                mirror.target(),
                mirror.targetId(),
                mirror.rules(),
                mirror.begun(),
                mirror.revised()));
    byte[] room = new byte[MAX_PACKED];
    try (Deflater deflater = new Deflater(Deflater.BEST_COMPRESSION)) {
      deflater.setInput(json);
      deflater.finish();
      int length = deflater.deflate(room);
      Preconditions.checkArgument(
          deflater.finished() && json.length <= MAX_JSON,
          "The rules for %s take too much space: use fewer or shorter ones.",
          mirror.target());
      return Headers.of(
          ListingAttributes.MIRROR + mirror.slot(),
          Base64.getEncoder().encodeToString(Arrays.copyOf(room, length)));
    }
  }

  private static Order unpack(String packed) {
    try (var json =
        new InflaterInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(packed)))) {
      return Json.read(json.readNBytes(MAX_JSON), Order.class);
    } catch (IOException | JacksonException e) {
      throw new IllegalArgumentException("not the setting of a mirror", e);
    }
  }

  /// The setting with its round, and whether it is broken.
  public static Headers state(Mirror mirror) {
    return Headers.of(
        ListingAttributes.MIRROR + mirror.slot() + STATE,
        mirror.id() + " " + mirror.round() + (mirror.broken() ? " broken" : " open"));
  }

  /// The setting with [Mirror#completeUntil].
  public static Headers progress(Mirror mirror) {
    return Headers.of(
        ListingAttributes.MIRROR + mirror.slot() + COMPLETE,
        mirror.id() + " " + mirror.round() + " " + mirror.completeUntil());
  }

  /// Clears all three.
  public static Headers removal(Mirror mirror) {
    String name = ListingAttributes.MIRROR + mirror.slot();
    return Headers.of(name, "").set(name + STATE, "").set(name + COMPLETE, "");
  }
}
