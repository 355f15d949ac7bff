package org.martlet.control.where;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.http.QueryString;
import org.martlet.common.json.Json;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.protocol.ObjectFacts;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.where.WhereReport.Copy;
import org.martlet.control.where.WhereReport.Place;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/// Reads the state of an object from devices, with every checksum verified, and finds the newest
/// one.
public final class ObjectSearch {
  private static final Logger LOG = LoggerFactory.getLogger(ObjectSearch.class);
  private static final int MAX_FAULT = 300;

  private ObjectSearch() {}

  static List<Copy> copies(Asking asking, List<Place> places, ObjectPath path, int policy) {
    QueryString query =
        QueryString.empty()
            .add("path", path.toString())
            .add("policy", Integer.toString(policy))
            .add("current", "true");
    Map<Place, NodeClient.Reply> replies =
        asking.ask(
            places,
            place ->
                new Asking.Question(
                    "GET", "/" + place.device() + "/inspection?" + query, new Headers()));
    List<Copy> copies = new ArrayList<>();
    replies.forEach((place, reply) -> copies.add(copy(place, reply)));
    return judged(copies);
  }

  static Copy copy(Place place, NodeClient.Reply reply) {
    if (reply.fault() != null) {
      return unknown(place, reply.fault());
    }
    try {
      return copy(place, Json.read(reply.body(), ObjectFacts.class));
    } catch (JacksonException | IllegalArgumentException e) {
      LOG.debug("{} answers something else", place.name(), e);
    }
    return unknown(place, "its answer could not be read; does it run another version?");
  }

  private static Copy unknown(Place place, String fault) {
    String told = fault.replaceAll("\\s+", " ");
    return new Copy(
        place,
        "unknown",
        told.length() > MAX_FAULT ? told.substring(0, MAX_FAULT) + "…" : told,
        null,
        false,
        null,
        List.of(),
        null,
        null,
        null,
        null,
        false,
        List.of(),
        null);
  }

  private static Copy copy(Place place, ObjectFacts facts) {
    ObjectFacts.Clocks clocks = facts.clocks();
    ObjectFacts.Content content = facts.content();
    ObjectFacts.LogRecord record = facts.record();
    List<String> damage =
        facts.checks().stream()
            .filter(check -> !check.good())
            .map(check -> check.what() + ": " + check.detail())
            .toList();
    return new Copy(
        place,
        facts.state().name().toLowerCase(Locale.ROOT),
        null,
        clocks == null ? null : parsed(clocks),
        false,
        facts.checks().isEmpty() ? null : (Boolean) damage.isEmpty(),
        damage,
        content == null ? null : (Long) content.length(),
        content == null
            ? null
            : content.dataHeaders().getOrDefault(Attributes.CONTENT_ETAG, content.etag()),
        content == null ? null : content.contentType(),
        facts.body() == null && content != null ? "in fragments" : kept(facts.body(), record),
        content != null && isListedOtherwise(content),
        record == null ? List.of() : record.due(),
        content == null ? null : form(content));
  }

  /// @throws IllegalArgumentException if it names a body in an unknown way
  private static WhereReport.Form form(ObjectFacts.Content content) {
    @Nullable String coded = content.dataHeaders().get(Attributes.CODED);
    return new WhereReport.Form(
        content.etag(),
        content.dataHeaders().get(Attributes.STORAGE_CLASS),
        coded == null ? null : CodedBody.parse(coded).text(),
        content.dataHeaders().containsKey(Attributes.SLO_FLAG)
            || content.metadata().containsKey(Attributes.DLO_MANIFEST));
  }

  private static boolean isListedOtherwise(ObjectFacts.Content content) {
    return content.dataHeaders().keySet().stream()
        .anyMatch(
            name ->
                FieldName.same(name, Attributes.SLO_FLAG)
                    || FieldName.startsWith(name, Attributes.LISTED));
  }

  /// @throws IllegalArgumentException if one is not a valid timestamp
  private static WhereReport.Clocks parsed(ObjectFacts.Clocks clocks) {
    return new WhereReport.Clocks(
        Timestamp.parse(clocks.data()).internal(),
        Timestamp.parse(clocks.contentType()).internal(),
        Timestamp.parse(clocks.metadata()).internal());
  }

  private static @Nullable String kept(
      ObjectFacts.@Nullable Body body, ObjectFacts.@Nullable LogRecord record) {
    if (body == null) {
      return record == null ? null : record.kind() + " in " + record.file();
    }
    return switch (body.kind()) {
      case "inline" -> "inline in " + body.file();
      case "record" -> "inline in " + body.file() + ", metadata later";
      default -> "blob " + body.file();
    };
  }

  /// Marks the copies with the newest of all clocks.
  static List<Copy> judged(List<Copy> copies) {
    @Nullable Copy winner = winner(copies);
    if (winner == null) {
      return copies;
    }
    String contentType = latest(copies, WhereReport.Clocks::contentType);
    String metadata = latest(copies, WhereReport.Clocks::metadata);
    WhereReport.Clocks won = Objects.requireNonNull(winner.clocks(), "a winner has clocks");
    return copies.stream()
        .map(
            copy -> {
              WhereReport.Clocks clocks = copy.clocks();
              boolean newest =
                  clocks != null
                      && copy.state().equals(winner.state())
                      && clocks.data().equals(won.data())
                      && Objects.equals(copy.form(), winner.form())
                      && Objects.equals(copy.size(), winner.size())
                      && clocks.contentType().equals(contentType)
                      && clocks.metadata().equals(metadata);
              return withNewest(copy, newest);
            })
        .toList();
  }

  /// The copy whose data wins when stores merge them: the later one; a tombstone over data; the
  /// larger ETag; the larger size.
  public static @Nullable Copy winner(List<Copy> copies) {
    return copies.stream()
        .filter(copy -> copy.clocks() != null)
        .max(
            Comparator.comparing(ObjectSearch::data)
                .thenComparing(copy -> copy.state().equals("deleted"))
                .thenComparing(copy -> copy.form() == null ? "" : copy.form().etag())
                .thenComparing(copy -> Objects.requireNonNullElse(copy.size(), 0L)))
        .orElse(null);
  }

  private static Timestamp data(Copy copy) {
    return Timestamp.parse(Objects.requireNonNull(copy.clocks(), "filtered").data());
  }

  private static String latest(List<Copy> copies, Function<WhereReport.Clocks, String> clock) {
    return copies.stream()
        .map(Copy::clocks)
        .filter(Objects::nonNull)
        .map(clock)
        .map(Timestamp::parse)
        .max(Comparator.naturalOrder())
        .map(Timestamp::internal)
        .orElse("");
  }

  private static Copy withNewest(Copy copy, boolean newest) {
    return new Copy(
        copy.place(),
        copy.state(),
        copy.fault(),
        copy.clocks(),
        newest,
        copy.sound(),
        copy.damage(),
        copy.size(),
        copy.etag(),
        copy.contentType(),
        copy.kept(),
        copy.listedOtherwise(),
        copy.dueListings(),
        copy.form());
  }
}
