package org.martlet.storageservice.attach;

import java.io.IOException;
import java.util.List;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.ListingPages;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.json.Json;
import org.martlet.common.protocol.KnownName;
import org.martlet.common.protocol.ListingPager;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.ListingPart;
import tools.jackson.core.JacksonException;

/// Reads pages of a bucket's own rows, by a majority. It checks no right.
///
/// @param like a request with the bucket, the headers and the transaction
record LocalRows(ListingPages pages, BackendRequest like) {
  private static final int MAX_PAGE = 16 << 20;

  List<KnownName> known(ListingPart from, boolean withFlags) throws InterruptedException {
    BackendAnswer page =
        get(
            from.query()
                + "&"
                + KnownName.PARAMETER
                + "=true"
                + (withFlags ? ListingPager.versionsAfter("") : ""));
    try {
      return List.of(
          Json.MAPPER.readValue(
              new BlockingBody(page.body()).readAll(MAX_PAGE), KnownName[].class));
    } catch (IOException | JacksonException e) {
      throw brokenOff();
    }
  }

  List<Row> rows(String query, RowForm form) throws InterruptedException {
    try {
      return form.split(new BlockingBody(get(query + form.parameters()).body()).readAll(MAX_PAGE));
    } catch (IOException | JacksonException e) {
      throw brokenOff();
    }
  }

  private BackendAnswer get(String query) throws InterruptedException {
    BackendAnswer page = pages.read(like.withQuery(query), false);
    if (!page.isSuccess()) {
      page.discard();
      throw brokenOff();
    }
    return page;
  }

  private static Failure brokenOff() {
    return new Failure(Failure.Kind.UNAVAILABLE, "A listing broke off. Try again.");
  }
}
