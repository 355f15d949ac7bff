package org.martlet.console;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.BlockingHandlers;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.protocol.ListedRow;
import org.martlet.common.protocol.ListedRows;
import org.martlet.common.protocol.ListingPager;

/// The files that somebody chose for a ZIP, with all files in chosen folders. They are read with
/// the rights of that user.
///
/// - Threads: one at a time; blocks.
final class ZipFiles {
  private static final int PAGE = 1000;
  private static final int PAGE_BYTES = 8 << 20;

  private final HttpHandler api;
  private final ServerRequest from;
  private final Supplier<Headers> headers;
  private final String container;
  private final String folder;
  private final List<String> chosen;

  private int begun;

  /// Of the chosen folder that was begun last.
  private @Nullable ListingPager<IOException> files;

  /// @param headers makes those of each request, with a token: a ZIP may take longer than one lives
  /// @param container its path, percent-encoded
  /// @param folder the name before those of the chosen files; empty or with a slash at its end
  /// @param chosen files and, with a slash at their end, folders
  ZipFiles(
      HttpHandler api,
      ServerRequest from,
      Supplier<Headers> headers,
      String container,
      String folder,
      List<String> chosen) {
    this.api = api;
    this.from = from;
    this.headers = headers;
    this.container = container;
    this.folder = folder;
    this.chosen = List.copyOf(chosen);
  }

  /// The same files, from the first one on.
  ZipFiles again() {
    return new ZipFiles(api, from, headers, container, folder, chosen);
  }

  /// The name of the next file, without that of the folder; null after the last.
  @Nullable String next() throws IOException {
    while (files == null || !files.hasNext()) {
      if (begun == chosen.size()) {
        return null;
      }
      String name = chosen.get(begun++);
      if (!name.endsWith("/")) {
        return name;
      }
      files = new ListingPager<>(PAGE, (after, version) -> list(folder + name, after));
    }
    return files.next().name().substring(folder.length());
  }

  /// The answer to GET of a file.
  Response read(String name) throws IOException {
    return ask(container + "/" + PercentCoding.encode(folder + name));
  }

  private List<ListedRow> list(String prefix, String after) throws IOException {
    Response answer =
        ask(
            container
                + "?format=json&limit="
                + PAGE
                + "&prefix="
                + PercentCoding.encode(prefix)
                + "&marker="
                + PercentCoding.encode(after));
    byte[] body = BlockingHandlers.await(Bodies.readAll(answer.body(), PAGE_BYTES));
    if (answer.status() == 403) {
      throw new AccessDeniedException(prefix);
    }
    if (!answer.isSuccess()) {
      throw new IOException("a folder for a ZIP cannot be listed: status " + answer.status());
    }
    return body.length == 0 ? List.of() : ListedRows.page(body);
  }

  private Response ask(String target) throws IOException {
    Request request = Request.withoutBody("GET", target, headers.get());
    return BlockingHandlers.await(api.handle(new ApiRequest(from, request)));
  }
}
