package org.martlet.background.mirror;

import java.util.ArrayList;
import java.util.List;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.listing.MajorityPages;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ListedRows;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.mirror.Mirrors;

/// The list of all mirrors of the cluster. It needs no storage service, which most nodes never
/// open.
@FunctionalInterface
interface MirrorList {
  int PAGE = 1000;
  int MAX_PAGE_BYTES = 4 << 20;

  /// @throws Failure if no majority answers
  List<Mirrors.Listed> read() throws InterruptedException;

  static MirrorList in(StorageCluster cluster) {
    MajorityPages pages = MajorityPages.strict(cluster);
    return () -> {
      List<Mirrors.Listed> all = new ArrayList<>();
      List<Mirrors.Listed> page;
      do {
        page = page(pages, all.isEmpty() ? "" : all.getLast().name());
        all.addAll(page);
      } while (page.size() == PAGE);
      return all;
    };
  }

  private static List<Mirrors.Listed> page(MajorityPages pages, String after)
      throws InterruptedException {
    BackendAnswer page =
        pages.read(
            BackendRequest.of(
                    "GET",
                    ObjectPath.container(Mirrors.ACCOUNT, Mirrors.CONTAINER),
                    new Headers(),
                    "-")
                .withQuery(ListingPart.first(PAGE).after(after).query()),
            false);
    if (!page.isSuccess()) {
      page.discard();
      if (page.status() == 404) {
        return List.of();
      }
      throw Failure.ofStatus(page.status(), "listing the mirrors");
    }
    try {
      return ListedRows.page(page.body(), MAX_PAGE_BYTES).stream()
          .map(row -> Mirrors.Listed.parse(row.name()))
          .toList();
    } catch (HttpFault e) {
      throw new Failure(Failure.Kind.UNAVAILABLE, String.valueOf(e.getMessage()));
    }
  }
}
