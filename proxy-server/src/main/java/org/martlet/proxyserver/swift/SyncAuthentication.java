package org.martlet.proxyserver.swift;

import com.google.common.base.Strings;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.remote.sync.Realm;
import org.martlet.remote.sync.SyncSignature;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.InfoCache;
import org.martlet.storageservice.policy.Limit;
import org.martlet.storageservice.sync.Realms;

/// Takes the requests of container sync out of the usual pipeline. Like a TempURL, a valid
/// signature stands for the account, limited to the objects of one container.
///
/// @param signed gets the requests with a valid signature
public record SyncAuthentication(Realms realms, InfoCache cache, Filter.Next signed)
    implements Filter {

  @Override
  public Response handle(RequestContext request, Next next)
      throws IOException, InterruptedException {
    String header = request.headers().getOr(SyncSignature.HEADER, "");
    if (header.isEmpty()) {
      return next.handle(request);
    }
    ObjectPath path = Router.parse(request.rawPath());
    request.route(path);
    try {
      Realm realm =
          SyncSignature.parse(header)
              .flatMap(signature -> signer(request, signature))
              .orElseThrow(() -> invalid(path));
      if (!realm.allowHttp() && !request.isSecure()) {
        throw new ApiException(403, "This realm of container sync needs HTTPS.");
      }
      request.grant(new Limit.KeyScope(path.account(), path.container()));
      return signed.handle(request);
    } catch (Failure failure) {
      throw Failures.answer(failure);
    }
  }

  private Optional<Realm> signer(RequestContext request, SyncSignature signature) {
    ObjectPath path = request.path();
    Optional<Realm> realm = realms.find(signature.realm(), path.account());
    if (realm.isEmpty() || path.object() == null) {
      return Optional.empty();
    }
    String key = Strings.nullToEmpty(cache.containerOf(path).header(ListingAttributes.SYNC_KEY));
    // A reverse proxy may have encoded the path in another way.
    boolean isValid =
        Stream.of(
                request.rawPath(),
                PercentCoding.encodePath(PercentCoding.decodeLeniently(request.rawPath())))
            .map(
                spelling ->
                    new SyncSignature.Signed(request.method(), spelling, timestamp(request), key))
            .anyMatch(text -> signature.covers(text, realm.get()));
    return isValid ? realm : Optional.empty();
  }

  /// As it was signed. The [Gatekeeper] has taken it out of the request's own headers.
  static String timestamp(RequestContext request) {
    return request.received().headers().getOr("X-Timestamp", "0");
  }

  private static ApiException invalid(ObjectPath path) {
    return new ApiException(
        401,
        "X-Container-Sync-Auth header not valid; contact cluster operator for support.",
        Headers.of(
            "Www-Authenticate",
            "SwiftContainerSync realm=\"" + PercentCoding.encodePath(path.account()) + "\""));
  }
}
