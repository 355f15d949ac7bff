package org.martlet.e2e.fuzz;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Makes the widest and the deepest inputs of a given size from a valid example. Texts hold one
/// byte a char.
final class ExtremeInputs {
  /// In an example, this stands for a number that differs in each repetition.
  static final String COUNTER = "#";

  private static final Pattern START_TAG = Pattern.compile("<([\\w-]+)>");
  private static final Pattern XML_TEXT = Pattern.compile("(?<=>)[^<>]+(?=</)");
  private static final Pattern JSON_TOKEN = Pattern.compile("\"[^\"]*+\":?|(?<=:)(\\d+|true)");

  /// What parsers of texts search for, or split at.
  private static final List<String> UNITS = List.of("a", "9", "0-1,", "${", "{", "*a", "/");

  private ExtremeInputs() {}

  /// An input that is made only when it is sent.
  record Input(String name, Supplier<String> text) {
    Input map(UnaryOperator<String> change) {
      return new Input(name, () -> change.apply(text.get()));
    }
  }

  /// As many pieces as fit into `size` characters.
  static String fill(int size, IntFunction<String> piece) {
    StringBuilder text = new StringBuilder(size);
    for (int i = 0; ; i++) {
      String next = piece.apply(i);
      if (text.length() + next.length() > size) {
        return text.toString();
      }
      text.append(next);
    }
  }

  /// A piece between two texts, repeated up to `size` characters in all.
  static Input repeated(int size, String before, String piece, String after) {
    int room = size - before.length() - after.length();
    return new Input(
        shortened(before) + " + many " + shortened(piece),
        () ->
            numbered(before, 0)
                + (piece.contains(COUNTER)
                    ? fill(room, i -> numbered(piece, i))
                    : piece.repeat(room / piece.length()))
                + numbered(after, 0));
  }

  static String numbered(String text, int number) {
    return text.replace(COUNTER, Integer.toString(number + 1));
  }

  private static String shortened(String text) {
    return text.substring(Math.max(0, text.length() - 40)).replaceAll("[^ -~]", "?");
  }

  /// Each text of the example as long as possible, and each element with a [#COUNTER] as often as
  /// the limits of entries and of bytes allow.
  static List<Input> ofXmlContent(String example, int size, Dice dice) {
    List<Input> inputs = new ArrayList<>();
    for (MatchResult text : XML_TEXT.matcher(example).results().toList()) {
      String before = example.substring(0, text.start());
      inputs.add(repeated(size, before, dice.of(UNITS), example.substring(text.end())));
    }
    for (MatchResult tag : START_TAG.matcher(example).results().skip(1).toList()) {
      int end = example.indexOf("</" + tag.group(1) + ">", tag.start()) + tag.group().length() + 1;
      String element = example.substring(tag.start(), end);
      if (element.contains(COUNTER)) {
        for (int limit : List.of(100 * element.length(), 1000 * element.length(), size)) {
          String before = example.substring(0, tag.start());
          inputs.add(repeated(Math.min(size, limit), before, element, example.substring(end)));
        }
      }
    }
    return inputs;
  }

  /// What XML allows in any document, as often or as long as possible.
  static List<Input> ofXmlSyntax(String example, int size) {
    int open = example.indexOf('>');
    String start = example.substring(0, open);
    String content = example.substring(open + 1);
    String attributes = fill(1500, i -> " a" + i + "_#=''");
    return List.of(
        repeated(size, start, " xmlns:a#='u'", ">" + content),
        repeated(size, start, " a#=''", ">" + content),
        repeated(size, start + " a='", "a", "'>" + content),
        repeated(size, start + " xmlns='", "a", "'>" + content),
        repeated(size, start, "a", ">" + content),
        repeated(size, start + ">", "<Object" + attributes + "/>", content),
        repeated(
            size, start + ">", "<Object" + attributes.replace(" a", " xmlns:a") + "/>", content),
        repeated(size, start + ">", "<Object/>", content),
        repeated(size, start + ">", "<Object>", content),
        repeated(size, start + ">", "<?a#?>", content),
        repeated(size, "", "<?a#?>", example),
        repeated(size, example, "<?a#?>", ""),
        repeated(size, start + "><?a ", "a", "?>" + content),
        repeated(size, start + ">", "<!---->", content),
        repeated(size, start + "><!--", "a", "-->" + content),
        repeated(size, start + ">", "<![CDATA[ ]]>", content),
        repeated(size, start + ">", "&amp;", content),
        repeated(size, start + ">", "&a#;", content),
        repeated(size, "<?xml version='", "1", "'?>" + example),
        repeated(size, "<!DOCTYPE a [", "<!ENTITY a# '&a1;&a1;'>", "]>" + example),
        repeated(size, "<!DOCTYPE a [<!ELEMENT a ", "(", "b>]>" + example));
  }

  /// Each value of the example replaced by the widest and deepest structures and by long texts.
  static List<Input> ofJsonContent(String example, int size) {
    List<Input> inputs = new ArrayList<>(ofJsonStructure("", "", size));
    for (MatchResult value :
        JSON_TOKEN
            .matcher(example)
            .results()
            .filter(token -> !token.group().endsWith(":"))
            .toList()) {
      String before = example.substring(0, value.start());
      String after = example.substring(value.end());
      inputs.addAll(ofJsonStructure(before, after, size));
      String start = value.group().replaceFirst("\"$", "").replaceFirst("^(?!\")", "\"");
      inputs.add(repeated(size, before + "[", start + "#\",", "\"\"]" + after));
      UNITS.forEach(unit -> inputs.add(repeated(size, before + start, unit, "\"" + after)));
    }
    return inputs;
  }

  /// Values without any text that could mean something, between two parts of a document.
  static List<Input> ofJsonStructure(String before, String after, int size) {
    // Parsers refuse deeper and longer ones at once.
    String deep = "[".repeat(495) + "]".repeat(495);
    String number = "9".repeat(980) + "e999999999";
    return List.of(
        repeated(size, before + "[", "{},", "{}]" + after),
        repeated(size, before + "[", deep + ",", "0]" + after),
        repeated(size, before + "{", "\"#\":0,", "\"\":0}" + after),
        repeated(size, before, "{\"a\":", after),
        repeated(size, before, "9", after),
        new Input(
            shortened(before) + " + a huge number", () -> numbered(before + number + after, 0)));
  }
}
