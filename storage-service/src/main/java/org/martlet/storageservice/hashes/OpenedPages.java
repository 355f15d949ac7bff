package org.martlet.storageservice.hashes;

import java.io.IOException;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.ListingPages;
import org.martlet.common.http.ProducedBody;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.S3Rows;
import org.martlet.storageservice.scope.ScopeKeys;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Opens the sealed hashes in every listing that a proxy reads. A page without any passes
/// untouched. Without a key, the page has a [WithheldHash] in each place.
///
/// The listings of the cluster's own accounts stay sealed. Nobody uses their hashes, and uploads
/// must be listed and aborted without waiting for a key.
public final class OpenedPages implements ListingPages {
  private static final Logger LOG = LoggerFactory.getLogger(OpenedPages.class);

  private final ListingPages pages;
  private final ScopeKeys keys;

  public OpenedPages(ListingPages pages, ScopeKeys keys) {
    this.pages = pages;
    this.keys = keys;
  }

  @Override
  public BackendAnswer read(BackendRequest request, boolean newest) throws InterruptedException {
    BackendAnswer page = pages.read(request, newest);
    if (!page.headers().contains(BackendHeaders.SEALED_HASHES)
        || request.path().account().startsWith(".")) {
      return page;
    }
    HashOpener hashes = new HashOpener(keys, request.path(), HashOpener.PATIENCE);
    ProducedBody.Source rows =
        S3Rows.TYPE.equals(page.headers().get("Content-Type"))
            ? new OpenedS3Rows(page.body(), hashes)
            : new OpenedJson(
                page.body(), hashes, request.headers().contains(BackendHeaders.NAME_KEYS));
    try {
      return new BackendAnswer(
          page.status(),
          page.headers().copy().remove("Content-Length"),
          ProducedBody.of(rows, Thread::startVirtualThread),
          page.node());
    } catch (IOException e) {
      LOG.debug("the listing of {} broke off", request.path(), e);
      return BackendAnswer.withoutBody(503, null);
    }
  }
}
