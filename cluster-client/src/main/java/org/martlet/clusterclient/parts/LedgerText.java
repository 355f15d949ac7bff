package org.martlet.clusterclient.parts;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.StringJoiner;
import org.martlet.clusterclient.parts.Ledger.Holder;
import org.martlet.clusterclient.parts.Ledger.Name;
import org.martlet.clusterclient.parts.Ledger.Open;
import org.martlet.clusterclient.parts.Ledger.Written;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;

/// A ledger as the value of an attribute.
///
/// - Shape: `docs/internals/part-removal.md`.
final class LedgerText {
  /// A ledger with a longer text is abandoned. Three of the longest names fit.
  static final int MAX_LENGTH = 7_000;

  private static final String VERSION = "1";
  private static final String ABANDONED = "abandoned";
  private static final String ABSENT = "-";
  private static final int HEAD = 3;

  private LedgerText() {}

  /// The text of an open ledger; of any other, that of an abandoned one.
  static String write(Ledger ledger) {
    if (!(ledger instanceof Open open)) {
      return ABANDONED;
    }
    StringJoiner text = new StringJoiner(" ").add(VERSION);
    text.add(open.upload().map(LedgerText::write).orElse(ABSENT)).add(open.list().text());
    for (Holder holder : open.holders()) {
      String written =
          (holder.written().isVersion() ? "v" : "n") + holder.written().at().internal();
      text.add(holder.entered().internal() + "," + write(holder.name()) + "," + written);
    }
    return text.toString();
  }

  private static String write(Name name) {
    byte[] path = name.path().toString().getBytes(StandardCharsets.UTF_8);
    return name.policy() + ":" + Base64.getUrlEncoder().withoutPadding().encodeToString(path);
  }

  /// A text that this release does not understand is that of an abandoned ledger.
  static Ledger read(String text) {
    String[] words = text.split(" ", -1);
    if (text.length() > MAX_LENGTH || words.length < HEAD || !words[0].equals(VERSION)) {
      return Ledger.Final.ABANDONED;
    }
    try {
      return new Open(
          words[1].equals(ABSENT) ? Optional.empty() : Optional.of(name(words[1])),
          new PartList(words[2]),
          Arrays.stream(words).skip(HEAD).map(LedgerText::holder).toList());
    } catch (IllegalArgumentException malformed) {
      return Ledger.Final.ABANDONED;
    }
  }

  private static Holder holder(String text) {
    String[] fields = split(text, ",", 3);
    return new Holder(Timestamp.parse(fields[0]), name(fields[1]), written(fields[2]));
  }

  private static Written written(String text) {
    if (!text.startsWith("v") && !text.startsWith("n")) {
      throw new IllegalArgumentException("not the clock of a manifest");
    }
    return new Written(Timestamp.parse(text.substring(1)), text.startsWith("v"));
  }

  private static Name name(String text) {
    String[] fields = split(text, ":", 2);
    String path = new String(Base64.getUrlDecoder().decode(fields[1]), StandardCharsets.UTF_8);
    String[] names = split(path, "/", 4);
    return new Name(ObjectPath.object(names[1], names[2], names[3]), Integer.parseInt(fields[0]));
  }

  private static String[] split(String text, String separator, int count) {
    String[] fields = text.split(separator, count);
    if (fields.length < count) {
      throw new IllegalArgumentException("too few fields");
    }
    return fields;
  }
}
