package org.martlet.storageservice.usage;

import com.google.common.base.Ticker;
import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.martlet.clusterclient.backend.ListingServers;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.UploadNames;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.InfoCache;
import org.martlet.storageservice.container.ListingPart;

/// Keeps the [OpenParts] of accounts and containers as long as [InfoCache] keeps their other usage.
/// Every path here is a client's account or container.
///
/// - Cost: in that time, one request finds that an account or container never had an upload.
/// - Bounds: [#MAX_ENTRIES].
/// - Errors: none. Parts that cannot be listed do not count, so that clients can go on working.
/// - Threads: any; blocks. Callers at the same time share one count.
public final class OpenPartsCache {
  /// Accounts and containers together, also the containers in the entry of an account.
  private static final int MAX_ENTRIES = 50_000;

  /// A count that takes more requests is not repeated before it expires.
  static final int CHEAP = 16;

  private final ListingServers servers;
  private final InfoCache infos;
  private final LoadingCache<ObjectPath, Counted> counts;
  private final LoadingCache<String, Boolean> hadUploads;

  /// A count, and the parts that this proxy has stored since. These do not prolong its life.
  private static final class Counted {
    /// Whether a client that asks gets a new count before this one expires.
    final boolean isRenewed;

    volatile OpenParts parts;

    Counted(OpenParts parts, boolean isRenewed) {
      this.parts = parts;
      this.isRenewed = isRenewed;
    }

    synchronized void add(String container, OpenParts.InContainer part) {
      parts = parts.plus(container, part);
    }
  }

  /// @param life how long entries stay valid
  public OpenPartsCache(ListingServers servers, InfoCache infos, Duration life, Ticker ticker) {
    this.servers = servers;
    this.infos = infos;
    this.counts =
        CacheBuilder.newBuilder()
            .maximumWeight(MAX_ENTRIES)
            .weigher((ObjectPath path, Counted counted) -> 1 + counted.parts.containers().size())
            .expireAfterWrite(life)
            .ticker(ticker)
            .build(CacheLoader.from(this::count));
    this.hadUploads =
        CacheBuilder.newBuilder()
            .maximumSize(MAX_ENTRIES)
            .expireAfterWrite(life)
            .ticker(ticker)
            .build(CacheLoader.from(this::hasAccountOfUploads));
  }

  /// The last count, unless it has expired.
  public OpenParts cached(ObjectPath path) {
    return hadUploads.getUnchecked(path.account())
        ? counts.getUnchecked(path).parts
        : OpenParts.NONE;
  }

  /// A new count, unless the last one was costly or has found that there never was an upload.
  public OpenParts current(ObjectPath path) {
    renew(path);
    return cached(path);
  }

  /// Counts a container and its account again, and tells whether an upload has ended meanwhile.
  public boolean haveShrunk(ObjectPath container) {
    boolean inContainer = renew(container);
    return renew(ObjectPath.account(container.account())) || inContainer;
  }

  /// Forgets that a container and its account had no uploads.
  public void uploadBegins(ObjectPath container) {
    hadUploads.put(container.account(), true);
    @Nullable Counted known = counts.getIfPresent(container);
    if (known != null && known.parts.equals(OpenParts.NONE)) {
      counts.invalidate(container);
    }
  }

  /// Adds a part that was just stored to the counts of its container and account.
  public void add(ObjectPath container, OpenParts.InContainer part) {
    counts
        .getAllPresent(List.of(container, ObjectPath.account(container.account())))
        .values()
        .forEach(counted -> counted.add(String.valueOf(container.container()), part));
  }

  /// Repeats a cheap count.
  ///
  /// @return whether it has found fewer bytes
  private boolean renew(ObjectPath path) {
    @Nullable Counted before = counts.getIfPresent(path);
    if (before == null || !before.isRenewed) {
      return false;
    }
    counts.asMap().remove(path, before);
    if (counts.getUnchecked(path).parts.bytes() >= before.parts.bytes()) {
      return false;
    }
    // After a completion, the missing bytes are among those of the objects.
    @Nullable String container = path.container();
    if (container == null) {
      infos.forgetAccount(path.account());
    } else {
      infos.forgetContainer(path.account(), container);
    }
    return true;
  }

  private boolean hasAccountOfUploads(String owner) {
    try {
      return infos.accountInfo(UploadNames.account(owner)).exists();
    } catch (Failure unknown) {
      return false;
    }
  }

  private Counted count(ObjectPath path) {
    OpenPartsCount count = new OpenPartsCount(this::list);
    try {
      OpenParts parts = count.of(path);
      return new Counted(parts, count.foundListing() && count.requests() <= CHEAP);
    } catch (Failure unknown) {
      return new Counted(OpenParts.NONE, false);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Counted(OpenParts.NONE, true);
    }
  }

  private Response list(ObjectPath path, ListingPart part) throws InterruptedException {
    return servers.read(
        new ListingServers.Ask("GET", path, part.query(), new Headers(), "-"), false);
  }
}
