package org.martlet.storageservice.policy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// A text with wildcards: `*` stands for any number of characters, and `?` for one.
///
/// - Bounds: matching never goes back in the text. In a long text, it takes one step for each
///   character of the pattern and each 64 characters of the text, at most.
public final class Glob {
  private static final int STAR = -2;

  /// What stands before, between and after the stars.
  private final List<int[]> pieces = new ArrayList<>();

  public Glob(String pattern) {
    this(wild(pattern));
  }

  /// @param all characters, which stand for themselves, and the results of [#wild]
  Glob(int[] all) {

    int from = 0;
    for (int i = 0; i <= all.length; i++) {
      if (i == all.length || all[i] == STAR) {
        pieces.add(Arrays.copyOfRange(all, from, i));
        from = i + 1;
      }
    }
  }

  /// The symbols of a text in which `*` and `?` are wildcards.
  static int[] wild(String pattern) {
    return pattern
        .chars()
        .map(
            letter ->
                switch (letter) {
                  case '*' -> STAR;
                  case '?' -> IndexedText.ANY;
                  default -> letter;
                })
        .toArray();
  }

  /// Whether one of the patterns matches the text.
  static boolean anyMatches(List<Glob> patterns, String text) {
    IndexedText indexed = new IndexedText(text);
    for (Glob pattern : patterns) {
      if (pattern.matches(indexed)) {
        return true;
      }
    }
    return false;
  }

  public boolean matches(String text) {
    return matches(new IndexedText(text));
  }

  private boolean matches(IndexedText text) {
    int[] head = pieces.getFirst();
    if (pieces.size() == 1) {
      return text.length() == head.length && text.hasAt(head, 0);
    }
    int end = text.length() - pieces.getLast().length;
    if (end < head.length || !text.hasAt(head, 0) || !text.hasAt(pieces.getLast(), end)) {
      return false;
    }
    // The first place of each piece between two stars leaves the most room for those after it.
    int from = head.length;
    for (int[] piece : pieces.subList(1, pieces.size() - 1)) {
      int found = text.find(piece, from, end);
      if (found < 0) {
        return false;
      }
      from = found + piece.length;
    }
    return true;
  }

  /// Whether it matches every text with this beginning.
  boolean matchesAllFrom(String prefix) {
    return pieces.size() > 1 && pieces.getLast().length == 0 && matches(prefix);
  }

  /// Whether it matches any text with this beginning.
  boolean matchesSomeFrom(String prefix) {
    int[] head = pieces.getFirst();
    return (pieces.size() > 1 || head.length >= prefix.length())
        && new IndexedText(prefix)
            .hasAt(Arrays.copyOf(head, Math.min(head.length, prefix.length())), 0);
  }

  /// What stands before its first wildcard.
  String head() {
    StringBuilder head = new StringBuilder();
    Arrays.stream(pieces.getFirst())
        .takeWhile(symbol -> symbol != IndexedText.ANY)
        .forEach(symbol -> head.append((char) symbol));
    return head.toString();
  }

  /// Whether it can match more than one text.
  boolean isWild() {
    return pieces.size() > 1
        || Arrays.stream(pieces.getFirst()).anyMatch(symbol -> symbol == IndexedText.ANY);
  }
}
