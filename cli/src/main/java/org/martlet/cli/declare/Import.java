package org.martlet.cli.declare;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.martlet.cli.declare.Plan.Step;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;

/// The rules by which the parts of one import add to a plan: each thing is created once, and never
/// changed afterwards, except that it is disabled once if an archive says so.
///
/// - Threads: one.
final class Import {
  private static final String PREFIX = "minio-";
  private static final int MAX_NAMES = 9;

  private final Plan plan;
  private final Options options;
  private final Origin origin;
  private final ImportRecord record;
  private final Set<String> given = new HashSet<>();
  private final List<String> ended = new ArrayList<>();

  /// @param root MinIO's root user, whom no archive names
  /// @param again whether to create what an earlier import has created, and is gone
  /// @param adoptBuckets whether buckets that have objects, and are of no import, get settings
  record Options(String account, Optional<String> root, boolean again, boolean adoptBuckets) {}

  /// Where the import reads.
  enum Origin {
    ARCHIVE,
    S3,
    SWIFT
  }

  /// Asks the cluster about a name.
  @FunctionalInterface
  interface NameTest {
    boolean isFree(String name) throws Refused;
  }

  /// The name that something has here.
  ///
  /// @param claim the fact that keeps the name for it
  record Name(String here, String claim) {}

  Import(Plan plan, Options options, Origin origin) throws Refused {
    this.origin = origin;
    this.plan = plan;
    this.options = options;
    String storage = plan.account(options.account).storageName();
    String prefix = storage.substring(0, storage.length() - options.account.length());
    this.record = new ImportRecord(plan.api(), prefix, options.account);
  }

  Plan plan() {
    return plan;
  }

  UserApi api() {
    return plan.api();
  }

  Options options() {
    return options;
  }

  String account() {
    return options.account;
  }

  ImportRecord record() {
    return record;
  }

  void leaveEnded(String bucket) {
    ended.add(bucket);
  }

  /// The buckets that stay closed, because their import has ended.
  List<String> ended() {
    return List.copyOf(ended);
  }

  void warn(String subject, String text) {
    plan.warn(Plan.NO_LINE, subject + ": " + text);
  }

  /// It is part of stored facts. A plan can have several of Swift's accounts.
  String bucketSubject(String name) {
    return origin == Origin.SWIFT ? "container " + account() + "/" + name : "bucket " + name;
  }

  /// Stops the whole plan: an import that succeeds has left no bucket behind unasked.
  void refuse(String bucket, String remedy) {
    plan.obstacle(Plan.NO_LINE, bucket, remedy + ", or leave it out with --skip-bucket");
  }

  /// The name of an earlier import; else MinIO's own if it is free, or one with a prefix.
  ///
  /// @param others all names of this kind in the archive
  /// @return empty if none is free
  Optional<Name> name(String kind, String name, Collection<String> others, NameTest test)
      throws Refused {
    String plain = name.replaceAll("[^\\w+=.@-]", "-").replaceFirst("(?<=^.{80}).+", "");
    List<Name> choices =
        Stream.concat(
                Stream.of(name, PREFIX + plain),
                IntStream.rangeClosed(2, MAX_NAMES).mapToObj(i -> PREFIX + plain + "-" + i))
            .map(here -> new Name(here, "%s %s\nis named %s".formatted(kind, name, here)))
            .toList();
    for (Name choice : choices) {
      if (record.has(choice.claim) && given.add(kind + " " + choice.here)) {
        return Optional.of(choice);
      }
    }
    for (Name choice : choices) {
      if ((choice.here.equals(name) || !others.contains(choice.here))
          && test.isFree(choice.here)
          && given.add(kind + " " + choice.here)) {
        return Optional.of(choice);
      }
    }
    warn(kind + " " + name, "it is left out: no name is free for it");
    return Optional.empty();
  }

  /// Whether something that the cluster lacks may be created.
  boolean isNew(String subject) {
    if (record.has(subject) && !options.again) {
      warn(subject, "it was removed after an earlier import, and stays so without --again");
      return false;
    }
    return true;
  }

  /// Adds a step, and records its fact afterwards.
  void add(String fact, Step step) {
    plan.add(
        new Step(
            step.subject(),
            step.setting(),
            Plan.NO_LINE,
            step.before(),
            step.after(),
            () -> {
              step.action().run();
              record.add(fact);
            }));
  }

  void create(String subject, List<String> words, Plan.Action action) {
    add(subject, new Step(subject, "", Plan.NO_LINE, List.of(), words, action));
  }

  /// Follows an archive that says that something is disabled, unless an import has done so before:
  /// then an operator has enabled it. Nothing is ever enabled.
  void compareStatus(String subject, boolean isOff, boolean isDisabledHere, Plan.Action disable) {
    String fact = disabled(subject);
    if (!isOff) {
      if (isDisabledHere) {
        warn(subject, "it is disabled here, and stays so");
      }
    } else if (isDisabledHere) {
      record.notice(fact);
    } else if (record.has(fact)) {
      warn(subject, "it is disabled at MinIO, but was enabled here, and stays so");
    } else {
      add(
          fact,
          new Step(
              subject, "status", Plan.NO_LINE, List.of("enabled"), List.of("disabled"), disable));
    }
  }

  /// The fact that an import has disabled something.
  static String disabled(String subject) {
    return subject + "\nis disabled";
  }

  void stays(String subject, String what) {
    warn(
        subject,
        what
            + " from the "
            + (origin == Origin.ARCHIVE ? "archive" : "source")
            + ", and stays as it is here");
  }
}
