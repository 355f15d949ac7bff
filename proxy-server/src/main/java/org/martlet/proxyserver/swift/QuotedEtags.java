package org.martlet.proxyserver.swift;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.front.RequestFlags;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.InfoCache;

/// Puts objects' ETags in quotes, as RFC 9110 requires, if the container, the account or the
/// configuration says so; the first of them with a setting decides. Clients of Swift expect no
/// quotes.
///
/// If an account cannot be looked up, it counts as one without a setting for [#PAUSE], so that not
/// every read waits for it again.
public final class QuotedEtags implements Filter {
  private static final String ETAG = "ETag";
  private static final Duration PAUSE = Duration.ofSeconds(30);

  private final InfoCache cache;
  private final boolean byDefault;
  private final InstantSource clock;
  private volatile Instant asksAgain = Instant.MIN;

  /// @param byDefault the default if neither container nor account has the setting
  public QuotedEtags(InfoCache cache, boolean byDefault, InstantSource clock) {
    this.cache = cache;
    this.byDefault = byDefault;
    this.clock = clock;
  }

  @Override
  public Response handle(RequestContext request, Next next)
      throws IOException, InterruptedException {
    Response response = next.handle(request);
    String etag = response.headers().getOr(ETAG, "");
    boolean isPlain = !etag.isEmpty() && !etag.startsWith("\"") && !etag.startsWith("W/");
    if (isPlain && isWanted(request.rawPath())) {
      response.headers().set(ETAG, "\"" + etag + "\"");
    }
    return response;
  }

  private boolean isWanted(String rawPath) {
    try {
      ObjectPath path = Router.parse(rawPath);
      return path.object() != null && isWanted(path);
    } catch (ApiException | Failure e) {
      // The setting is unknown. An ETag without quotes is correct, too.
      return false;
    }
  }

  private boolean isWanted(ObjectPath object) {
    String ofContainer = cache.containerOf(object).header(ListingAttributes.QUOTED_ETAGS);
    return ofContainer == null ? isWantedBy(object.account()) : RequestFlags.isTrue(ofContainer);
  }

  private boolean isWantedBy(String account) {
    if (clock.instant().isBefore(asksAgain)) {
      return byDefault;
    }
    try {
      String value = cache.accountInfo(account).header(ListingAttributes.ACCOUNT_QUOTED_ETAGS);
      return value == null ? byDefault : RequestFlags.isTrue(value);
    } catch (Failure e) {
      asksAgain = clock.instant().plus(PAUSE);
      return byDefault;
    }
  }
}
