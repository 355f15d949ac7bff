package org.martlet.console;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.common.http.BlockingHandlers;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.model.RowLimits;

/// The requests under `get/`: one object, or a ZIP of several, for everybody with a ticket for it.
///
/// - Threads: any; blocks.
///
/// @param threads make the pieces of a ZIP
record Downloads(
    HttpHandler api, Users users, Tickets tickets, ConsoleAudit audit, Executor threads) {
  static final String PATH = "/get/";

  private static final Pattern TICKET = Pattern.compile("/get/([A-Za-z0-9_.-]{1,5000})(/v1/[^?]+)");
  private static final Pattern SHOWN =
      Pattern.compile("(image/(?!svg)|audio/|video/|text/plain\\b|application/pdf(;|$)).*");

  /// Of the form with the names for a ZIP. The page knows this limit.
  private static final int MAX_FORM = 2 << 20;

  Response answer(ServerRequest server) throws HttpFault {
    Request request = server.request();
    Matcher parts = TICKET.matcher(request.rawPath());
    QueryString query = QueryString.parse(request.rawQuery());
    boolean isZip = query.contains("zip");
    boolean reads =
        Set.of("GET", "HEAD").contains(request.method())
            || (isZip && request.method().equals("POST"));
    Optional<Supplier<String>> tokens =
        reads && parts.matches()
            ? tickets
                .user(parts.group(1), parts.group(2) + (isZip ? Tickets.ZIP : ""))
                .map(this::tokens)
            : Optional.empty();
    if (tokens.isEmpty()) {
      return audit.refuse(server, 403, "This link is over. Go back to the console.\n");
    }
    Supplier<Headers> signed = () -> signed(request, tokens.get());
    if (!isZip) {
      return object(server, signed.get(), parts.group(2), query);
    }
    List<String> names = chosen(request, query);
    return names.stream().anyMatch(name -> name.length() > RowLimits.MAX_NAME_BYTES)
        ? audit.refuse(server, 400, "A chosen name is longer than that of any file.\n")
        : zip(server, signed, parts.group(2), names);
  }

  /// Names that are too long for a URL come in a form. Its one field has the query, because browsers
  /// would change the line ends in names.
  private static List<String> chosen(Request request, QueryString query) throws HttpFault {
    if (!request.method().equals("POST")) {
      return query.all("only");
    }
    byte[] form = BlockingHandlers.await(Bodies.readAll(request.body(), MAX_FORM));
    String field = QueryString.parse(new String(form, ISO_8859_1)).getOr("query", "");
    return QueryString.parse(field).all("only");
  }

  private Response object(ServerRequest server, Headers headers, String path, QueryString query)
      throws HttpFault {
    Request request = server.request();
    for (String name : Set.of("Range", "If-Range", "If-None-Match", "If-Modified-Since")) {
      String value = request.headers().get(name);
      if (value != null) {
        headers.add(name, value);
      }
    }
    String version = query.get("version-id");
    String target = version == null ? path : path + "?version-id=" + PercentCoding.encode(version);
    Request read = Request.withoutBody(request.method(), target, headers);
    return named(
        BlockingHandlers.await(api.handle(new ApiRequest(server, read))),
        path,
        query.contains("shown"));
  }

  /// Tokens for one download, which stay on the server. A ZIP may take longer than a session lasts.
  private Supplier<String> tokens(Users.User user) {
    if (user.pass().isEmpty()) {
      return () -> users.token(user, Users.TOKEN_LIFE);
    }
    String token = users.token(user, Tickets.LIFE);
    return () -> token;
  }

  /// The fields of a request to the API as a user.
  private static Headers signed(Request from, Supplier<String> tokens) {
    Headers headers =
        Headers.of("X-Auth-Token", tokens.get())
            .add("Host", from.headers().getOr("Host", "localhost"));
    ApiRequest.copyForwarded(from.headers(), headers);
    return headers;
  }

  /// @param folder its path, percent-encoded; its name is one part, and may be empty
  private Response zip(
      ServerRequest from, Supplier<Headers> headers, String folder, List<String> chosen) {
    int slash = folder.lastIndexOf('/');
    String container = folder.substring(0, slash);
    String name = PercentCoding.decodeLeniently(folder.substring(slash + 1));
    String last = chosen.size() == 1 ? chosen.getFirst() : name;
    String title =
        last.isEmpty()
            ? container.substring(container.lastIndexOf('/') + 1)
            : PercentCoding.encode(lastPart(last));
    return FolderZip.answer(
        new ZipFiles(api, from, headers, container, name, chosen), title, threads);
  }

  /// The last part of a name, with or without a slash at its end.
  private static String lastPart(String name) {
    String whole = name.endsWith("/") ? name.substring(0, name.length() - 1) : name;
    return whole.substring(whole.lastIndexOf('/') + 1);
  }

  private static Response named(Response response, String path, boolean shown) {
    boolean inline = shown && SHOWN.matcher(response.headers().getOr("Content-Type", "")).matches();
    String name = PercentCoding.decodeLeniently(path);
    String last = name.substring(name.lastIndexOf('/') + 1);
    response
        .headers()
        .set(
            "Content-Disposition",
            inline ? "inline" : "attachment; filename*=UTF-8''" + PercentCoding.encode(last));
    return response;
  }
}
