package org.martlet.proxyserver.s3.event;

import static org.martlet.proxyserver.s3.xml.XmlShape.leaf;
import static org.martlet.proxyserver.s3.xml.XmlShape.parent;
import static org.martlet.proxyserver.s3.xml.XmlShape.unsupported;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.martlet.common.event.EventKind;
import org.martlet.common.event.EventReceiver;
import org.martlet.common.event.EventRule;
import org.martlet.common.event.EventRules;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.xml.XmlElement;
import org.martlet.proxyserver.s3.xml.XmlReader;
import org.martlet.proxyserver.s3.xml.XmlShape;
import org.martlet.proxyserver.s3.xml.XmlWriter;

/// The document `NotificationConfiguration`.
///
/// - Source: Amazon's pages "PutBucketNotificationConfiguration" and "Configuring event
///   notifications using object key name filtering".
final class NotificationDocument {
  private static final int MAX_RULES = 100;
  private static final int MAX_ID = 255;
  private static final int MAX_NAME = 1024;
  private static final String QUEUE = "QueueConfiguration";
  private static final String ONLY_QUEUES = "events are sent to a " + QUEUE;

  private static final XmlShape FILTER =
      parent(
          "Filter", parent("S3Key", parent("FilterRule", leaf("Name"), leaf("Value")).repeated()));
  private static final XmlShape SHAPE =
      parent(
          "NotificationConfiguration",
          parent(QUEUE, leaf("Id"), leaf("Queue"), leaf("Event").repeated(), FILTER).repeated(),
          unsupported("TopicConfiguration", ONLY_QUEUES),
          unsupported("CloudFunctionConfiguration", ONLY_QUEUES),
          unsupported("EventBridgeConfiguration", ONLY_QUEUES));

  /// `mc event add` asks for these by default, beside others. They are never sent.
  private static final String READS = "s3:ObjectAccessed:*";

  /// `mc event add --ignore-existing` looks for this text.
  private static final String OVERLAP_AT_MINIO =
      "An object key name filtering rule defined with overlapping prefixes, overlapping suffixes, or overlapping combinations of prefixes and suffixes for the same event types.";

  private NotificationDocument() {}

  /// Reads what a client sends; an empty document means no rules.
  ///
  /// @param receivers names of the configured receivers
  /// @throws S3Exception if it is not understood, or names an unknown receiver
  static EventRules read(byte[] document, Set<String> receivers) {
    if (document.length == 0) {
      return EventRules.NONE;
    }
    List<EventRule> rules = new ArrayList<>();
    for (XmlElement element : new XmlReader().read(document, SHAPE).all(QUEUE)) {
      rules.add(rule(element, receivers));
    }
    if (rules.size() > MAX_RULES) {
      throw S3Errors.invalidArgument(
          QUEUE,
          Integer.toString(rules.size()),
          "A bucket has " + MAX_RULES + " notification configurations at most.");
    }
    check(rules);
    return new EventRules(rules);
  }

  private static EventRule rule(XmlElement element, Set<String> receivers) {
    String arn = element.textOf("Queue").orElse("");
    Optional<String> ofMinio = EventReceiver.nameInArnOfMinio(arn);
    Optional<String> receiver =
        EventReceiver.nameIn(arn).or(() -> ofMinio).filter(receivers::contains);
    if (receiver.isEmpty()) {
      throw S3Errors.invalidArgument(
          "Queue", arn, "There is no such destination. " + advice(receivers));
    }
    List<String> selectors = element.textsOf("Event");
    boolean mayNameReads = ofMinio.isPresent() && !selectors.stream().allMatch(READS::equals);
    for (String selector : selectors) {
      if (EventKind.selected(selector).isEmpty() && !(mayNameReads && selector.equals(READS))) {
        throw S3Errors.invalidArgument(
            "Event", selector, "The event is not supported for notifications.");
      }
    }
    if (selectors.isEmpty()) {
      throw new S3Exception(ErrorCode.MALFORMED_XML, "A QueueConfiguration has no Event.");
    }
    Names names = names(element, ofMinio.isEmpty());
    EventRule rule = new EventRule("", receiver.get(), selectors, names.prefix, names.suffix);
    return new EventRule(
        id(element, rule),
        rule.receiver(),
        selectors,
        names.prefix,
        names.suffix,
        true,
        ofMinio.map(name -> arn));
  }

  private static String advice(Set<String> receivers) {
    return receivers.isEmpty()
        ? "This cluster has none: its operator defines them as [[event_receiver]] in cluster.toml."
        : receivers.stream()
            .sorted()
            .map(EventReceiver::arn)
            .collect(Collectors.joining(", ", "Use one of these: ", "."));
  }

  /// The client's id, or one derived from the rule's content.
  private static String id(XmlElement element, EventRule rule) {
    String given = element.textOf("Id").orElse("");
    if (given.length() > MAX_ID) {
      throw S3Errors.invalidArgument("Id", given, "An Id has more than " + MAX_ID + " characters.");
    }
    // The text that ids have always been derived from.
    byte[] rest =
        "EventRule[id=, receiver=%s, selectors=%s, prefix=%s, suffix=%s]"
            .formatted(rule.receiver(), rule.selectors(), rule.prefix(), rule.suffix())
            .getBytes(StandardCharsets.UTF_8);
    return given.isEmpty() ? UUID.nameUUIDFromBytes(rest).toString() : given;
  }

  private record Names(String prefix, String suffix) {}

  private static Names names(XmlElement element, boolean isEncoded) {
    Map<String, String> found = new HashMap<>();
    element.child("Filter").flatMap(filter -> filter.child("S3Key")).stream()
        .flatMap(key -> key.all("FilterRule").stream())
        .forEach(rule -> addName(rule, isEncoded, found));
    return new Names(found.getOrDefault("prefix", ""), found.getOrDefault("suffix", ""));
  }

  private static void addName(XmlElement rule, boolean isEncoded, Map<String, String> found) {
    String name = rule.textOf("Name").orElse("").toLowerCase(Locale.ROOT);
    String value = rule.child("Value").map(XmlElement::text).orElse("");
    if (!name.equals("prefix") && !name.equals("suffix")) {
      throw S3Errors.invalidArgument(
          "Name", name, "filter rule name must be either prefix or suffix");
    }
    if (value.length() > MAX_NAME) {
      throw S3Errors.invalidArgument(
          "Value", value, "The value of a filter rule has more than " + MAX_NAME + " characters.");
    }
    if (isEncoded && EventRule.decoded(value).isEmpty()) {
      throw S3Errors.invalidArgument(
          "Value",
          value,
          "The value of a filter rule must be URL-encoded UTF-8: write %25 for a percent sign.");
    }
    if (found.put(name, value) != null) {
      throw S3Errors.invalidArgument(
          "Name", name, "Cannot specify more than one " + name + " rule in a filter.");
    }
  }

  private static void check(List<EventRule> rules) {
    Set<String> ids = new HashSet<>();
    for (int i = 0; i < rules.size(); i++) {
      EventRule rule = rules.get(i);
      boolean overlaps = rules.subList(0, i).stream().anyMatch(rule::overlaps);
      if (overlaps && rule.minioArn().isPresent()) {
        throw S3Errors.invalidArgument("Id", rule.id(), OVERLAP_AT_MINIO);
      }
      if (!ids.add(rule.id())) {
        throw S3Errors.invalidArgument("Id", rule.id(), "Two configurations have the same Id.");
      }
      if (overlaps) {
        throw S3Errors.invalidArgument(
            "Id",
            rule.id(),
            "Configurations overlap. Configurations on the same bucket cannot share a common"
                + " event type.");
      }
    }
  }

  /// Writes rules as the client sent them.
  static XmlWriter write(EventRules rules) {
    XmlWriter out = XmlWriter.answer("NotificationConfiguration");
    for (EventRule rule : rules.all()) {
      out.start(QUEUE).element("Id", rule.id());
      out.element("Queue", rule.minioArn().orElse(EventReceiver.arn(rule.receiver())));
      rule.selectors().forEach(selector -> out.element("Event", selector));
      if (!rule.prefix().isEmpty() || !rule.suffix().isEmpty()) {
        out.start("Filter").start("S3Key");
        boolean isOfMinio = rule.minioArn().isPresent();
        filter(out, isOfMinio ? "prefix" : "Prefix", rule.encoded(rule.prefix()));
        filter(out, isOfMinio ? "suffix" : "Suffix", rule.encoded(rule.suffix()));
        out.end().end();
      }
      out.end();
    }
    return out;
  }

  private static void filter(XmlWriter out, String name, String value) {
    if (!value.isEmpty()) {
      out.start("FilterRule").element("Name", name).element("Value", value).end();
    }
  }
}
