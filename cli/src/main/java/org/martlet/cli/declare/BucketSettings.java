package org.martlet.cli.declare;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.martlet.cli.declare.DeclaredBucket.Conflict;
import org.martlet.common.config.ConfigTable;
import org.martlet.common.config.TextFile;
import org.martlet.common.json.Json;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.runtime.Failures;
import org.martlet.proxyserver.s3.BucketName;
import org.martlet.proxyserver.s3.lifecycle.BucketLifecycle;
import org.martlet.proxyserver.s3.settings.AccessSettings;
import org.martlet.proxyserver.s3.settings.CorsSetting;
import org.martlet.proxyserver.s3.tags.TagRules;
import org.martlet.proxyserver.s3.xml.XmlWriter;
import org.martlet.storageservice.policy.BucketPolicy;
import org.martlet.storageservice.policy.BucketRules;
import org.martlet.storageservice.policy.PolicyReader;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;

/// Reads the settings in a table `[[bucket]]`. What the table does not name is no setting: the
/// bucket keeps what it has.
final class BucketSettings {
  private static final String VERSIONING = "versioning";
  private static final String LOCK = "object_lock";
  private static final String RETENTION = "retention";
  private static final String BLOCK = "block_public_access";
  private static final String PUBLIC = "public_read";
  private static final String POLICY_FILE = "policy_file";
  private static final String READ_ACL = "X-Container-Read";
  private static final String WRITE_ACL = "X-Container-Write";
  private static final String ENABLED = "Enabled";

  private static final ObjectReader STRICT =
      Json.MAPPER.reader().with(StreamReadFeature.STRICT_DUPLICATE_DETECTION);

  private final ConfigTable table;
  private final String bucket;
  private final List<Setting> settings = new ArrayList<>();
  private final List<Conflict> conflicts = new ArrayList<>();
  private final List<String> classes;
  private Optional<BucketPolicy> policy = Optional.empty();

  /// A policy is written last, because it may deny the rest.
  BucketSettings(ConfigTable table, String bucket) {
    this.table = table;
    this.bucket = bucket;
    versioningAndLock();
    settings.addAll(HeaderSettings.quotas(table, "X-Container-Meta-Quota-"));
    tags();
    Optional<byte[]> lifecycle = RuleTables.lifecycle(table);
    rules("lifecycle", "Rule", lifecycle, BucketLifecycle::asShown);
    classes = Xml.texts(lifecycle.map(BucketSettings::text).orElse(""), "StorageClass");
    rules("cors", "CORSRule", RuleTables.cors(table), CorsSetting::asShown);
    HeaderSettings.acl(table, "readers", READ_ACL).ifPresent(settings::add);
    HeaderSettings.acl(table, "writers", WRITE_ACL).ifPresent(settings::add);
    readPolicy(block());
  }

  /// Those that the file names, in an order in which they can be written.
  List<Setting> settings() {
    return List.copyOf(settings);
  }

  /// What the bucket must not have, because no request can change it.
  List<Conflict> conflicts() {
    return List.copyOf(conflicts);
  }

  /// The storage classes of the lifecycle's transitions.
  List<String> classes() {
    return classes;
  }

  Optional<BucketPolicy> policy() {
    return policy;
  }

  private Optional<Boolean> flag(String key) {
    return Checks.flag(table, key);
  }

  private void add(
      String key, String subresource, String document, Function<String, List<String>> shown) {
    settings.add(new Setting.InDocument(key, table.line(key), subresource, document, shown));
  }

  private static String text(byte[] document) {
    return new String(document, StandardCharsets.UTF_8);
  }

  private void versioningAndLock() {
    Optional<Boolean> lock = flag(LOCK);
    boolean isLocked = lock.orElse(false);
    Optional<Boolean> versioning = flag(VERSIONING);
    if (isLocked && !versioning.orElse(true)) {
      table.problem(VERSIONING, "is false, but Object Lock needs it");
    }
    if (isLocked || versioning.isPresent()) {
      String status = versioning.orElse(true) ? ENABLED : "Suspended";
      settings.add(
          new Setting.InDocument(
              VERSIONING,
              table.line(versioning.isPresent() ? VERSIONING : LOCK),
              VERSIONING,
              text(XmlWriter.answer("VersioningConfiguration").element("Status", status).bytes()),
              found -> Xml.text(found, "Status").equals(ENABLED) ? List.of("on") : List.of()));
    }
    XmlWriter out =
        XmlWriter.answer("ObjectLockConfiguration").element("ObjectLockEnabled", ENABLED);
    table.table(RETENTION, inner -> RuleTables.retention(inner, out));
    if (isLocked) {
      // A bucket that has a lock keeps its retention, unless the table names one.
      add(
          LOCK,
          "object-lock",
          text(out.bytes()),
          table.has(RETENTION)
              ? found -> Xml.lines(found, "ObjectLockConfiguration")
              : found -> List.of("ObjectLockEnabled=" + Xml.text(found, "ObjectLockEnabled")));
      return;
    }
    if (table.has(RETENTION)) {
      table.problem(RETENTION, "needs object_lock = true, which can never be turned off again");
    }
    if (lock.isPresent() || !versioning.orElse(true)) {
      conflicts.add(
          new Conflict(
              table.line(lock.isPresent() ? LOCK : VERSIONING),
              "object-lock",
              "ObjectLockEnabled",
              ENABLED,
              "it has Object Lock: neither that nor versioning can be turned off"));
    }
  }

  private void tags() {
    Map<String, String> tags = table.textsByName("tags");
    XmlWriter out = XmlWriter.answer("Tagging").start("TagSet");
    RuleTables.tags(tags, out);
    byte[] document = out.bytes();
    if (table.has("tags")) {
      Checks.made(table, "tags", () -> TagRules.ofBucket(document));
      add(
          "tags",
          "tagging",
          tags.isEmpty() ? "" : text(document),
          found -> Xml.lines(found, "Tag").stream().sorted().toList());
    }
  }

  /// @param document empty if there are no rules
  /// @param asShown checks a document, and gives it the form in which the proxy returns it
  private void rules(
      String key, String element, Optional<byte[]> document, Function<byte[], byte[]> asShown) {
    if (table.has(key)) {
      String shown =
          document
              .flatMap(given -> Checks.made(table, key, () -> text(asShown.apply(given))))
              .orElse("");
      add(key, key, shown, found -> Xml.lines(found, element));
    }
  }

  private Optional<Boolean> block() {
    Optional<Boolean> block = flag(BLOCK);
    XmlWriter out = XmlWriter.answer("PublicAccessBlockConfiguration");
    AccessSettings.BLOCKED.forEach(name -> out.element(name, true));
    block.ifPresent(
        isOn ->
            add(
                BLOCK,
                "publicAccessBlock",
                isOn ? text(out.bytes()) : "",
                BucketSettings::blocked));
    return block;
  }

  /// The parts of a public access block that are on.
  static List<String> blocked(String document) {
    return AccessSettings.BLOCKED.stream()
        .filter(name -> Xml.text(document, name).equals("true"))
        .toList();
  }

  private void readPolicy(Optional<Boolean> block) {
    Optional<String> text = policyText();
    List<String> keys = Stream.of("policy", POLICY_FILE, PUBLIC).filter(table::has).toList();
    if (keys.size() > 1) {
      table.problem(
          keys.get(1), "and " + keys.getFirst() + " both set the policy: delete one of them");
    }
    Optional<Boolean> publicRead = flag(PUBLIC);
    if ((text.isEmpty() && publicRead.isEmpty()) || !BucketName.isValid(bucket)) {
      return;
    }
    String key = keys.getFirst();
    policy =
        text.filter(given -> !given.isEmpty())
            .flatMap(given -> Checks.made(table, key, () -> storable(given, bucket)));
    boolean isPublic = policy.map(BucketPolicy::isPublic).or(() -> publicRead).orElse(false);
    if (isPublic && block.orElse(false)) {
      table.problem(key, "makes the bucket public, which " + BLOCK + " forbids");
    } else if (isPublic && block.isEmpty()) {
      conflicts.add(
          new Conflict(
              table.line(key),
              "publicAccessBlock",
              "BlockPublicPolicy",
              "true",
              "its public access block forbids a public policy: set " + BLOCK + " = false"));
    }
    List<String> acls = new ArrayList<>();
    Map.of("readers", READ_ACL, "writers", WRITE_ACL)
        .forEach((name, header) -> acls.addAll(table.has(name) ? List.of() : List.of(header)));
    settings.add(
        text.isPresent()
            ? new Setting.InDocument(
                "policy", table.line(key), "policy", text.get(), BucketSettings::statements)
            : new PublicRead(table.line(key), bucket, publicRead.orElseThrow(), block, acls));
  }

  /// Reads a policy as the proxy would.
  static BucketPolicy storable(String text, String bucket) {
    BucketPolicy policy = PolicyReader.read(text, ObjectPath.container("-", bucket));
    BucketRules.fields(Optional.of(policy));
    return policy;
  }

  /// An empty text means no policy.
  private Optional<String> policyText() {
    Optional<String> inline = table.optionalJson("policy").map(String::strip);
    Optional<String> inFile = Optional.empty();
    Optional<Path> file = table.optionalPath(POLICY_FILE);
    if (file.isPresent()) {
      try {
        inFile = Optional.of(TextFile.read(file.get(), PolicyReader.MAX_BYTES).strip());
        if (inFile.get().isEmpty()) {
          table.problem(POLICY_FILE, "names an empty file: " + file.get());
        }
      } catch (IOException e) {
        table.problem(
            POLICY_FILE,
            "names a file that cannot be read: " + file.get() + ": " + Failures.reason(e));
      }
    }
    return Stream.of(inline, inFile)
        .flatMap(Optional::stream)
        .findFirst()
        .map(text -> isBlank(text) ? "" : text);
  }

  /// Whether a policy has no statement, as `mc anonymous get-json` shows that of a private bucket.
  private static boolean isBlank(String policy) {
    try {
      JsonNode document = STRICT.readTree(policy);
      JsonNode all = document.path("Statement");
      return document.isObject()
          && Set.of("Version", "Id", "ID", "Statement").containsAll(document.propertyNames())
          && (all.isMissingNode() || all.isNull() || (all.isArray() && all.isEmpty()));
    } catch (JacksonException e) {
      return false;
    }
  }

  /// One line for each statement, and for each other part of a valid policy.
  static List<String> statements(String policy) {
    List<String> lines = new ArrayList<>();
    for (Map.Entry<String, JsonNode> part : Json.MAPPER.readTree(policy).properties()) {
      if (part.getValue().isArray()) {
        part.getValue().forEach(statement -> lines.add(statement.toString()));
      } else {
        lines.add(part.getKey() + "=" + part.getValue());
      }
    }
    return lines;
  }
}
