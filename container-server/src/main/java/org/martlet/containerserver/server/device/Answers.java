package org.martlet.containerserver.server.device;

import com.google.common.base.Splitter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Response;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Leases;
import org.martlet.common.protocol.Refused;
import org.martlet.common.protocol.Reserves;
import org.martlet.common.runtime.Failures;
import org.martlet.containerserver.listing.ListingFault;
import org.martlet.containerserver.listing.ListingState;
import org.martlet.containerserver.listing.row.ListingInfo;
import org.martlet.containerserver.listing.row.Totals;

/// Answers for several verbs.
public final class Answers {
  private Answers() {}

  public static Refused notFound(Headers headers) {
    return new Refused(404, "The resource could not be found.", headers);
  }

  public static Refused conflict(Headers headers) {
    return new Refused(409, "There was a conflict when trying to complete your request.", headers);
  }

  /// Adds the entries with values, with the usual spelling of header names.
  public static void addMetadata(ListingInfo info, Headers headers) {
    info.metadata()
        .forEach(
            (name, value) -> {
              if (!value.value().isEmpty()) {
                headers.set(titleCase(name), value.value());
              }
            });
  }

  /// Adds the digest and the weight of the rows, by which proxies compare replicas.
  public static void addRows(ListingInfo info, Totals totals, Headers headers) {
    headers.set(BackendHeaders.LISTING_DIGEST, totals.digest().toString());
    headers.set(
        BackendHeaders.ROWS_WEIGHT, totals.rows().with(info.forgotten()).weight().toString());
  }

  /// Adds the clocks of some entries, by which proxies merge the metadata of replicas.
  ///
  /// @param keys the request's [BackendHeaders#CLOCKS_OF]; null if it has none
  /// @throws Refused 400 if there are too many
  public static Headers withClocks(@Nullable String keys, ListingState state, Headers headers) {
    @Nullable ListingInfo info = state.info();
    if (keys == null || info == null) {
      return headers;
    }
    List<String> wanted = Splitter.on(',').limit(Leases.MAX_KEYS + 1).splitToList(keys);
    if (wanted.size() > Leases.MAX_KEYS) {
      throw new Refused(400, "Too many keys in " + BackendHeaders.CLOCKS_OF);
    }
    Map<String, Timestamp> clocks = new HashMap<>();
    info.metadata().forEach((name, value) -> clocks.put(Leases.key(name), value.clock()));
    return headers.set(
        BackendHeaders.CLOCKS,
        wanted.stream()
            .map(key -> clocks.getOrDefault(key, Timestamp.ZERO).internal())
            .collect(Collectors.joining(",")));
  }

  /// `x-container-meta-a` becomes `X-Container-Meta-A`.
  static String titleCase(String name) {
    StringBuilder title = new StringBuilder(name);
    for (int i = 0; i < title.length(); i++) {
      char c = title.charAt(i);
      if ((i == 0 || title.charAt(i - 1) == '-') && c >= 'a' && c <= 'z') {
        title.setCharAt(i, (char) (c - 'a' + 'A'));
      }
    }
    return title.toString();
  }

  /// The answer to a failure that the protocol has a status for. Throws any other failure again,
  /// and the transport logs it and answers with 500.
  public static Response of(Throwable failure, boolean withBody) {
    return switch (Failures.cause(failure)) {
      case Refused refused -> refused.response(withBody);
      case ListingFault fault -> of(fault).response(withBody);
      case HttpFault fault -> Refused.of(fault).response(withBody);
      case Throwable other -> throw new CompletionException(other);
    };
  }

  private static Refused of(ListingFault fault) {
    String text = "The drive cannot do that now: " + fault.getMessage();
    return switch (fault.kind()) {
      case BUSY -> new Refused(503, text);
      case FULL -> Reserves.full(text);
      case HUNG, OFFLINE -> new Refused(507, text);
    };
  }

  /// A 503 for which proxies do not avoid the device.
  public static Refused lost(String text) {
    return new Refused(503, text, Headers.of(BackendHeaders.LOST, "listings"));
  }
}
