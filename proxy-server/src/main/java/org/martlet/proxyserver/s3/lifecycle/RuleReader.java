package org.martlet.proxyserver.s3.lifecycle;

import static org.martlet.proxyserver.s3.xml.XmlShape.leaf;
import static org.martlet.proxyserver.s3.xml.XmlShape.parent;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.lifecycle.Expiration;
import org.martlet.common.lifecycle.NoncurrentVersionExpiration;
import org.martlet.common.lifecycle.Rule;
import org.martlet.common.lifecycle.RuleFilter;
import org.martlet.common.lifecycle.Rules;
import org.martlet.common.lifecycle.Transition;
import org.martlet.common.lifecycle.Transitions;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.tags.TagRules;
import org.martlet.proxyserver.s3.xml.XmlElement;
import org.martlet.proxyserver.s3.xml.XmlReader;
import org.martlet.proxyserver.s3.xml.XmlShape;

/// Reads a `LifecycleConfiguration`. Rules that are unknown or not supported are refused, so every
/// stored rule is applied exactly as written.
///
/// - Errors: an [S3Exception]: `MalformedXML`, `InvalidArgument`, `InvalidRequest`.
final class RuleReader {
  private static final int MAX_RULES = 1000;
  private static final int MAX_ID = 255;
  private static final String UPLOADS = "AbortIncompleteMultipartUpload";
  private static final String VERSIONS = "NoncurrentVersionExpiration";
  static final String TRANSITION = "Transition";
  static final String OLD_TRANSITION = "NoncurrentVersionTransition";
  private static final Set<String> ACTIONS =
      Set.of("Expiration", VERSIONS, UPLOADS, TRANSITION, OLD_TRANSITION);
  private static final int MAX_NEWER = 100;
  private static final String DAYS = "NoncurrentDays";
  private static final String NEWER = "NewerNoncurrentVersions";
  private static final String MARKERS = "ExpiredObjectDeleteMarker";
  private static final String LARGER = "ObjectSizeGreaterThan";
  private static final String SMALLER = "ObjectSizeLessThan";
  private static final String CLASS = "StorageClass";

  private static final XmlShape FILTER =
      parent(
          "Filter",
          leaf("Prefix"),
          TagRules.TAG,
          leaf(LARGER),
          leaf(SMALLER),
          parent("And", leaf("Prefix"), TagRules.TAG.repeated(), leaf(LARGER), leaf(SMALLER)));
  private static final XmlShape RULE =
      parent(
          "Rule",
          leaf("ID"),
          leaf("Status"),
          leaf("Prefix"),
          FILTER,
          parent("Expiration", leaf("Days"), leaf("Date"), leaf(MARKERS)),
          parent(VERSIONS, leaf(DAYS), leaf(NEWER)),
          parent(UPLOADS, leaf("DaysAfterInitiation")),
          parent(TRANSITION, leaf("Days"), leaf("Date"), leaf(CLASS)).repeated(),
          parent(OLD_TRANSITION, leaf(DAYS), leaf(NEWER), leaf(CLASS)).repeated());
  private static final XmlShape SHAPE = parent("LifecycleConfiguration", RULE.repeated());

  private final Set<String> ids = new HashSet<>();
  private final boolean archivesSmall;
  private int number;

  private RuleReader(boolean archivesSmall) {
    this.archivesSmall = archivesSmall;
  }

  /// @param archivesSmall see [Transitions]
  static Rules read(byte[] document, boolean archivesSmall) {
    List<XmlElement> rules = new XmlReader().read(document, SHAPE).all("Rule");
    if (rules.isEmpty() || rules.size() > MAX_RULES) {
      throw malformed("A LifecycleConfiguration has 1 to " + MAX_RULES + " Rule.");
    }
    RuleReader reader = new RuleReader(archivesSmall);
    List<Rule> read = new ArrayList<>();
    for (XmlElement rule : rules) {
      reader.number++;
      read.add(reader.rule(rule));
      new TransitionOrder(reader.number, read.getLast()).check();
    }
    return new Rules(read);
  }

  private static S3Exception malformed(String text) {
    return new S3Exception(ErrorCode.MALFORMED_XML, text);
  }

  private S3Exception invalid(String name, String value, String text) {
    return S3Errors.invalidArgument(name, value, "Rule " + number + ": " + text);
  }

  private Rule rule(XmlElement rule) {
    String status = rule.textOf("Status").orElse("");
    if (!status.equals("Enabled") && !status.equals("Disabled")) {
      throw malformed("Rule " + number + ": its Status must be Enabled or Disabled.");
    }
    if (rule.children().stream().noneMatch(child -> ACTIONS.contains(child.name()))) {
      throw new S3Exception(
          ErrorCode.INVALID_REQUEST,
          "Rule " + number + ": at least one action needs to be specified in a rule.");
    }
    RuleFilter filter = filter(rule);
    return new Rule(
        id(rule),
        status.equals("Enabled"),
        filter,
        rule.child("Expiration").map(given -> expiration(given, filter)),
        rule.child(VERSIONS).map(this::versions),
        uploads(rule, filter),
        transitions(rule));
  }

  private Transitions transitions(XmlElement rule) {
    List<Transition> all = new ArrayList<>();
    rule.all(TRANSITION).forEach(given -> all.add(transition(given)));
    for (XmlElement given : rule.all(OLD_TRANSITION)) {
      int days = (int) number(DAYS, given.textOf(DAYS).orElse(""), 0, Integer.MAX_VALUE);
      all.add(new Transition.Noncurrent(storageClass(given), days, newer(given)));
    }
    return new Transitions(all, archivesSmall);
  }

  private Transition transition(XmlElement given) {
    Optional<String> days = given.textOf("Days");
    Optional<String> date = given.textOf("Date");
    if (days.isPresent() == date.isPresent()) {
      throw malformed("Rule " + number + ": a Transition has either Days or Date.");
    }
    String to = storageClass(given);
    return days.isPresent()
        ? new Transition.After(to, (int) number("Days", days.get(), 0, Integer.MAX_VALUE))
        : new Transition.From(to, day(date.get()));
  }

  private String storageClass(XmlElement given) {
    return given
        .textOf(CLASS)
        .filter(StoragePolicy::isClassName)
        .orElseThrow(
            () ->
                malformed(
                    "Rule %d: a %s needs a StorageClass other than STANDARD, such as STANDARD_IA."
                        .formatted(number, given.name())));
  }

  private int newer(XmlElement given) {
    return given.textOf(NEWER).map(text -> (int) number(NEWER, text, 1, MAX_NEWER)).orElse(0);
  }

  private OptionalInt uploads(XmlElement rule, RuleFilter filter) {
    Optional<XmlElement> given = rule.child(UPLOADS);
    if (given.isEmpty()) {
      return OptionalInt.empty();
    }
    checkPrefixOnly(UPLOADS, filter);
    String days = given.get().textOf("DaysAfterInitiation").orElse("");
    return OptionalInt.of((int) number("DaysAfterInitiation", days, 1, Integer.MAX_VALUE));
  }

  private void checkPrefixOnly(String action, RuleFilter filter) {
    if (filter.isSelective()) {
      throw new S3Exception(
          ErrorCode.INVALID_REQUEST,
          "Rule " + number + ": " + action + " cannot be specified with tags or sizes.");
    }
  }

  private NoncurrentVersionExpiration versions(XmlElement given) {
    String days = given.textOf(DAYS).orElse("");

    return new NoncurrentVersionExpiration(
        (int) number(DAYS, days, 1, Integer.MAX_VALUE), newer(given));
  }

  /// The rule's id. Rules without one get one, as at Amazon.
  private String id(XmlElement rule) {
    String id = rule.textOf("ID").filter(text -> !text.isEmpty()).orElse("rule-" + number);
    if (id.length() > MAX_ID) {
      throw invalid("ID", id, "its ID has more than " + MAX_ID + " characters.");
    }
    if (!ids.add(id)) {
      throw invalid("ID", id, "another rule has the ID \"" + id + "\", too. Each needs its own.");
    }
    return id;
  }

  private RuleFilter filter(XmlElement rule) {
    Optional<XmlElement> filter = rule.child("Filter");
    Optional<String> old = rule.child("Prefix").map(XmlElement::text);
    if (filter.isPresent() == old.isPresent()) {
      throw malformed("Rule " + number + ": it needs a Filter, or as of old a Prefix.");
    }
    if (old.isPresent()) {
      return new RuleFilter(
          RuleFilter.Form.PREFIX, old, Map.of(), OptionalLong.empty(), OptionalLong.empty());
    }
    XmlElement given = filter.get();
    if (given.children().size() > 1) {
      throw malformed("Rule " + number + ": several conditions of a Filter belong into And.");
    }
    Optional<XmlElement> and = given.child("And");
    return and.isPresent()
        ? conditions(RuleFilter.Form.AND, and.get())
        : conditions(RuleFilter.Form.SINGLE, given);
  }

  private RuleFilter conditions(RuleFilter.Form form, XmlElement given) {
    Map<String, String> tags = new LinkedHashMap<>();
    for (XmlElement tag : given.all("Tag")) {
      String key = tag.required("Key").text();
      if (tags.put(key, tag.required("Value").text()) != null) {
        throw invalid("Key", key, "its Filter has two tags with one key.");
      }
    }
    OptionalLong more = size(given, LARGER);
    OptionalLong less = size(given, SMALLER);
    if (more.isPresent() && less.isPresent() && less.getAsLong() <= more.getAsLong() + 1) {
      throw invalid(
          SMALLER,
          Long.toString(less.getAsLong()),
          "no object is both larger and smaller than its Filter says.");
    }
    return new RuleFilter(form, given.child("Prefix").map(XmlElement::text), tags, more, less);
  }

  private OptionalLong size(XmlElement given, String name) {
    Optional<String> text = given.textOf(name);
    return text.isEmpty()
        ? OptionalLong.empty()
        : OptionalLong.of(number(name, text.get(), 0, 1L << 50));
  }

  private long number(String name, String text, long least, long most) {
    boolean isNumber = text.matches("[0-9]{1,17}");
    if (!isNumber || Long.parseLong(text) < least || Long.parseLong(text) > most) {
      throw invalid(
          name, text, name + " must be a whole number from " + least + " to " + most + ".");
    }
    return Long.parseLong(text);
  }

  private Expiration expiration(XmlElement given, RuleFilter filter) {
    if (given.children().size() != 1) {
      throw malformed(
          "Rule " + number + ": an Expiration has either Days, Date or ExpiredObjectDeleteMarker.");
    }
    XmlElement only = given.children().getFirst();
    String text = only.text().strip();
    return switch (only.name()) {
      case "Days" -> new Expiration.After((int) number("Days", text, 1, Integer.MAX_VALUE));
      case "Date" -> new Expiration.From(day(text));
      default -> {
        checkPrefixOnly(MARKERS, filter);
        yield new Expiration.LoneMarkers(given.isTrue(MARKERS));
      }
    };
  }

  private long day(String text) {
    try {
      Instant moment =
          text.contains("T")
              ? OffsetDateTime.parse(text).toInstant()
              : LocalDate.parse(text).atStartOfDay().toInstant(java.time.ZoneOffset.UTC);
      long day = Days.of(moment);
      if (day >= 0 && moment.getEpochSecond() == day * Days.SECONDS && moment.getNano() == 0) {
        return day;
      }
    } catch (DateTimeException e) {
      // The exception below reports it.
    }
    throw invalid(
        "Date", text, "its Date must be a midnight in UTC, such as 2027-01-31T00:00:00Z.");
  }
}
