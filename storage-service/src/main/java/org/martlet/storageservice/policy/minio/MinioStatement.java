package org.martlet.storageservice.policy.minio;

import static org.martlet.storageservice.policy.Action.GET_OBJECT;
import static org.martlet.storageservice.policy.Action.GET_OBJECT_TAGGING;
import static org.martlet.storageservice.policy.Action.GET_OBJECT_VERSION_TAGGING;
import static org.martlet.storageservice.policy.Action.LIST_ALL_MY_BUCKETS;
import static org.martlet.storageservice.policy.Action.LIST_BUCKET_VERSIONS;
import static org.martlet.storageservice.policy.Action.PUT_OBJECT;
import static org.martlet.storageservice.policy.Action.PUT_OBJECT_ACL;
import static org.martlet.storageservice.policy.Action.PUT_OBJECT_TAGGING;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.martlet.storageservice.policy.Action;
import tools.jackson.databind.node.ObjectNode;

/// One statement of MinIO's, as statements that mean the same by Amazon's rules. Where none do, an
/// `Allow` gives less and a `Deny` withholds more, and a note says so.
final class MinioStatement {
  private final ObjectNode written;
  private final boolean denies;
  private final MinioActions actions;
  private final MinioResources resources;
  private final Consumer<String> notes;

  /// Where and when some actions are allowed or denied.
  private record Scope(MinioResources resources, MinioConditions conditions) {}

  /// @param written is valid by Amazon's rules
  MinioStatement(ObjectNode written, Consumer<String> notes) {
    this.written = written;
    this.notes = notes;
    this.denies = written.path("Effect").asString("").equals("Deny");
    this.actions = new MinioActions(texts("Action"), written.has("NotAction"));
    this.resources =
        new MinioResources(
            texts("Resource").stream()
                .filter(one -> one.equals("*") || one.startsWith(MinioResources.ARN))
                .map(one -> one.equals("*") ? one : one.substring(MinioResources.ARN.length()))
                .map(MinioConditions::withLocalVariables)
                .toList(),
            written.has("NotResource"));
  }

  private List<String> texts(String element) {
    return MinioConditions.texts(written.path(written.has(element) ? element : "Not" + element));
  }

  /// @return none if it gives nothing here
  List<ObjectNode> translated() {
    Set<Action> meant = denies ? actions.withheld() : actions.given();
    if (meant.isEmpty() && MinioActions.ALL.stream().noneMatch(actions::matches)) {
      return List.of(written);
    }
    Optional<MinioConditions> conditions = conditions();
    if (conditions.isEmpty()) {
      noteIncomparable("it is left out, because %s has other values at MinIO.");
      return List.of();
    }
    Map<Scope, Set<Action>> parts = new LinkedHashMap<>();
    for (Action action : meant) {
      Scope scope = scope(action, conditions.get());
      if (!scope.resources.isEmpty()) {
        parts.computeIfAbsent(scope, any -> EnumSet.noneOf(Action.class)).add(action);
      }
    }
    Set<Action> kept = EnumSet.noneOf(Action.class);
    parts.values().forEach(kept::addAll);
    noteDifferences(kept);
    if (parts.isEmpty()) {
      notes.accept(
          "it has no effect at MinIO" + (denies ? ", but is kept." : ", and is left out."));
      return denies ? List.of(written) : List.of();
    }
    return statements(parts, conditions.get());
  }

  private void noteIncomparable(String text) {
    MinioConditions.of(written.path("Condition"))
        .incomparable()
        .forEach(key -> notes.accept(text.replace("%s", key)));
  }

  private Optional<MinioConditions> conditions() {
    MinioConditions all = MinioConditions.of(written.path("Condition"));
    if (all.incomparable().isEmpty()) {
      return Optional.of(all);
    }
    return denies ? Optional.of(all.withoutIncomparable()) : Optional.empty();
  }

  private Scope scope(Action action, MinioConditions conditions) {
    if (action.on() != Action.On.OBJECT) {
      MinioResources buckets = resources.ofBuckets();
      return new Scope(buckets.canMatch(action) ? buckets : MinioResources.NONE, conditions);
    }
    if (!actions.goesByBucket(action) || (!denies && actions.spells(action))) {
      return new Scope(resources.ofObjects(), conditions.forAction(action));
    }
    return !denies && conditions.compareTags()
        ? new Scope(MinioResources.NONE, conditions)
        : new Scope(resources.ofObjectsByBucket(denies), conditions);
  }

  private List<ObjectNode> statements(Map<Scope, Set<Action>> parts, MinioConditions conditions) {
    List<ObjectNode> all = new ArrayList<>();
    Optional<MinioResources> both = resources.ofBoth();
    Scope ofBuckets = new Scope(resources.ofBuckets(), conditions);
    Scope ofObjects = new Scope(resources.ofObjects(), conditions);
    if (both.isPresent()) {
      Set<Action> together = EnumSet.noneOf(Action.class);
      for (Scope scope : List.of(ofBuckets, ofObjects)) {
        parts.getOrDefault(scope, Set.of()).stream()
            .filter(one -> scope.equals(one.on() == Action.On.OBJECT ? ofObjects : ofBuckets))
            .forEach(together::add);
      }
      parts.values().forEach(some -> some.removeAll(together));
      parts.values().removeIf(Set::isEmpty);
      if (!together.isEmpty()) {
        all.add(statement(together, new Scope(both.get(), conditions)));
      }
    }
    parts.forEach((scope, some) -> all.add(statement(some, scope)));
    if (!all.getFirst().has("NotAction")) {
      actions.foreign().forEach(all.getFirst().withArray("Action")::add);
    }
    return all;
  }

  /// MinIO asks for no right to the tags that an upload sets or a copy keeps.
  List<ObjectNode> tagsOfUploads() {
    Optional<MinioConditions> conditions = conditions();
    if (denies || conditions.isEmpty() || resources.ofObjects().isEmpty()) {
      return List.of();
    }
    Set<Action> given = actions.given();
    Map<MinioConditions, Set<Action>> parts = new LinkedHashMap<>();
    for (Action action :
        List.of(GET_OBJECT_TAGGING, GET_OBJECT_VERSION_TAGGING, PUT_OBJECT_TAGGING)) {
      Action main = action.reads() ? GET_OBJECT : PUT_OBJECT;
      if (given.contains(main) && !given.contains(action)) {
        parts
            .computeIfAbsent(
                conditions.get().forAction(main).inUploads(), any -> EnumSet.noneOf(Action.class))
            .add(action);
      }
    }
    List<ObjectNode> all = new ArrayList<>();
    parts.forEach((when, some) -> all.add(statement(some, new Scope(resources.ofObjects(), when))));
    return all;
  }

  private ObjectNode statement(Set<Action> wanted, Scope scope) {
    Set<Action> idle =
        MinioActions.ALL.stream()
            .filter(action -> !scope.resources.canMatch(action))
            .collect(Collectors.toSet());
    MinioActions.Element element = actions.rewritten(wanted, idle);
    ObjectNode statement = written.objectNode();
    written.optional("Sid").ifPresent(sid -> statement.set("Sid", sid));
    statement.put("Effect", denies ? "Deny" : "Allow");
    element.texts().forEach(statement.putArray(element.isNegated() ? "NotAction" : "Action")::add);
    boolean isAll = scope.resources.patterns().isEmpty();
    (isAll ? List.of("*") : scope.resources.patterns())
        .stream()
            .map(pattern -> MinioResources.ARN + pattern)
            .forEach(
                statement.putArray(
                        scope.resources.isNegated() && !isAll ? "NotResource" : "Resource")
                    ::add);
    if (!scope.conditions.json().isEmpty()) {
      statement.set("Condition", scope.conditions.json());
    }
    return statement;
  }

  /// Names what MinIO allows, and this statement does not.
  private void noteDifferences(Set<Action> kept) {
    if (!denies) {
      Set<Action> given = actions.given();
      note(
          one -> actions.spells(one) && !given.contains(one),
          "%s is left out: without further actions, it gives less or nothing at MinIO.");
      if (kept.contains(Action.PUT_BUCKET_POLICY) && !actions.spells(Action.PUT_BUCKET_POLICY)) {
        notes.accept("only owners of the account get, set and remove bucket policies here.");
      }
      return;
    }
    noteIncomparable("it denies whatever %s is, which has other values at MinIO.");
    note(
        one ->
            kept.contains(one)
                && actions.spells(one)
                && one.text().endsWith("VersionTagging")
                && !actions.asks(one),
        "%s is denied here, although that has no effect at MinIO.");
    if (kept.contains(LIST_BUCKET_VERSIONS)
        && !(actions.asks(LIST_BUCKET_VERSIONS) && actions.asks(Action.LIST_BUCKET))) {
      notes.accept("it denies s3:ListBucketVersions, for which MinIO takes either right to list.");
    }
    if (kept.contains(LIST_ALL_MY_BUCKETS)) {
      notes.accept("it denies s3:ListAllMyBuckets, so its holders see no list of buckets here.");
    }
    if ((kept.contains(PUT_OBJECT_TAGGING) && !kept.contains(PUT_OBJECT))
        || (kept.contains(GET_OBJECT_TAGGING) && !kept.contains(GET_OBJECT))) {
      notes.accept("a Deny of tagging also refuses uploads and copies with tags here.");
    }
    if (kept.contains(PUT_OBJECT_ACL) && !kept.contains(PUT_OBJECT)) {
      notes.accept("it denies s3:PutObjectAcl, and so also uploads that name an ACL.");
    }
  }

  private void note(Predicate<Action> which, String text) {
    MinioActions.ALL.stream()
        .filter(which)
        .forEach(one -> notes.accept(text.replace("%s", one.text())));
  }
}
