package org.martlet.proxyserver.bucket;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.lifecycle.Rule;
import org.martlet.common.lifecycle.Rules;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.S3Row;
import org.martlet.common.protocol.Versioning;
import org.martlet.storageservice.ListedContent;
import org.martlet.storageservice.Uploads;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.WholeListing;
import org.martlet.storageservice.object.ContainerVersioning;
import org.martlet.storageservice.object.ObjectTags;

/// Reads the part of a bucket that lifecycle rules select, up to a limit and with the caller's
/// rights, and shows it to [Removals]. For one request.
final class LifecyclePreview {
  private static final int MAX_ROWS = 10_000;
  private static final int PAGE = 1000;

  /// Listings have no tags, so each of these is a request to the object servers.
  private static final int MAX_TAG_READS = 200;

  private final Containers containers;
  private final ListedContent content;
  private final ObjectTags tags;
  private final Uploads uploads;
  private final Caller caller;
  private final ObjectPath bucket;
  private final List<Rule> enabled;
  private final Removals removals;
  private int rows;
  private int tagReads;

  LifecyclePreview(
      Containers containers,
      ListedContent content,
      ObjectTags tags,
      Uploads uploads,
      Caller caller,
      ObjectPath bucket,
      Rules rules) {
    this.containers = containers;
    this.content = content;
    this.tags = tags;
    this.uploads = uploads;
    this.caller = caller;
    this.bucket = bucket;
    this.enabled = rules.all().stream().filter(Rule::enabled).toList();
    this.removals = new Removals(rules, Days.of(caller.at()));
  }

  record Answer(
      int examined,
      boolean complete,
      List<Removals.Total> due,
      List<Removals.Total> later,
      List<Removals.Example> first,
      List<PlannedMoves.Total> transitions) {}

  Answer run() throws InterruptedException {
    boolean isComplete = true;
    for (String prefix : prefixes()) {
      isComplete = isComplete && readVersions(prefix);
    }
    if (enabled.stream().anyMatch(rule -> rule.uploads().isPresent())) {
      isComplete &= readUploads();
    }
    return new Answer(
        rows,
        isComplete,
        removals.due(),
        removals.later(),
        removals.first(),
        removals.transitions());
  }

  /// Those of the rules for objects and versions, without any that another one includes.
  private List<String> prefixes() {
    List<String> all =
        enabled.stream()
            .filter(rule -> concerns(rule, true) || concerns(rule, false))
            .map(rule -> rule.filter().prefix().orElse(""))
            .sorted()
            .toList();
    List<String> widest = new ArrayList<>();
    for (String prefix : all) {
      if (widest.isEmpty() || !prefix.startsWith(widest.getLast())) {
        widest.add(prefix);
      }
    }
    return widest;
  }

  /// @return false if it has stopped at a limit
  private boolean readVersions(String prefix) throws InterruptedException {
    boolean hasVersions = ContainerVersioning.of(containers.info(bucket)) != Versioning.NEVER;
    WholeListing listing = new WholeListing(containers, bucket, prefix, hasVersions);
    List<S3Row> page = listing.after(caller, WholeListing.Position.START, PAGE).all();
    while (!page.isEmpty()) {
      for (S3Row row : content.resolve(caller, bucket, page)) {
        if (rows == MAX_ROWS || tagReads == MAX_TAG_READS) {
          return false;
        }
        rows++;
        removals.add(row, needsTags(row) ? tagsOf(row) : Map.of());
      }
      page =
          page.size() < PAGE
              ? List.of()
              : listing.after(caller, WholeListing.Position.after(page.getLast()), PAGE).all();
    }
    removals.endOfName();
    return true;
  }

  private static boolean concerns(Rule rule, boolean current) {
    return (current ? rule.expiration() : rule.versions()).isPresent()
        || rule.transitions().all().stream().anyMatch(one -> one.isOfCurrent() == current);
  }

  private boolean needsTags(S3Row row) {
    return !row.isDeletion()
        && enabled.stream()
            .filter(rule -> concerns(rule, Removals.isCurrent(row)))
            .map(Rule::filter)
            .anyMatch(filter -> !filter.tags().isEmpty() && filter.takes(row.name(), row.bytes()));
  }

  private Map<String, String> tagsOf(S3Row row) throws InterruptedException {
    tagReads++;
    ObjectPath path =
        ObjectPath.object(bucket.account(), String.valueOf(bucket.container()), row.name());
    try {
      return tags.read(
              caller, path, Removals.isCurrent(row) ? Optional.empty() : Optional.of(row.version()))
          .tags()
          .values();
    } catch (Failure failure) {
      if (failure.kind() == Failure.Kind.MISSING || failure.kind() == Failure.Kind.INVALID) {
        return Map.of();
      }
      throw failure;
    }
  }

  private boolean readUploads() throws InterruptedException {
    List<Uploads.Listed> open =
        uploads.open(caller, bucket, new Uploads.Wanted("", "", "", "", PAGE));
    for (Uploads.Listed listed : open) {
      if (listed instanceof Uploads.Listed.Upload upload) {
        rows++;
        removals.addUpload(upload.key(), upload.token().begun());
      }
    }
    return open.size() < PAGE;
  }
}
