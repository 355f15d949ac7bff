package org.martlet.cli.minio;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.tags.TagRules;
import tools.jackson.databind.JsonNode;

/// One bucket in the archive of `mc admin cluster bucket export`. Each method gives a setting as
/// Martlet's S3 API takes it, or nothing if the bucket lacks it or it cannot be carried over.
///
/// - Errors: a `UserMistake` for a file that is broken.
/// - Source: what MinIO RELEASE.2025-01-20 exports.
///
/// @param notes gets what is narrowed or left out
public record BucketExport(Archive archive, String name, Consumer<String> notes) {
  static final String VERSIONING = "versioning.xml";
  static final String LOCK = "object-lock.xml";
  static final String ENCRYPTION = "bucket-encryption.xml";
  static final String QUOTA = "quota.json";
  static final String TAGS = "tagging.xml";
  static final String LIFECYCLE = "lifecycle.xml";
  static final String CORS = "cors.xml";
  static final String EVENTS = "notification.xml";
  static final String POLICY = "policy.json";
  private static final String TARGETS = "bucket-targets.json";
  private static final Set<String> KNOWN =
      Set.of(VERSIONING, LOCK, ENCRYPTION, QUOTA, TAGS, LIFECYCLE, CORS, EVENTS, POLICY, TARGETS);
  private static final String ENABLED = "Enabled";

  /// MinIO's limit for a policy is 20 KiB, and a thousand lifecycle rules fit into this.
  static final int MAX_CHARACTERS = 512 << 10;

  /// The names of the buckets in an archive.
  ///
  /// @throws UserMistake if it has anything else
  public static List<String> namesIn(Archive archive) {
    List<String> names = new ArrayList<>(archive.folders().keySet());
    if (IamExport.isIn(archive)) {
      names.remove(IamExport.FOLDER);
    }
    for (String name : names) {
      if (name.isEmpty() || archive.files(name).keySet().stream().noneMatch(KNOWN::contains)) {
        throw archive.mistake(name, "", "neither users nor a bucket that MinIO has exported");
      }
      archive
          .files(name)
          .forEach(
              (file, text) -> {
                if (text.length() > MAX_CHARACTERS) {
                  throw archive.mistake(name, file, "it is larger than any setting can be");
                }
              });
    }
    return names;
  }

  /// Gives notes about the settings that have no method here.
  public void noteOthers() {
    for (Map.Entry<String, String> file : archive.files(name).entrySet()) {
      if (file.getKey().equals("replication.xml")) {
        notes.accept(
            "replication is left out: add its destination with 'martlet remote add', and set the rules anew");
      } else if (!KNOWN.contains(file.getKey())) {
        notes.accept(file.getKey() + " is left out: it is not known");
      }
    }
  }

  private Consumer<String> notesOf(String setting) {
    return text -> notes.accept(setting + ": " + text);
  }

  private Optional<String> xml(
      String file, String root, Function<Element, Optional<String>> translation) {
    try {
      return Optional.ofNullable(archive.files(name).get(file))
          .flatMap(text -> translation.apply(Element.parse(text, root)));
    } catch (IllegalArgumentException e) {
      throw archive.mistake(name, file, String.valueOf(e.getMessage()));
    }
  }

  public Optional<String> versioning() {
    String status =
        lock().isPresent()
            ? ENABLED
            : xml(VERSIONING, "VersioningConfiguration", this::status).orElse("");
    return Optional.of(status)
        .filter(text -> !text.isEmpty())
        .map(text -> parent("VersioningConfiguration", Element.leaf("Status", text)).document());
  }

  private Optional<String> status(Element document) {
    if (!document.find("Prefix").isEmpty() || document.find("ExcludeFolders").equals("true")) {
      notes.accept("versioning: no prefixes or folders are excluded, so all objects get versions");
    }
    return Optional.of(one(document, "Status", "Enabled|Suspended|"));
  }

  public Optional<String> lock() {
    return xml(
        LOCK,
        "ObjectLockConfiguration",
        document -> {
          Element lock =
              parent(
                  document.name(),
                  Element.leaf("ObjectLockEnabled", one(document, "ObjectLockEnabled", ENABLED)));
          List<Element> period =
              document.all("Rule").stream()
                  .flatMap(rule -> rule.all("DefaultRetention").stream())
                  .flatMap(standard -> standard.children().stream())
                  .toList();
          List<Element> known =
              period.stream().filter(one -> one.name().matches("Mode|Days|Years")).toList();
          period.stream()
              .filter(one -> !known.contains(one))
              .forEach(
                  one ->
                      notes.accept(
                          "Object Lock: "
                              + one.name()
                              + " is left out, so new objects lack that protection"));
          boolean hasOnlyOthers =
              known.size() < period.size() && known.stream().allMatch(one -> one.is("Mode"));
          if (document.all("Rule").isEmpty() || hasOnlyOthers) {
            return Optional.of(lock.document());
          }
          Element given = Element.of("DefaultRetention", known);
          String unit = given.find("Years").isEmpty() ? "Days" : "Years";
          Element retention =
              parent(
                  "DefaultRetention",
                  Element.leaf("Mode", one(given, "Mode", "GOVERNANCE|COMPLIANCE")),
                  Element.leaf(unit, one(given, unit, "[1-9][0-9]{0,4}")));
          return Optional.of(lock.with(parent("Rule", retention)).document());
        });
  }

  /// @param hasMasterKey whether the cluster can encrypt
  /// @param hasEncryptedDisks whether it takes SSE-S3 even so
  public Optional<String> encryption(boolean hasMasterKey, boolean hasEncryptedDisks) {
    return xml(
        ENCRYPTION,
        "ServerSideEncryptionConfiguration",
        document -> {
          String algorithm =
              one(document, "SSEAlgorithm", "AES256|aws:kms(:dsse)?").replace(":dsse", "");
          String key = document.find("KMSMasterKeyID");
          if (!document.find("EncryptionType").matches("NONE|")) {
            notes.accept(
                "encryption: BlockedEncryptionTypes is left out, so clients may use SSE-C");
          }
          if (!hasMasterKey && !(hasEncryptedDisks && algorithm.equals("AES256"))) {
            notes.accept(
                "encryption is left out, so new objects are stored in the clear: give the cluster"
                    + " a master key, and import again");
            return Optional.empty();
          }
          if (!key.isEmpty()) {
            notes.accept("encryption: it uses the account's key in place of " + key);
          }
          Element byDefault =
              parent("ApplyServerSideEncryptionByDefault", Element.leaf("SSEAlgorithm", algorithm));
          return Optional.of(parent(document.name(), parent("Rule", byDefault)).document());
        });
  }

  /// In bytes.
  public OptionalLong quota() {
    if (!archive.files(name).containsKey(QUOTA)) {
      return OptionalLong.empty();
    }
    JsonNode quota = archive.json(name, QUOTA);
    if (number(quota, "rate") > 0 || number(quota, "requests") > 0) {
      notes.accept("quota: its limits of bandwidth and requests are left out");
    }
    long bytes = number(quota, "size") > 0 ? number(quota, "size") : number(quota, "quota");
    if (bytes > 0 && quota.path("quotatype").asString("").equals("fifo")) {
      notes.accept("quota: it refuses writes, where MinIO removes the oldest objects");
    }
    return bytes > 0 ? OptionalLong.of(bytes) : OptionalLong.empty();
  }

  private long number(JsonNode quota, String field) {
    JsonNode value = quota.path(field);
    if (value.isMissingNode()) {
      return 0;
    }
    if (!value.isIntegralNumber() || !value.canConvertToLong() || value.longValue() < 0) {
      throw archive.mistake(name, QUOTA, field + " is no whole number");
    }
    return value.longValue();
  }

  public Optional<String> tags() {
    return xml(
        TAGS,
        "Tagging",
        given -> {
          Element document = parent("Tagging", Element.of("TagSet", settableTags(given)));
          try {
            TagRules.ofBucket(document.bytes());
            return document.find("Key").isEmpty()
                ? Optional.empty()
                : Optional.of(document.document());
          } catch (S3Exception e) {
            notes.accept("tags are left out: " + e.text());
            return Optional.empty();
          }
        });
  }

  private List<Element> settableTags(Element tagging) {
    List<Element> kept = new ArrayList<>();
    for (Element tag : tagging.below().filter(one -> one.is("Tag")).toList()) {
      if (tag.find("Key").startsWith("aws:")) {
        notes.accept(
            "tags: " + tag.find("Key") + " is left out, because only Amazon sets such tags");
      } else {
        kept.add(tag);
      }
    }
    return kept;
  }

  public Optional<String> lifecycle() {
    return xml(LIFECYCLE, "LifecycleConfiguration", new Rules(notesOf("lifecycle"))::lifecycle);
  }

  public Optional<String> cors() {
    return xml(CORS, "CORSConfiguration", new Rules(notesOf("cors"))::cors);
  }

  /// @param receivers the names of the cluster's receivers of events
  public Optional<String> notifications(Set<String> receivers) {
    return xml(
        EVENTS,
        "NotificationConfiguration",
        document -> new Rules(notesOf("notifications")).notifications(document, receivers));
  }

  public Optional<String> policy() {
    return archive.files(name).containsKey(POLICY)
        ? Policies.bucket(name, archive.json(name, POLICY), notesOf("policy"))
        : Optional.empty();
  }

  private static Element parent(String name, Element... children) {
    return Element.of(name, List.of(children));
  }

  private static String one(Element document, String element, String pattern) {
    String text = document.find(element).strip();
    if (!text.matches(pattern)) {
      throw new IllegalArgumentException("its " + element + " is missing or not understood");
    }
    return text;
  }
}
