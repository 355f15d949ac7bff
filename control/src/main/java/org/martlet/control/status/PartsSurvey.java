package org.martlet.control.status;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ListedRow;
import org.martlet.common.protocol.ListingPager;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.ring.RingDevice;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.Listing;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.usage.OpenPartsCount;

/// Finds out from the listings how many bytes of parts belong to open uploads, and how many to
/// nothing. Each part counts once, without its replicas.
///
/// What belongs to nothing is what remains of an account's parts without those of its uploads and
/// its multipart objects. If an account has too many objects to tell these apart in time, all count
/// as multipart objects, so that the result is a lower bound.
///
/// - Bound: it begins no request after [#PATIENCE].
/// - Threads: one; for one survey.
final class PartsSurvey {
  private static final Duration PATIENCE = Duration.ofSeconds(3);
  private static final int PAGE = 1_000;
  private static final int MAX_PAGE_BYTES = 8 << 20;

  /// The objects of a larger account are not listed.
  private static final int MAX_LISTED = 20_000;

  private final StorageNodes nodes;
  private final Predicate<RingDevice> asked;
  private final long end = System.nanoTime() + PATIENCE.toNanos();

  /// @param asked the devices of listings that answer
  PartsSurvey(StorageNodes nodes, Predicate<RingDevice> asked) {
    this.nodes = nodes;
    this.asked = asked;
  }

  /// @param open the bytes of open uploads
  /// @param unneeded the bytes that nothing refers to, at least
  /// @param unneededAtMost more than that only if an account has too many objects
  record Bytes(long open, long unneeded, long unneededAtMost) {}

  /// All accounts by their names; empty if the listings do not tell in time.
  Optional<Map<String, AccountSurvey.Account>> accounts() {
    try {
      return Optional.of(
          new AccountSurvey(nodes.cluster(), nodes.cluster().timing()).stored(nodes, asked, end));
    } catch (IOException unknown) {
      return Optional.empty();
    }
  }

  /// Empty if the listings do not tell in time.
  Optional<Bytes> take(Map<String, AccountSurvey.Account> accounts) {
    long open = 0;
    long unneeded = 0;
    long atMost = 0;
    try {
      for (String account : accounts.keySet()) {
        Optional<String> name = UploadNames.ownerOf(account);
        if (name.isPresent()) {
          List<ObjectPath> containers = containers(account);
          long parts = storedParts(containers);
          long ofUploads = parts == 0 ? 0 : ofUploads(containers);
          open += ofUploads;
          // A deleted account needs no parts.
          AccountSurvey.Account owner = accounts.get(name.get());
          long ofObjects = parts <= ofUploads || owner == null ? 0 : ofObjects(owner);
          unneeded += Math.max(0, parts - ofUploads - ofObjects);
          long certain = owner == null || isTooLarge(owner) ? 0 : ofObjects;
          atMost += Math.max(0, parts - ofUploads - certain);
        }
      }
      return Optional.of(new Bytes(open, unneeded, atMost));
    } catch (Failure | IllegalArgumentException unknown) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  /// An account learns the figures of its containers seconds later, so this asks those.
  private long storedParts(List<ObjectPath> containers) {
    long bytes = 0;
    for (ObjectPath container : containers) {
      if (UploadNames.containerOfParts(container).isPresent()) {
        Response head = list(container, ListingPart.first(0));
        head.body().close();
        bytes += ContainerInfo.number(head.headers(), "X-Container-Bytes-Used");
      }
    }
    return bytes;
  }

  private long ofUploads(List<ObjectPath> containers) throws InterruptedException {
    long bytes = 0;
    for (ObjectPath container : containers) {
      Optional<ObjectPath> bucket = UploadNames.containerOfUploads(container);
      if (bucket.isPresent()) {
        bytes += new OpenPartsCount(this::list).of(bucket.get()).bytes();
      }
    }
    return bytes;
  }

  private static boolean isTooLarge(AccountSurvey.Account owner) {
    return owner.objects() + owner.containers() * (PAGE / 10) > MAX_LISTED;
  }

  /// The bytes of an account's multipart objects, at most.
  private long ofObjects(AccountSurvey.Account owner) {
    if (isTooLarge(owner)) {
      return owner.bytes();
    }
    long bytes = 0;
    for (ObjectPath container : containers(owner.account())) {
      ListingPager<RuntimeException> rows =
          new ListingPager<>(
              PAGE, (name, version) -> rows(container, name, ListingPager.versionsAfter(version)));
      while (rows.hasNext()) {
        ListedRow row = rows.next();
        bytes += row.s3Etag().isPresent() ? Math.max(0, row.size()) : 0;
      }
    }
    return bytes;
  }

  private List<ObjectPath> containers(String account) {
    List<ObjectPath> all = new ArrayList<>();
    ListingPager<RuntimeException> rows =
        new ListingPager<>(PAGE, (name, version) -> rows(ObjectPath.account(account), name, ""));
    while (rows.hasNext()) {
      all.add(ObjectPath.container(account, rows.next().name()));
    }
    return all;
  }

  /// @param more the end of the query
  private List<ListedRow> rows(ObjectPath path, String after, String more) {
    Response page = list(path, ListingPart.first(PAGE).after(after).query() + more);
    return page.status() == 404 ? List.of() : Listing.parse(page.body(), MAX_PAGE_BYTES);
  }

  private Response list(ObjectPath path, ListingPart part) {
    return list(path, part.query());
  }

  private Response list(ObjectPath path, String query) {
    Response response = System.nanoTime() - end < 0 ? nodes.list(path, query, asked) : null;
    if (response == null || !(response.isSuccess() || response.status() == 404)) {
      throw Failure.unavailable("a listing of parts was not read in time");
    }
    return response;
  }
}
