package org.martlet.storageservice.rights;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.json.Json;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// Users who have rights to a whole account besides its owner.
///
/// - Shape: a JSON object with lists of groups under `admin`, `read-write` and `read-only`.
public final class AccountAcl {
  private static final String ADMIN = "admin";
  private static final String READ_WRITE = "read-write";
  private static final String READ_ONLY = "read-only";
  private static final Set<String> KEYS = Set.of(ADMIN, READ_WRITE, READ_ONLY);

  private final Map<String, List<String>> groups;

  private AccountAcl(Map<String, List<String>> groups) {
    this.groups = groups;
  }

  /// Parses a stored ACL. If it is null or malformed, it allows nobody.
  public static AccountAcl parse(@Nullable String stored) {
    try {
      return new AccountAcl(stored == null || stored.isEmpty() ? Map.of() : groups(stored));
    } catch (IllegalArgumentException e) {
      return new AccountAcl(Map.of());
    }
  }

  /// Converts an ACL to its stored form: ASCII without spaces, keys in order; empty if it allows
  /// nobody.
  ///
  /// @param header as a client sent it, with one char for each byte
  /// @throws IllegalArgumentException with a text for the client
  public static String clean(String header) {
    String utf8 = PercentCoding.utf8(header.getBytes(StandardCharsets.ISO_8859_1));
    String text = utf8 == null ? header : utf8;
    if (text.isBlank()) {
      return "";
    }
    try {
      SortedMap<String, List<String>> groups = groups(text);
      return groups.isEmpty() ? "" : write(groups);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "X-Account-Access-Control invalid: " + e.getMessage() + "\n\nInput: " + text + "\n", e);
    }
  }

  private static SortedMap<String, List<String>> groups(String text) {
    JsonNode json;
    try {
      json = Json.MAPPER.readTree(text);
    } catch (JacksonException e) {
      throw new IllegalArgumentException("Syntax error in input (" + quoted(text) + ")", e);
    }
    if (!json.isObject()) {
      throw new IllegalArgumentException("Syntax error in input (" + quoted(text) + ")");
    }
    SortedMap<String, List<String>> groups = new TreeMap<>();
    for (Map.Entry<String, JsonNode> entry : json.properties()) {
      groups.put(entry.getKey(), names(entry.getKey(), entry.getValue()));
    }
    return groups;
  }

  private static List<String> names(String key, JsonNode list) {
    if (!KEYS.contains(key)) {
      throw new IllegalArgumentException("Key " + json(key) + " not recognized");
    }
    if (!list.isArray()) {
      throw new IllegalArgumentException("Value for key " + json(key) + " must be a list");
    }
    List<String> names = new ArrayList<>();
    for (JsonNode name : list) {
      if (!name.isString()) {
        throw new IllegalArgumentException("Elements of " + json(key) + " list must be strings");
      }
      names.add(name.stringValue());
    }
    return names;
  }

  private static String write(SortedMap<String, List<String>> groups) {
    List<String> entries = new ArrayList<>();
    groups.forEach(
        (key, names) ->
            entries.add(
                json(key)
                    + ":["
                    + String.join(",", names.stream().map(AccountAcl::json).toList())
                    + "]"));
    return "{" + String.join(",", entries) + "}";
  }

  /// Encodes a text as a JSON string in ASCII.
  private static String json(String text) {
    StringBuilder json = new StringBuilder(text.length() + 2).append('"');
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '"' || c == '\\') {
        json.append('\\').append(c);
      } else if (c < ' ' || c > '~') {
        json.append(String.format(Locale.ROOT, "\\u%04x", (int) c));
      } else {
        json.append(c);
      }
    }
    return json.append('"').toString();
  }

  /// Quotes a text as Python does, since Swift's error messages show texts in that way.
  private static String quoted(String text) {
    char quote = text.indexOf('\'') >= 0 && text.indexOf('"') < 0 ? '"' : '\'';
    StringBuilder shown = new StringBuilder(text.length() + 2).append(quote);
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == quote || c == '\\') {
        shown.append('\\').append(c);
      } else if (c == '\t') {
        shown.append("\\t");
      } else if (Character.isISOControl(c)) {
        shown.append(String.format(Locale.ROOT, "\\x%02x", (int) c));
      } else {
        shown.append(c);
      }
    }
    return shown.append(quote).toString();
  }

  /// The groups that have any right.
  public List<String> names() {
    return groups.values().stream().flatMap(List::stream).toList();
  }

  /// Whether a member of one of these groups has the owner's rights.
  boolean isAdmin(Set<String> of) {
    return has(ADMIN, of);
  }

  /// Whether a member of one of these groups may read everything.
  boolean mayRead(Set<String> of) {
    return has(READ_ONLY, of) || mayWrite(of);
  }

  /// Whether a member of one of these groups may change containers and objects.
  boolean mayWrite(Set<String> of) {
    return has(READ_WRITE, of);
  }

  private boolean has(String key, Set<String> of) {
    return !Collections.disjoint(groups.getOrDefault(key, List.of()), of);
  }
}
