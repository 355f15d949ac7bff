package org.martlet.containerserver.server.peer;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Refused;
import org.martlet.common.work.AgedObjects;
import org.martlet.containerserver.listing.ListingFault;
import org.martlet.containerserver.listing.replica.AgedRows;
import org.martlet.containerserver.listing.replica.ListingWork;
import org.martlet.containerserver.listing.row.AgeEntry;
import org.martlet.containerserver.listing.row.AgeKind;
import org.martlet.containerserver.listing.row.VersionKey;

/// `/<device>/replication/aged`: rows of a container by age, for the service that removes due
/// objects.
///
/// - Source: `docs/internals/protocol/services.md`.
final class AgedAnswers {
  private static final long MAX_DAY = Integer.MAX_VALUE - 1;
  private static final long MAX_SIZE = 999_999_999_999_999_999L;
  private static final long MAX_NEWER = 1_000;
  private static final String NO_VERSION = "null";

  private AgedAnswers() {}

  /// Works on the index for at most a second.
  static CompletableFuture<Response> index(ListingWork work, ReplicationQuery query) {
    return work.indexAges(container(query), ReplicationHandler.SCAN)
        .thenApply(isWhole -> PeerAnswers.json(new AgedObjects.Index(isWhole)));
  }

  static Response page(ListingWork work, ReplicationQuery query) throws ListingFault {
    AgedRows.Wanted wanted =
        new AgedRows.Wanted(
            part(query),
            query.number("first", 0, MAX_DAY),
            query.number("last", MAX_DAY),
            query.rowName("prefix"),
            query.number("least", 0, MAX_SIZE),
            query.number("most", MAX_SIZE, MAX_SIZE),
            query.isTrue("known"),
            query.number("missed", 0, MAX_DAY));
    if (query.has("version")) {
      return one(work, query, wanted);
    }
    AgedRows.Position from =
        query.has("after")
            ? position(query.text("after"))
            : new AgedRows.Position(wanted.from(), "");
    AgedRows.Page page =
        work.agedRows(
                container(query), wanted, from, ServiceWork.limit(query), ReplicationHandler.SCAN)
            .orElseThrow(AgedAnswers::notWhole);
    List<AgedObjects.Aged> rows = new ArrayList<>();
    for (AgeEntry entry : page.entries()) {
      String version = wanted.part().kind() == AgeKind.CURRENT ? "" : version(entry.row());
      rows.add(
          new AgedObjects.Aged(VersionKey.name(entry.row()), version, entry.day(), entry.size()));
    }
    return PeerAnswers.json(
        new AgedObjects(rows, page.next().map(next -> next.day() + "/" + next.after())));
  }

  private static Refused notWhole() {
    return new Refused(409, "The index by age is not whole: POST makes it");
  }

  private static AgedRows.Part part(ReplicationQuery query) {
    AgeKind kind =
        switch (query.has("of") ? query.text("of") : "") {
          case "" -> AgeKind.CURRENT;
          case "older" -> AgeKind.OLDER;
          case "markers" -> AgeKind.MARKER;
          default -> throw new Refused(400, "The query's of must be older or markers");
        };
    return new AgedRows.Part(
        kind,
        (int) query.number("newer", 0, MAX_NEWER),
        query.has("warmer_than") ? Optional.of(query.text("warmer_than")) : Optional.empty());
  }

  /// Whether one version is among what is wanted.
  private static Response one(ListingWork work, ReplicationQuery query, AgedRows.Wanted wanted)
      throws ListingFault {
    if (wanted.part().kind() == AgeKind.CURRENT) {
      throw new Refused(400, "The query names a version, but not of what: older or markers");
    }
    boolean isNull = query.text("version").equals(NO_VERSION);
    Timestamp moment = isNull ? Timestamp.ZERO : query.timestamp("version");
    boolean isWanted =
        work.isAged(container(query), wanted, VersionKey.of(wanted.prefix(), moment))
            .orElseThrow(AgedAnswers::notWhole);
    return PeerAnswers.json(new AgedObjects.Due(isWanted));
  }

  private static String version(String row) {
    return VersionKey.isVersion(row) ? VersionKey.moment(row).internal() : NO_VERSION;
  }

  /// Reads the result of [#page]: the day, a slash, the row.
  private static AgedRows.Position position(String text) {
    int slash = text.indexOf('/');
    if (slash < 1 || !text.substring(0, slash).matches("[0-9]{1,9}")) {
      throw new Refused(400, "The query's after is not one that was given");
    }
    return new AgedRows.Position(
        Long.parseLong(text.substring(0, slash)), text.substring(slash + 1));
  }

  private static ObjectPath container(ReplicationQuery query) {
    try {
      return ObjectPath.container(query.text("account"), query.text("container"));
    } catch (IllegalArgumentException e) {
      throw new Refused(400, "The query names no container");
    }
  }
}
