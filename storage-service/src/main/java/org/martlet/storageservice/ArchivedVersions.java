package org.martlet.storageservice;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.ListingPages;
import org.martlet.common.http.BlockingHandlers;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.ListingPart;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Lists the versions of an object in an [Archive], newest first, a few at a time.
final class ArchivedVersions {
  private static final int PAGE = 10;
  private static final int MAX_BYTES = 1 << 20;

  private final ListingPages pages;
  private final String transactionId;
  private final ObjectPath container;
  private final String prefix;
  private final Deque<Version> page = new ArrayDeque<>();
  private String marker = "";
  private boolean ended;

  /// @param isDeletion whether this is only a marker of a deletion
  record Version(ObjectPath path, boolean isDeletion) {}

  ArchivedVersions(ListingPages pages, Caller caller, Archive archive, ObjectPath object) {
    this.pages = pages;
    this.transactionId = caller.transactionId();
    this.container = archive.container(object);
    this.prefix = Archive.prefix(object);
  }

  /// The next older version.
  ///
  /// @throws Failure if the container does not answer; a missing one has no versions
  Optional<Version> next() throws InterruptedException {
    if (page.isEmpty() && !ended) {
      readPage();
    }
    return Optional.ofNullable(page.poll());
  }

  private void readPage() throws InterruptedException {
    ListingPart part = new ListingPart(PAGE, marker, "", prefix, "", Optional.empty(), true);
    BackendAnswer answer =
        pages.read(
            BackendRequest.of("GET", container, new Headers(), transactionId)
                .withQuery(part.query()),
            false);
    if (!answer.isSuccess()) {
      answer.discard();
      if (answer.status() != 404) {
        throw new Failure(Failure.Kind.UNAVAILABLE);
      }
      ended = true;
      return;
    }
    try {
      byte[] json = BlockingHandlers.await(Bodies.readAll(answer.body(), MAX_BYTES));
      JsonMapper.shared().readTree(json).forEach(this::add);
    } catch (HttpFault | JacksonException e) {
      throw new Failure(Failure.Kind.UNAVAILABLE);
    }
    ended = page.size() < PAGE;
  }

  private void add(JsonNode row) {
    marker = row.path("name").asString("");
    if (marker.length() > prefix.length()) {
      page.add(
          new Version(
              ObjectPath.object(container.account(), String.valueOf(container.container()), marker),
              row.path("content_type").asString("").equals(Archive.DELETED)));
    }
  }
}
