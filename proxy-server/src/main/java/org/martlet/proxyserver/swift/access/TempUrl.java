package org.martlet.proxyserver.swift.access;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.AddressRange;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.front.QueryParameters;
import org.martlet.proxyserver.front.RequestContext;

/// The parameters of a temporary URL, before its signature is checked.
///
/// @param signature not checked yet
/// @param expires seconds since the epoch
/// @param prefix the common prefix of all objects for which the URL is valid; empty if it is for
///     one object
/// @param addresses the clients' addresses from which it is valid; empty for all
/// @param author the sealed user with whom a share link of the console ends, perhaps followed by
///     `~` and an ETag; empty for other URLs
/// @param path the decoded path, as in the signed text
/// @param object the same, parsed; a container if the URL reads the front page of its website
record TempUrl(
    GivenSignature signature,
    long expires,
    Optional<String> prefix,
    Optional<String> addresses,
    Optional<String> author,
    String path,
    ObjectPath object) {
  static final String SIGNATURE = "temp_url_sig";
  static final String EXPIRES = "temp_url_expires";
  private static final String PREFIX = "temp_url_prefix";
  private static final String ADDRESSES = "temp_url_ip_range";
  private static final String AUTHOR = "temp_url_user";
  private static final String BEFORE_ETAG = "~";

  /// The end of the year 9999: dates in answers cannot be later.
  private static final long LAST_SECOND = 253_402_300_799L;

  private static final Pattern ISO =
      Pattern.compile(
          "(\\d{4})-(\\d{1,2})-(\\d{1,2})T(\\d{1,2}):(\\d{1,2}):(\\d{1,2})Z",
          Pattern.CASE_INSENSITIVE);

  /// Whether a request tries to use a signature, valid or not.
  static boolean isMeant(QueryParameters query) {
    return query.contains(SIGNATURE) || query.contains(EXPIRES);
  }

  /// Reads a temporary URL; empty if a parameter is invalid. The first value of a repeated
  /// parameter counts.
  static Optional<TempUrl> of(RequestContext request) {
    QueryParameters query = request.query();
    Optional<GivenSignature> signature = query.first(SIGNATURE).flatMap(GivenSignature::parse);
    OptionalLong expires = seconds(query.first(EXPIRES).orElse(""));
    Optional<String> path = PercentCoding.decodeName(request.rawPath());
    Optional<ObjectPath> object = path.flatMap(TempUrl::object);
    if (signature.isEmpty() || expires.isEmpty() || path.isEmpty() || object.isEmpty()) {
      return Optional.empty();
    }
    Optional<String> prefix = query.first(PREFIX);
    if (!isOpened(object.get(), prefix, request.method())) {
      return Optional.empty();
    }
    return Optional.of(
        new TempUrl(
            signature.get(),
            expires.getAsLong(),
            prefix,
            query.first(ADDRESSES).filter(range -> !range.isEmpty()),
            query.first(AUTHOR),
            path.get(),
            object.get()));
  }

  private static boolean isOpened(ObjectPath path, Optional<String> prefix, String method) {
    String name = path.object();
    return name == null
        ? prefix.equals(Optional.of("")) && (method.equals("GET") || method.equals("HEAD"))
        : name.startsWith(prefix.orElse(""));
  }

  /// The object or container in a path, which must begin with `/v1/`: the signature covers that.
  private static Optional<ObjectPath> object(String path) {
    String[] parts = path.split("/", 5);
    boolean named =
        parts.length >= 4
            && parts[0].isEmpty()
            && parts[1].equals("v1")
            && !parts[2].isEmpty()
            && !parts[3].isEmpty();
    if (!named) {
      return Optional.empty();
    }
    boolean isContainer = parts.length == 4 || parts[4].isEmpty();
    return Optional.of(new ObjectPath(parts[2], parts[3], isContainer ? null : parts[4]));
  }

  /// Reads seconds since the epoch, or `2030-01-31T12:00:00Z`; empty if the text is neither.
  static OptionalLong seconds(String text) {
    String given = text.strip();
    if (given.matches("\\+?[0-9]{1,18}")) {
      long seconds = Long.parseLong(given);
      return seconds <= LAST_SECOND ? OptionalLong.of(seconds) : OptionalLong.empty();
    }
    Matcher iso = ISO.matcher(given);
    if (!iso.matches()) {
      return OptionalLong.empty();
    }
    int[] parts = new int[6];
    for (int i = 0; i < parts.length; i++) {
      parts[i] = Integer.parseInt(iso.group(i + 1));
    }
    try {
      return OptionalLong.of(
          LocalDateTime.of(parts[0], parts[1], parts[2], parts[3], parts[4], parts[5])
              .toEpochSecond(ZoneOffset.UTC));
    } catch (DateTimeException e) {
      return OptionalLong.empty();
    }
  }

  /// The sealed user of a share link.
  Optional<String> sealedAuthor() {
    return author.map(text -> text.split(BEFORE_ETAG, 2)[0]);
  }

  /// The ETag of the static large object for which a share link was made, if it was made for one.
  Optional<String> sharedEtag() {
    return author
        .filter(text -> text.contains(BEFORE_ETAG))
        .map(text -> text.split(BEFORE_ETAG, 2)[1]);
  }

  /// Whether the URL is valid for a client with this address.
  boolean allows(Optional<InetAddress> client) {
    return addresses.isEmpty()
        || AddressRange.parse(addresses.get())
            .flatMap(range -> client.filter(range::contains))
            .isPresent();
  }

  /// The query with which other names of the prefix are read, with its question mark; empty if the
  /// URL is for one object.
  ///
  /// @param given the query that this was read from
  String queryOfLinks(QueryParameters given) {
    if (prefix.isEmpty()) {
      return "";
    }
    return parameter("?" + PREFIX, prefix.get())
        + parameter("&" + EXPIRES, Long.toString(expires))
        + parameter("&" + SIGNATURE, given.first(SIGNATURE).orElse(""))
        + addresses.map(range -> parameter("&" + ADDRESSES, range)).orElse("")
        + (given.contains("inline") ? "&inline" : "");
  }

  private static String parameter(String name, String value) {
    return name + "=" + PercentCoding.encodePath(value);
  }

  /// The signed text that allows a method.
  byte[] message(String method) {
    String from = addresses.map(range -> "ip=" + range + "\n").orElse("");
    String by = author.map(user -> "user=" + user + "\n").orElse("");
    String what =
        prefix
            .map(p -> "prefix:/v1/" + object.account() + "/" + object.container() + "/" + p)
            .orElse(path);
    return (by + from + method + "\n" + expires + "\n" + what).getBytes(StandardCharsets.UTF_8);
  }
}
