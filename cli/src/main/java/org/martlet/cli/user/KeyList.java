package org.martlet.cli.user;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.martlet.common.json.Json;
import org.martlet.control.operator.UserMistake;
import org.martlet.proxyserver.auth.keys.KeyPair;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.node.ObjectNode;

/// A file of access keys: lines of `[ACCOUNT:USER] ID SECRET`, CSV with a heading, or the JSON in
/// which the tools of this and other servers print keys.
///
/// - Errors: a [UserMistake] that names the place, and quotes no secret.
final class KeyList {
  private static final ObjectReader JSON =
      Json.MAPPER.reader().with(StreamReadFeature.STRICT_DUPLICATE_DETECTION);

  private final String source;
  private final Optional<String> user;
  private final Instant now;
  private final List<Entry> entries = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private final Map<String, String> places = new HashMap<>();

  /// @param place where the file has it
  record Entry(String place, String user, KeyPair pair, KeyLimits limits) {
    /// False if it does not work at the other server.
    boolean isActive() {
      return limits.end().isEmpty();
    }
  }

  /// An object of JSON around a key, and the names of those of its fields that say something.
  private record Holder(JsonNode node, List<String> names) {}

  private KeyList(String source, Optional<String> user, Instant now) {
    this.source = source;
    this.user = user;
    this.now = now;
  }

  /// @param source the file in messages
  /// @param user of the keys for which the file names none
  static KeyList parse(String text, String source, Optional<String> user, Instant now) {
    KeyList list = new KeyList(source, user, now);
    if (text.stripLeading().startsWith("{") || text.stripLeading().startsWith("[")) {
      list.json(text);
    } else {
      List<String> lines = text.lines().toList();
      KeyTable.in(lines).ifPresentOrElse(table -> list.rows(table, lines), () -> list.lines(lines));
    }
    if (list.entries.isEmpty()) {
      throw new UserMistake(source + " has no access key with its secret");
    }
    return list;
  }

  List<Entry> entries() {
    return List.copyOf(entries);
  }

  /// What was passed over.
  List<String> warnings() {
    return List.copyOf(warnings);
  }

  private String line(int number) {
    return source + ", line " + number;
  }

  private void lines(List<String> lines) {
    for (int i = 0; i < lines.size(); i++) {
      String text = lines.get(i);
      String place = line(i + 1);
      checked(place, () -> KeyLines.read(text)).ifPresent(fields -> row(place, fields));
    }
  }

  private void rows(KeyTable table, List<String> lines) {
    for (int i = 0; i < table.start(); i++) {
      if (!lines.get(i).matches("\\s*#.*|[\\s,;]*|sep=.")) {
        warnings.add("line " + (i + 1) + " stands above the heading, and is taken for a title");
      }
    }
    table.columns().stream()
        .filter(name -> !name.isEmpty() && KeyField.of(name) == KeyField.UNKNOWN)
        .forEach(name -> warnings.add("the column \"" + name + "\" has no effect"));
    try {
      for (KeyTable.Row row : table.rows(lines)) {
        ObjectNode fields = table.fields(row);
        if (field(fields, KeyField.ID).filter(id -> !id.equals("N/A")).isEmpty()) {
          warnings.add("line " + row.line() + " has no access key");
        } else {
          row(line(row.line()), fields);
        }
      }
    } catch (KeyTable.Broken e) {
      throw new UserMistake(line(e.line) + ": " + e.getMessage(), e);
    }
  }

  /// Amazon's names of users have no colon, and mean nobody here.
  private void row(String place, JsonNode fields) {
    Optional<String> named =
        checked(place, () -> field(fields, KeyField.USER)).filter(name -> name.contains(":"));
    KeyLimits limits = limits(place, List.of(holder(fields)));
    add(place, named.or(() -> user), Optional.empty(), fields, limits);
  }

  /// Some tools print one JSON object for each key.
  private void json(String text) {
    try {
      JSON.forType(JsonNode.class)
          .<JsonNode>readValues(text)
          .readAll()
          .forEach(node -> find(node, Optional.empty(), new ArrayList<>()));
    } catch (JacksonException e) {
      // Jackson's message would quote the text.
      int number = e.getLocation() == null ? 1 : e.getLocation().getLineNr();
      throw new UserMistake(line(number) + ": this is not valid JSON, or a name appears twice");
    }
  }

  /// @param named the name under which the node stands: MinIO's users have no other id
  /// @param around from the outside in
  private void find(JsonNode node, Optional<String> named, List<Holder> around) {
    if (!node.isObject()) {
      node.forEach(inner -> find(inner, Optional.empty(), around));
      return;
    }
    around.add(holder(node));
    if (has(node, KeyField.ID) || (named.isPresent() && has(node, KeyField.SECRET))) {
      key(node, named, around);
    } else {
      node.forEachEntry((name, inner) -> find(inner, Optional.of(name), around));
    }
    around.removeLast();
  }

  private void key(JsonNode node, Optional<String> named, List<Holder> around) {
    String place = source + ", key " + (entries.size() + 1);
    KeyLimits limits = limits(place, around);
    if (!has(node, KeyField.ID)) {
      limits = limits.losing("the groups and the policies that this user has at MinIO");
    }
    // Only Martlet's output has read_only. Ceph's subusers have a colon in their names, too.
    Optional<String> own =
        node.has("read_only") ? node.path("user").stringValueOpt() : Optional.empty();
    if (own.isPresent() && user.isPresent() && !own.equals(user)) {
      limits = limits.losing("the rights of its user " + own.get());
    }
    add(place, user.or(() -> own), named, node, limits);
  }

  /// A field that holds a key has the name of a user, whatever that looks like.
  private static Holder holder(JsonNode node) {
    return new Holder(
        node,
        node.propertyNames().stream()
            .filter(name -> !has(node.path(name), KeyField.SECRET))
            .filter(name -> KeyField.of(name) != KeyField.UNKNOWN)
            .toList());
  }

  private KeyLimits limits(String place, List<Holder> around) {
    return checked(
        place,
        () -> {
          KeyLimits limits = KeyLimits.NONE;
          for (Holder holder : around) {
            for (String name : holder.names) {
              limits = limits.with(name, holder.node, around.getLast().node);
            }
          }
          return limits.at(now);
        });
  }

  private static List<String> texts(JsonNode node, KeyField wanted) {
    return node.propertyStream()
        .filter(field -> field.getValue().isString() && KeyField.of(field.getKey()) == wanted)
        .map(field -> field.getValue().stringValue())
        .distinct()
        .toList();
  }

  private static boolean has(JsonNode node, KeyField wanted) {
    return !texts(node, wanted).isEmpty();
  }

  private static Optional<String> field(JsonNode node, KeyField wanted) {
    return texts(node, wanted).stream().findFirst();
  }

  private static KeyPair pair(JsonNode fields, Optional<String> named) {
    if (texts(fields, KeyField.ID).size() > 1 || texts(fields, KeyField.SECRET).size() > 1) {
      throw new IllegalArgumentException("it has two access keys or two secret keys");
    }
    return new KeyPair(
        field(fields, KeyField.ID).or(() -> named).orElse(""),
        field(fields, KeyField.SECRET)
            .orElseThrow(() -> new IllegalArgumentException("the secret key is missing")));
  }

  private static <T> T checked(String place, Supplier<T> reader) {
    try {
      return reader.get();
    } catch (IllegalArgumentException e) {
      throw new UserMistake(place + ": " + e.getMessage(), e);
    }
  }

  private void add(
      String place,
      Optional<String> whose,
      Optional<String> named,
      JsonNode fields,
      KeyLimits limits) {
    if (whose.isEmpty()) {
      throw new UserMistake(place + ": whose key is this? Name the user: keys import ACCOUNT:USER");
    }
    KeyPair pair = checked(place, () -> pair(fields, named));
    String first = places.putIfAbsent(pair.id(), place);
    if (first != null) {
      throw new UserMistake(place + ": this access key is also in " + first);
    }
    entries.add(new Entry(place, whose.get(), pair, limits));
  }
}
