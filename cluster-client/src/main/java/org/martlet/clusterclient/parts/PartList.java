package org.martlet.clusterclient.parts;

import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.martlet.common.http.Headers;
import org.martlet.common.protocol.Attributes;

/// The fingerprint of the parts that manifests name: their number, and a digest of their names.
///
/// @param text `<number>-<SHA-256>`, or that of [#NONE] or [#MIXED]
public record PartList(String text) {
  private static final Pattern FORM = Pattern.compile("none|mixed|[0-9]{1,9}-[0-9a-f]{64}");

  /// There was no manifest yet.
  public static final PartList NONE = new PartList("none");

  /// Manifests differ, or it is unknown what one names. Each attempt at a part may be needed.
  public static final PartList MIXED = new PartList("mixed");

  /// @throws IllegalArgumentException if the text has another form
  public PartList {
    if (!FORM.matcher(text).matches()) {
      throw new IllegalArgumentException("not a list of parts");
    }
  }

  /// @param names within the container of parts, in any order
  public static PartList of(Collection<String> names) {
    SortedSet<String> sorted = new TreeSet<>(names);
    return new PartList(
        sorted.size()
            + "-"
            + Hashing.sha256().hashString(String.join("\n", sorted), StandardCharsets.UTF_8));
  }

  /// That of a manifest with these attributes.
  public static PartList in(Headers attributes) {
    String text = attributes.getOr(Attributes.UPLOAD_PARTS, "");
    return FORM.matcher(text).matches() && !text.equals(NONE.text) ? new PartList(text) : MIXED;
  }

  /// How many parts there are; empty for [#NONE] and [#MIXED].
  public OptionalInt count() {
    int dash = text.indexOf('-');
    return dash < 0 ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(text, 0, dash, 10));
  }

  PartList and(PartList other) {
    return equals(NONE) || equals(other) ? other : MIXED;
  }
}
