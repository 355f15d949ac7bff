package org.martlet.storageservice.object;

import java.util.List;
import java.util.Optional;
import org.martlet.clusterclient.backend.ListingServers;
import org.martlet.clusterclient.backend.Settings;
import org.martlet.clusterclient.backend.UnwantedBody;
import org.martlet.clusterclient.lease.ListingHead;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.FinalDeletion;
import org.martlet.common.protocol.ListedRow;
import org.martlet.common.protocol.ListingPager;
import org.martlet.common.protocol.RowClocks;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.ContainerListener;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.Listing;
import org.martlet.storageservice.container.ListingPart;

/// Takes back the writes that have lost against the deletion of a container, before its name is
/// used anew. Their own proxies have failed to, so none of them was acknowledged. With `available`
/// one may have been, so nothing is removed there. Locks hold.
///
/// - Errors: a [Failure] if such a write can neither be ruled out nor taken back.
/// - Threads: any; blocks.
///
/// @param servers without a cache, which would hide a deleted container
public record LostWrites(ListingServers servers, RacingWrites racing) implements ContainerListener {
  private static final int PAGE = 1000;

  @Override
  public void creating(Caller caller, ObjectPath container, Timestamp deletion)
      throws InterruptedException {
    if (!FinalDeletion.is(deletion) || !isDeleted(servers.settings(container, false), deletion)) {
      return;
    }
    ListingPager<InterruptedException> rows =
        new ListingPager<>(
            PAGE,
            (name, version) ->
                read(
                        caller,
                        container,
                        ListingPart.first(PAGE).after(name).query()
                            + ListingPager.versionsAfter(version))
                    .map(Listing::parsed)
                    .orElse(List.of()));
    boolean goesOn = true;
    while (goesOn && rows.hasNext()) {
      goesOn = takeBack(caller, container, deletion, rows.next());
    }
  }

  /// A rival may create the container meanwhile. So a row counts only if the container is still
  /// missing after the row was read.
  ///
  /// @return whether it was
  private boolean takeBack(Caller caller, ObjectPath container, Timestamp deletion, ListedRow row)
      throws InterruptedException {
    // Only this form has the exact clock of the version `null`, which is the first row of its name.
    Optional<Listing> first =
        read(
            caller,
            container,
            ListingPart.first(1).withPrefix(row.name()).query()
                + "&"
                + RowClocks.PARAMETER
                + "=true");
    List<RowClocks> clocks = first.map(Listing::clocks).orElse(List.of());
    if (first.isEmpty() || !isDeleted(servers.settings(container, false), deletion)) {
      return false;
    }
    ObjectTarget target =
        new ObjectTarget(
            new ObjectPath(container.account(), container.container(), row.name()),
            ContainerInfo.of(first.get().facts()).policy(),
            caller.transactionId(),
            true,
            Versioning.SUSPENDED);
    if (!row.version().equals(VersionId.NULL)) {
      racing.removeUnlessLocked(target, row.version());
    } else if (!clocks.isEmpty() && clocks.getFirst().name().equals(row.name())) {
      racing.bury(target, clocks.getFirst().data());
    }
    return true;
  }

  private static boolean isDeleted(Settings container, Timestamp at) {
    return container.isConfirmed()
        && !container.exists()
        && ListingHead.of(container).deleted().equals(at);
  }

  private Optional<Listing> read(Caller caller, ObjectPath container, String query)
      throws InterruptedException {
    Headers headers = Headers.of(BackendHeaders.SHOW_DELETED, "true");
    Response page =
        servers.read(
            new ListingServers.Ask("GET", container, query, headers, caller.transactionId()),
            false);
    if (page.isSuccess() && servers.isStrong(ContainerInfo.of(page.headers()).policy())) {
      return Optional.of(new Listing(page.headers(), page.body()));
    }
    UnwantedBody.discard(page.body());
    if (page.status() >= 500) {
      throw new Failure(
          Failure.Kind.UNAVAILABLE, "The deleted bucket of this name cannot be listed. Try again.");
    }
    return Optional.empty();
  }

  @Override
  public void deleted(Caller caller, ObjectPath container) {}
}
