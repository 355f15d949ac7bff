package org.martlet.cli.minio;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.martlet.common.event.EventKind;
import org.martlet.common.event.EventReceiver;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.event.Notifications;
import org.martlet.proxyserver.s3.lifecycle.BucketLifecycle;
import org.martlet.proxyserver.s3.settings.CorsSetting;

/// Carries over a bucket's documents that are lists of rules, one rule at a time. No lifecycle rule
/// removes anything that it would not remove at MinIO.
///
/// Each method returns the document as the proxy would show it, or nothing if no rule is left.
record Rules(Consumer<String> notes) {
  private static final String OLD = "NoncurrentVersionExpiration";
  private static final String NEWER = "NewerNoncurrentVersions";
  private static final Set<String> SELECTING = Set.of("ID", "Status", "Filter", "Prefix");

  Optional<String> lifecycle(Element document) {
    return each(
        document.without(child -> child.is("ExpiryUpdatedAt")),
        this::lifecycleRule,
        BucketLifecycle::asShown);
  }

  private Optional<Element> lifecycleRule(Element rule) {
    Consumer<String> note = text -> notes.accept("rule " + rule.find("ID") + ": " + text);
    List<Element> parts = new ArrayList<>();
    for (Element part : rule.children()) {
      if (part.name().endsWith("Transition")) {
        note.accept("its transition to the tier " + part.find("StorageClass") + " is left out");
      } else if (part.is("DelMarkerExpiration") || part.is("AllVersionsExpiration")) {
        note.accept("its " + part.name() + " is left out");
      } else if (part.is("Expiration")) {
        if (part.find("ExpiredObjectAllVersions").equals("true")) {
          note.accept("ExpiredObjectAllVersions is left out: versions stay when an object expires");
        }
        parts.add(part.without(child -> child.is("ExpiredObjectAllVersions")));
      } else if (part.is(OLD) && !has(part, "NoncurrentDays") && has(part, NEWER)) {
        note.accept("it gets NoncurrentDays 1, so surplus versions stay a day or two longer");
        parts.add(
            part.without(child -> child.is("NoncurrentDays"))
                .with(Element.leaf("NoncurrentDays", "1")));
      } else {
        parts.add(part);
      }
    }
    return parts.stream().allMatch(part -> SELECTING.contains(part.name()))
        ? Optional.empty()
        : Optional.of(Element.of(rule.name(), parts));
  }

  private static boolean has(Element action, String number) {
    return !action.find(number).matches("0?");
  }

  Optional<String> cors(Element document) {
    return each(document, Optional::of, CorsSetting::asShown);
  }

  /// @param receivers the names of the cluster's receivers of events
  Optional<String> notifications(Element document, Set<String> receivers) {
    return each(
        document,
        rule -> notification(rule, receivers),
        bytes -> Notifications.asShown(bytes, receivers));
  }

  /// MinIO names a receiver `arn:minio:sqs:REGION:NAME:KIND`.
  private Optional<Element> notification(Element rule, Set<String> receivers) {
    String arn = rule.find("Queue");
    List<String> words = List.of(arn.split(":", -1));
    String name = words.size() == 6 ? words.get(4) : arn;
    Optional<String> receiver =
        receivers.contains(name)
            ? Optional.of(name)
            : receivers.stream().filter(name::equalsIgnoreCase).sorted().findFirst();
    if (receiver.isEmpty()) {
      notes.accept(
          "the events for %s are left out: define an [[event_receiver]] named %s, and import again"
              .formatted(arn, name));
      return Optional.empty();
    }
    if (!arn.endsWith(":webhook")) {
      notes.accept("the events for " + arn + " go to the webhook " + receiver.get());
    }
    List<Element> parts = new ArrayList<>();
    for (Element part : rule.children()) {
      if (part.is("Event") && EventKind.selected(part.text()).isEmpty()) {
        notes.accept("the event " + part.text() + " is left out: Martlet does not send it");
      } else {
        parts.add(
            part.is("Queue")
                ? Element.leaf("Queue", EventReceiver.arn(receiver.get()))
                : encoded(part));
      }
    }
    return Optional.of(Element.of(rule.name(), parts)).filter(made -> !made.all("Event").isEmpty());
  }

  /// The values of filters are plain at MinIO, and URL-encoded here.
  private Element encoded(Element part) {
    if (part.is("Value") && part.text().matches(".*[*?].*")) {
      notes.accept("the filter " + part.text() + " has no wildcards here");
    }
    return part.is("Value")
        ? Element.leaf("Value", part.text().replace("%", "%25").replace("+", "%2B"))
        : new Element(
            part.name(), part.text(), part.children().stream().map(this::encoded).toList());
  }

  /// @param asShown the proxy's check. A rule may also be refused because of those before it
  private Optional<String> each(
      Element document,
      Function<Element, Optional<Element>> translation,
      UnaryOperator<byte[]> asShown) {
    Element kept = Element.of(document.name(), List.of());
    Optional<String> shown = Optional.empty();
    int number = 0;
    for (Element given : document.children()) {
      number++;
      Optional<Element> more = translation.apply(given).map(kept::with);
      try {
        if (more.isPresent()) {
          shown =
              Optional.of(new String(asShown.apply(more.get().bytes()), StandardCharsets.UTF_8));
          kept = more.get();
        }
      } catch (S3Exception e) {
        String id = given.find("ID");
        notes.accept("rule " + (id.isEmpty() ? number : id) + " is left out: " + e.text());
      }
    }
    return shown;
  }
}
