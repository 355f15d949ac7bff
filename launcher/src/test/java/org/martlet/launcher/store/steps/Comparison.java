package org.martlet.launcher.store.steps;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.martlet.launcher.store.model.Bucket;
import org.martlet.launcher.store.model.Content;
import org.martlet.launcher.store.model.Name;
import org.martlet.launcher.store.model.Reads;
import org.martlet.launcher.store.model.Version;
import org.martlet.launcher.store.model.Violation;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Machine;
import org.martlet.launcher.store.world.Site;

/// Reads what the store shows, through all proxies in turn, and gives it to the model.
final class Comparison {
  enum Rigour {
    /// Only some names are read, and few of their versions.
    GLANCE,
    /// A server error tells nothing.
    LENIENT,
    /// The cluster says that it is healthy, so every read succeeds.
    READABLE,
    /// It has also had quiet weeks: listings and reads agree, and nothing is overdue.
    SETTLED
  }

  /// What a client remembers for `If-Match`.
  record Seen(int size, String etag) {}

  /// How many of a name's versions are read after an ordinary step. All are listed.
  private static final int READ_VERSIONS = 2;

  private static final String AGREEMENT = "at rest, listings and reads agree";

  private final Stage stage;

  /// Reads repair, and so hide some faults. Such a run reads only where a step says so.
  private final boolean readsRarely;

  private final Set<Name> touched = new HashSet<>();
  private final Map<Name, Seen> seen = new HashMap<>();
  private final Set<String> archived = new TreeSet<>();
  private Rigour rigour = Rigour.LENIENT;
  private int turn;
  private long writes;

  Comparison(Stage stage, boolean readsRarely) {
    this.stage = stage;
    this.readsRarely = readsRarely;
  }

  Optional<Seen> lastSeen(Name name) {
    return Optional.ofNullable(seen.get(name));
  }

  void touch(Collection<Name> names) {
    touched.addAll(names);
  }

  void touchRecent() {
    touch(stage.names.recent());
    touched.add(stage.names.focus());
  }

  /// Leaves what this step has changed unread, and so unrepaired.
  void lookAway() {
    touched.clear();
  }

  /// Compares the names that the step may have changed, if anything was written.
  void afterStep() {
    if ((!readsRarely || stage.services.isAgeing())
        && writes != stage.world.network.writes()
        && !touched.isEmpty()) {
      glance();
    }
    touched.clear();
  }

  void glance() {
    rigour = Rigour.GLANCE;
    stage.buckets.existing().stream()
        .filter(bucket -> !Collections.disjoint(touched, bucket.names()))
        .forEach(this::compare);
    writes = stage.world.network.writes();
  }

  void read(Step step) {
    all(Rigour.LENIENT);
  }

  /// A GET that a trap may hold, with its repairs, while other steps change the name.
  void download(Step step) {
    Name name = stage.names.object(step, "name");
    Requests.Change request = stage.requests.of(step, name).leftOpenBy(404);
    Consumer<byte[]> check = new Reads(name).begin();
    request
        .then(
            answer -> {
              if (answer.isSuccess()) {
                check.accept(answer.body());
              }
            })
        .send(Call.s3("GET", name.path()));
  }

  void all(Rigour wanted) {
    rigour = wanted;
    stage.buckets.existing().forEach(this::compare);
    touched.clear();
  }

  private void compare(Bucket bucket) {
    Site site = stage.buckets.site(bucket);
    boolean isGlance = rigour == Rigour.GLANCE;
    turn++;
    var versions = list(site, bucket.name, "?versions").map(Comparison::rows);
    Optional<ListMultimap<String, Reads.Row>> objects =
        isGlance ? Optional.empty() : list(site, bucket.name, "?list-type=2").map(Comparison::rows);
    versions.ifPresent(all -> all.keySet().forEach(bucket::name));
    for (Name name : bucket.names()) {
      Reads reads = new Reads(name);
      versions.ifPresent(all -> reads.listed(all.get(name.key)));
      objects.ifPresent(
          all -> reads.listed(all.get(name.key).stream().mapToInt(Reads.Row::size).findFirst()));
      if (!isGlance || touched.contains(name)) {
        Optional<String> current = current(site, name, reads);
        versions(
            site,
            name,
            current,
            versions.stream()
                .flatMap(all -> all.get(name.key).stream())
                .filter(row -> row.size() >= 0)
                .map(Reads.Row::id)
                .toList());
        Violation.unless(
            rigour != Rigour.SETTLED
                || objects.orElseThrow().containsKey(name.key) == current.isPresent(),
            AGREEMENT,
            current,
            name);
      }
    }
    if (bucket.name.equals(Buckets.ARCHIVED) && !isGlance) {
      archive(site);
    }
  }

  /// Reads the versions that are listed, and those that there once were.
  private void versions(Site site, Name name, Optional<String> current, List<String> listed) {
    Stream<String> ids =
        rigour == Rigour.GLANCE
            ? listed.stream().limit(READ_VERSIONS)
            : Stream.concat(listed.stream(), name.formerIds().stream()).distinct();
    for (String id : ids.toList()) {
      boolean isCurrent = current.equals(Optional.of(id));
      boolean isThere =
          (isCurrent && rigour == Rigour.GLANCE) || version(site, name, new Reads(name), id);
      if (rigour == Rigour.SETTLED) {
        Violation.unless(isThere == listed.contains(id), AGREEMENT, id, isThere, name);
        if (isThere) {
          name.bucket.checkNotOverdue(name, id, isCurrent);
        }
      }
    }
  }

  private Optional<Answer> list(Site site, String bucket, String query) {
    Optional<Answer> answer = get(site, Call.s3("GET", "/" + bucket + query));
    Violation.unless(
        answer.map(Answer::isSuccess).orElse(true),
        "a bucket stays until it is deleted",
        bucket,
        answer);
    return answer;
  }

  /// The rows of an S3 listing, by their names.
  static ListMultimap<String, Reads.Row> rows(Answer listing) {
    ListMultimap<String, Reads.Row> rows = LinkedListMultimap.create();
    for (String row : Answer.elements(listing.text(), "Version|DeleteMarker|Contents")) {
      String size = Answer.element(row, "Size");
      rows.put(
          Answer.element(row, "Key"),
          new Reads.Row(
              Answer.element(row, "VersionId"), size.isEmpty() ? -1 : Integer.parseInt(size)));
    }
    return rows;
  }

  /// @return the id of the body that it shows
  private Optional<String> current(Site site, Name name, Reads reads) {
    Instant asked = stage.clocks.now();
    boolean isS3 = turn % 4 != 0;
    Optional<Answer> answer = get(site, Writes.call(isS3, "GET", name.path()));
    if (answer.filter(got -> !got.isSuccess()).isPresent()) {
      reads.absent();
    }
    return answer
        .filter(Answer::isSuccess)
        .map(
            got -> {
              String id = reads.current(got.versionId().orElse(Version.NULL), got.body(), asked);
              if (isS3) {
                reads.labels(id, labels(got));
                seen.put(name, new Seen(got.body().length, got.header("etag").orElseThrow()));
              }
              return id;
            });
  }

  private boolean version(Site site, Name name, Reads reads, String id) {
    Optional<Answer> answer = get(site, Call.s3("GET", name.path() + "?versionId=" + id));
    answer.ifPresent(
        got -> {
          if (got.isSuccess()) {
            reads.version(
                id,
                got.body(),
                labels(got),
                got.header("x-amz-object-lock-retain-until-date")
                    .map(Instant::parse)
                    .orElse(Instant.MIN),
                got.header("x-amz-object-lock-legal-hold").equals(Optional.of("ON")));
          } else {
            reads.missing(id);
          }
        });
    return answer.filter(Answer::isSuccess).isPresent();
  }

  /// What has once been read in the archive of legacy versioning stays there, with its bytes.
  private void archive(Site site) {
    Set<String> keys = new TreeSet<>(archived);
    list(site, Buckets.ARCHIVE, "?list-type=2")
        .ifPresent(answer -> keys.addAll(rows(answer).keySet()));
    for (String key : keys) {
      get(site, Call.swift("GET", "/" + Buckets.ARCHIVE + "/" + key))
          .ifPresent(
              got -> {
                Violation.unless(
                    got.isSuccess()
                        ? Arrays.equals(got.body(), new Content(got.body().length, false).bytes())
                        : !archived.contains(key),
                    "an archived version stays",
                    key,
                    got);
                if (got.isSuccess() && got.header("x-delete-at").isEmpty()) {
                  archived.add(key);
                }
              });
    }
  }

  /// Empty after a server error.
  private Optional<Answer> get(Site site, Call call) {
    List<Machine> proxies = site.machines.stream().filter(machine -> !machine.isAway()).toList();
    if (proxies.isEmpty()) {
      return Optional.empty();
    }
    Answer answer = site.client().send(proxies.get(turn % proxies.size()), call);
    stage.services.license();
    if (answer.isFailure() && rigour.compareTo(Rigour.READABLE) >= 0) {
      answer = stage.requests.insist(site, call);
    }
    Violation.unless(
        answer.status() != 500
            && (answer.isFailure() || Set.of(200, 404, 405).contains(answer.status())),
        "an object that is there can be read",
        call,
        answer);
    return Optional.of(answer).filter(got -> !got.isFailure());
  }

  private static Reads.Labels labels(Answer got) {
    return new Reads.Labels(
        got.header("x-amz-tagging-count").isPresent(), got.header("x-amz-meta-note").orElse(""));
  }
}
