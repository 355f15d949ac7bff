package org.martlet.proxyserver.s3.replication;

import static org.martlet.proxyserver.s3.xml.XmlShape.leaf;
import static org.martlet.proxyserver.s3.xml.XmlShape.parent;

import com.google.common.primitives.Ints;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.martlet.common.lifecycle.RuleFilter;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.tags.TagRules;
import org.martlet.proxyserver.s3.xml.XmlElement;
import org.martlet.proxyserver.s3.xml.XmlReader;
import org.martlet.proxyserver.s3.xml.XmlShape;

/// Reads one rule of a `ReplicationConfiguration`. What only GetBucketReplication needs goes into
/// the rule's notes, by the names of its elements.
///
/// - Errors: an [S3Exception].
final class ReplicationReader {
  /// The note with a rule's place in its document.
  static final String NUMBER = "Number";

  static final String CRITERIA = "SourceSelectionCriteria";

  private static final int MAX_RULES = 1000;
  private static final int MAX_ID = 255;
  private static final int MAX_TEXT = 2048;

  private static final XmlShape DESTINATION =
      parent(
          "Destination",
          leaf("Bucket"),
          leaf("Account"),
          leaf("StorageClass"),
          parent("AccessControlTranslation", leaf("Owner")),
          parent("EncryptionConfiguration", leaf("ReplicaKmsKeyID")),
          Switch.METRICS.shape(),
          Switch.TIME.shape());
  private static final XmlShape RULE =
      parent(
          "Rule",
          leaf("ID"),
          leaf("Status"),
          leaf("Priority"),
          leaf("Prefix"),
          parent(
              "Filter",
              leaf("Prefix"),
              TagRules.TAG,
              parent("And", leaf("Prefix"), TagRules.TAG.repeated())),
          Switch.MARKERS.shape(),
          Switch.REMOVALS.shape(),
          Switch.EXISTING.shape(),
          parent(CRITERIA, Switch.KMS_OBJECTS.shape(), Switch.REPLICA_CHANGES.shape()),
          DESTINATION);
  private static final XmlShape SHAPE =
      parent("ReplicationConfiguration", leaf("Role"), RULE.repeated());

  private final int number;
  private final XmlElement rule;
  private final Map<String, String> notes = new HashMap<>();

  private ReplicationReader(int number, XmlElement rule) {
    this.number = number;
    this.rule = rule;
  }

  static Map<NamedDestination, List<MirrorRule>> read(byte[] document) {
    XmlElement root = new XmlReader().read(document, SHAPE);
    List<XmlElement> rules = root.all("Rule");
    if (rules.isEmpty() || rules.size() > MAX_RULES) {
      throw new S3Exception(
          ErrorCode.MALFORMED_XML, "A ReplicationConfiguration has 1 to " + MAX_RULES + " Rule.");
    }
    Map<NamedDestination, List<MirrorRule>> all = new LinkedHashMap<>();
    Set<String> ids = new HashSet<>();
    for (XmlElement given : rules) {
      ReplicationReader reader = new ReplicationReader(ids.size() + 1, given);
      List<MirrorRule> others =
          all.computeIfAbsent(reader.destination(), first -> new ArrayList<>());
      if (others.isEmpty()) {
        reader.notes.put("Role", reader.text(root, "Role", MAX_TEXT));
      }
      MirrorRule rule = reader.rule();
      if (!ids.add(rule.id())) {
        throw reader.invalid("ID", rule.id(), "another rule has this ID, too. Each needs its own.");
      }
      if (others.stream().anyMatch(other -> ties(rule, other))) {
        throw reader.refused(
            "it overlaps another rule for this destination. Give them different values of Priority.");
      }
      others.add(rule);
    }
    if (all.size() > Mirror.SLOTS) {
      throw new S3Exception(
          ErrorCode.INVALID_REQUEST,
          "A bucket can be replicated to " + Mirror.SLOTS + " destinations at most.");
    }
    return all;
  }

  private static boolean ties(MirrorRule one, MirrorRule other) {
    String prefix = one.filter().prefix().orElse("");
    String otherPrefix = other.filter().prefix().orElse("");
    return one.priority() == other.priority()
        && (prefix.startsWith(otherPrefix) || otherPrefix.startsWith(prefix));
  }

  private NamedDestination destination() {
    XmlElement given = rule.required("Destination");
    String account = text(given, "Account", MAX_ID);
    if (!account.matches("[!-~]*")) {
      throw invalid("Account", account, "an Account has only ASCII characters, without spaces.");
    }
    String arn = text(given, "Bucket", MAX_TEXT);
    NamedDestination named =
        NamedDestination.parse(arn, account)
            .orElseThrow(
                () ->
                    invalid(
                        "Bucket",
                        arn,
                        "its Bucket must be arn:martlet:replication::REMOTE:BUCKET or arn:aws:s3:::REMOTE/BUCKET, or arn:aws:s3:::BUCKET for one of this account."));
    if (!arn.equals(named.arn())) {
      notes.put("Bucket", arn);
    }
    return named;
  }

  private MirrorRule rule() {
    XmlElement destination = rule.required("Destination");
    notes.put(NUMBER, Integer.toString(number));
    for (XmlElement translation : destination.all("AccessControlTranslation")) {
      if (!translation.textOf("Owner").orElse("").equals("Destination")) {
        throw malformed("its Owner must be Destination.");
      }
      notes.put("Owner", "Destination");
    }
    String storageClass = text(destination, "StorageClass", MAX_ID);
    if (!Set.of("", "STANDARD").contains(storageClass)
        && !StoragePolicy.isClassName(storageClass)) {
      throw invalid("StorageClass", storageClass, "a StorageClass has a name such as STANDARD_IA.");
    }
    String kmsKey =
        destination
            .child("EncryptionConfiguration")
            .map(given -> text(given, "ReplicaKmsKeyID", MAX_TEXT))
            .orElse("");
    if (!kmsKey.matches("[!-~]*")) {
      throw invalid(
          "ReplicaKmsKeyID", kmsKey, "the id of a key has only ASCII characters, without spaces.");
    }
    String id = text(rule, "ID", MAX_ID);
    RuleFilter filter = filter();
    return new MirrorRule(
        id.isEmpty() ? "rule-" + number : id,
        isEnabled(rule),
        priority(),
        filter,
        options(filter),
        storageClass,
        kmsKey,
        notes,
        Timestamp.ZERO);
  }

  private int priority() {
    Optional<String> given = rule.textOf("Priority");
    given.ifPresent(text -> notes.put("Priority", text));
    Integer priority = Ints.tryParse(given.orElse("0"));
    if (priority == null || priority < 0) {
      throw invalid(
          "Priority",
          given.orElse(""),
          "its Priority must be a whole number from 0 to " + Integer.MAX_VALUE + ".");
    }
    return priority;
  }

  private Set<MirrorRule.Option> options(RuleFilter filter) {
    Set<MirrorRule.Option> options = EnumSet.noneOf(MirrorRule.Option.class);
    for (Switch one : Switch.values()) {
      Optional<XmlElement> given =
          (one.parent.equals(rule.name()) ? Optional.of(rule) : rule.child(one.parent))
              .flatMap(parent -> parent.child(one.element));
      if (given.isEmpty()) {
        continue;
      }
      if (one == Switch.TIME && isEnabled(given.get())) {
        throw new S3Exception(
            ErrorCode.NOT_IMPLEMENTED,
            "Rule "
                + number
                + ": no ReplicationTime is promised. Every change is sent at once, and 'martlet status' shows the backlog.");
      }
      one.period()
          .flatMap(given.get()::child)
          .ifPresent(period -> notes.put(period.name(), minutes(period)));
      if (isEnabled(given.get())) {
        one.option().ifPresent(options::add);
      } else if (one == Switch.KMS_OBJECTS) {
        throw new S3Exception(
            ErrorCode.NOT_IMPLEMENTED,
            "Rule "
                + number
                + ": objects with SSE-KMS are always replicated. Use a Filter to leave some out.");
      }
      notes.put(one.element, given.get().textOf("Status").orElseThrow());
    }
    if (!notes.containsKey(Switch.MARKERS.element)) {
      if (filter.form() != RuleFilter.Form.PREFIX) {
        throw refused("with a Filter, DeleteMarkerReplication must be specified.");
      }
      options.add(MirrorRule.Option.MARKERS);
    }
    if (!filter.tags().isEmpty()
        && (options.contains(MirrorRule.Option.MARKERS)
            || options.contains(MirrorRule.Option.REMOVALS))) {
      throw refused(
          "deletions have no tags. With a Filter by tags, disable DeleteMarkerReplication and DeleteReplication.");
    }
    return options;
  }

  private String minutes(XmlElement period) {
    String minutes = period.textOf("Minutes").orElse("");
    if (!minutes.matches("[0-9]{0,9}")) {
      throw malformed("the Minutes of " + period.name() + " must be a whole number.");
    }
    return minutes;
  }

  private RuleFilter filter() {
    Optional<XmlElement> filter = rule.child("Filter");
    if (filter.isEmpty()) {
      return conditions(RuleFilter.Form.PREFIX, rule);
    }
    if (rule.child("Prefix").isPresent()) {
      throw malformed("its Prefix belongs into its Filter.");
    }
    // MinIO's clients send the conditions that they do not use as empty elements.
    List<XmlElement> used =
        filter.get().children().stream()
            .filter(
                one ->
                    !one.children().isEmpty()
                        || (one.name().equals("Prefix") && !one.text().isEmpty()))
            .toList();
    if (used.size() > 1) {
      throw malformed("several conditions of a Filter belong into And.");
    }
    return used.stream()
        .filter(one -> one.name().equals("And"))
        .findAny()
        .map(and -> conditions(RuleFilter.Form.AND, and))
        .orElseGet(() -> conditions(RuleFilter.Form.SINGLE, filter.get()));
  }

  private RuleFilter conditions(RuleFilter.Form form, XmlElement given) {
    Map<String, String> tags = new LinkedHashMap<>();
    for (XmlElement tag : given.all("Tag")) {
      if (!tag.children().isEmpty()) {
        String key = tag.required("Key").text();
        if (key.isEmpty() || tags.put(key, tag.required("Value").text()) != null) {
          throw invalid("Key", key, "each tag of its Filter needs a Key of its own.");
        }
      }
    }
    return new RuleFilter(
        form,
        given.child("Prefix").map(XmlElement::text),
        tags,
        OptionalLong.empty(),
        OptionalLong.empty());
  }

  private boolean isEnabled(XmlElement given) {
    return switch (given.textOf("Status").orElse("")) {
      case "Enabled" -> true;
      case "Disabled" -> false;
      default -> throw malformed("the Status of " + given.name() + " must be Enabled or Disabled.");
    };
  }

  private String text(XmlElement parent, String name, int longest) {
    String text = parent.textOf(name).orElse("");
    if (text.length() > longest) {
      throw invalid(
          name,
          text.substring(0, longest),
          "its " + name + " has more than " + longest + " characters.");
    }
    return text;
  }

  private S3Exception malformed(String text) {
    return new S3Exception(ErrorCode.MALFORMED_XML, "Rule " + number + ": " + text);
  }

  private S3Exception refused(String text) {
    return new S3Exception(ErrorCode.INVALID_REQUEST, "Rule " + number + ": " + text);
  }

  private S3Exception invalid(String name, String value, String text) {
    return S3Errors.invalidArgument(name, value, "Rule " + number + ": " + text);
  }
}
