package org.martlet.common.mirror;

import com.google.common.base.Preconditions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListingAttributes;

/// A mirror as its destination knows it. A bucket takes copies only with this setting, so one that
/// is deleted and made again takes none.
///
/// @param bucketId of the source. A bucket that is made again gets another one
/// @param mirror its [Mirror#id]
/// @param begun its [Mirror#begun]
public record Inflow(String bucketId, String mirror, Timestamp begun) {
  private static final Pattern ID = Pattern.compile("[0-9a-f]{16}");

  public Inflow {
    Preconditions.checkArgument(isId(bucketId) && isId(mirror), "an id has 16 hexadecimal digits");
  }

  /// Whether a bucket or a mirror can have this id.
  public static boolean isId(String text) {
    return ID.matcher(text).matches();
  }

  /// Those among the settings of a bucket.
  public static List<Inflow> in(Headers settings) {
    List<Inflow> found = new ArrayList<>();
    settings.forEach(
        (name, value) -> {
          if (FieldName.startsWith(name, ListingAttributes.INFLOW) && !value.isEmpty()) {
            String[] words = value.split(" ");
            Preconditions.checkArgument(words.length >= 3, "not the setting of an inflow");
            found.add(new Inflow(words[0], words[1], Timestamp.parse(words[2])));
          }
        });
    return List.copyOf(found);
  }

  /// The name of its setting. A further mirror of the same source takes its place.
  public String name() {
    return ListingAttributes.INFLOW + bucketId;
  }

  /// The value of its setting.
  public String text() {
    return bucketId + " " + mirror + " " + begun;
  }

  /// The name of the setting with [#completeUntil].
  public String progressName() {
    return ListingAttributes.RECEIVED + bucketId;
  }

  /// The source has sent all that it had with earlier clocks; zero before its first walk.
  public Timestamp completeUntil(Function<String, @Nullable String> settings) {
    return Optional.ofNullable(settings.apply(progressName()))
        .map(Timestamp::parse)
        .orElse(Timestamp.ZERO);
  }

  /// The name of the setting with how far the source's own sources are.
  public String upstreamName() {
    return progressName() + "-Upstream";
  }

  /// The source, and in a chain those before it.
  public Stream<Upstream> upstream(Function<String, @Nullable String> settings) {
    return Stream.concat(
        Stream.of(new Upstream(completeUntil(settings), List.of(bucketId))),
        Stream.ofNullable(settings.apply(upstreamName())).map(Upstream::parse));
  }
}
