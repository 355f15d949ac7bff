package org.martlet.storageservice.container;

import java.util.List;
import org.martlet.clusterclient.backend.ListingServers;
import org.martlet.clusterclient.backend.Settings;
import org.martlet.clusterclient.lease.LeasedListings;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;

/// Listing servers whose reads show the current settings: the lease tells whether a listing exists,
/// and by which rules it may be read.
public final class CurrentListings implements ListingServers {
  private final LeasedListings servers;
  private final CachedInfo cache;

  /// @param cache holds its leases from these servers
  public CurrentListings(LeasedListings servers, CachedInfo cache) {
    this.servers = servers;
    this.cache = cache;
  }

  /// A read of the newest state takes no lease, so that the next change need not wait for it.
  @Override
  public Response read(Ask ask, boolean newest) throws InterruptedException {
    Settings known = newest ? servers.settings(ask.path(), false) : cache.settings(ask.path());
    if (!known.exists() || (newest && ask.method().equals("HEAD"))) {
      return Response.empty(known.status(), known.headers().copy());
    }
    return servers.read(ask, newest, known);
  }

  @Override
  public Settings settings(ObjectPath path, boolean lease) throws InterruptedException {
    return servers.settings(path, lease);
  }

  @Override
  public Response delete(Ask ask, Deleter deleter) throws InterruptedException {
    return servers.delete(ask, deleter, cache.settings(ask.path()));
  }

  @Override
  public void list(ObjectPath container, Settings known) throws InterruptedException {
    servers.list(container, known);
  }

  @Override
  public boolean isStrong(int policy) {
    return servers.isStrong(policy);
  }

  @Override
  public List<Response> readAll(Ask ask) throws InterruptedException {
    return servers.readAll(ask);
  }

  @Override
  public Response change(Ask ask) throws InterruptedException {
    return servers.change(ask);
  }

  @Override
  public Response create(Ask put, Timestamp deleted) throws InterruptedException {
    return servers.create(put, deleted);
  }

  @Override
  public Response note(Ask ask) throws InterruptedException {
    return servers.note(ask);
  }
}
