package org.martlet.cli.minio;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.policy.BucketPolicy;
import org.martlet.storageservice.policy.BucketRules;
import org.martlet.storageservice.policy.PolicyReader;
import tools.jackson.databind.JsonNode;

/// The bucket policy of a store whose users do not come along. Their names could be anybody's here,
/// so only an `Allow` for everybody is kept.
///
/// - Threads: one.
final class ForeignPolicy {
  private static final Pattern IDENTITY =
      Pattern.compile("(?i)aws:(principal(?!type)|user(name|id)|groups)|(jwt|ldap):");

  private static final Pattern ADDRESS = Pattern.compile("(?i)aws:(Vpc)?Source(Ip|Vpc)");

  private final String bucket;
  private final JsonNode document;
  private final Consumer<String> notes;
  private final List<JsonNode> denials = new ArrayList<>();
  private final List<JsonNode> grants = new ArrayList<>();
  private boolean losesDenial;

  ForeignPolicy(String bucket, JsonNode document, Consumer<String> notes) {
    this.bucket = bucket;
    this.document = document;
    this.notes = notes;
    for (JsonNode statement : Policies.statements(document)) {
      boolean isForAll =
          Policies.isForEverybody(statement.path("Principal"))
              && !IDENTITY.matcher(statement.toString()).find();
      if (Policies.denies(statement)) {
        deny(statement, isForAll);
      } else if (isForAll) {
        grants.add(statement);
      } else {
        notes.accept("an Allow for users of the source is left out: " + statement);
      }
    }
  }

  private void deny(JsonNode statement, boolean isForAll) {
    denials.add(statement);
    try {
      checked(Policies.with(document, denials));
      if (!isForAll) {
        notes.accept("a Deny names users of the source, so it may bind others here: " + statement);
      }
    } catch (IllegalArgumentException e) {
      denials.removeLast();
      losesDenial = true;
      notes.accept("a Deny is left out: " + e.getMessage());
    }
  }

  private String checked(JsonNode policy) {
    BucketPolicy read = PolicyReader.read(policy.toString(), ObjectPath.container("-", bucket));
    BucketRules.fields(Optional.of(read));
    return read.text();
  }

  boolean losesDenial() {
    return losesDenial;
  }

  /// Whether it allows something to everybody who is in a certain network.
  boolean allowsByAddress() {
    return ADDRESS.matcher(grants.toString()).find();
  }

  /// The document without any `Allow`; empty if nothing is left.
  String closed() {
    if (!grants.isEmpty()) {
      notes.accept("what it allows everybody is left out, because public access is blocked");
    }
    return onlyDenials();
  }

  String onlyDenials() {
    return denials.isEmpty() ? "" : checked(Policies.with(document, denials));
  }

  /// The document with what it allows everybody; empty if nothing is left.
  String open() {
    List<JsonNode> all = new ArrayList<>(denials);
    all.addAll(grants);
    return all.isEmpty()
        ? ""
        : Policies.narrowed(Policies.with(document, all), this::checked, notes)
            .orElseGet(this::onlyDenials);
  }
}
