package org.martlet.proxyserver.swift;

import java.io.IOException;
import java.time.InstantSource;
import java.util.Set;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.front.Rule;

/// Refuses changes to accounts that are read-only, or to all. While the clock is far behind, it
/// refuses all changes: their dates would shorten retentions and lives.
public final class ReadOnly implements Filter, Rule {
  private static final Set<String> WRITING = Set.of("PUT", "POST", "COPY");

  private final InstantSource clock;
  private volatile ReadOnlyConfig config;

  public ReadOnly(ReadOnlyConfig config, InstantSource clock) {
    this.config = config;
    this.clock = clock;
  }

  /// Replaces the settings from the next request on.
  public void change(ReadOnlyConfig other) {
    config = other;
  }

  @Override
  public Response handle(RequestContext request, Next next)
      throws IOException, InterruptedException {
    checkClock(request.method());
    ReadOnlyConfig now = config;
    if (now.isInForce() && isChange(now, request.method())) {
      refuse(now, changed(request));
    }
    return next.handle(request);
  }

  @Override
  public void check(String method, ObjectPath path) {
    checkClock(method);
    ReadOnlyConfig now = config;
    if (isChange(now, method)) {
      refuse(now, path.account());
    }
  }

  private void checkClock(String method) {
    if ((WRITING.contains(method) || method.equals("DELETE")) && WitnessedClock.isBehind(clock)) {
      throw new ApiException(503, "The server's clock is far behind. See martlet status.");
    }
  }

  private static boolean isChange(ReadOnlyConfig now, String method) {
    return WRITING.contains(method) || (method.equals("DELETE") && !now.allowDeletes());
  }

  private static void refuse(ReadOnlyConfig now, String account) {
    if (now.all() || now.accounts().contains(account)) {
      throw new ApiException(405, "Writes are disabled for this account.");
    }
  }

  /// The account that a request changes.
  private static String changed(RequestContext request) {
    String changed = Router.parse(request.rawPath()).account();
    if (request.method().equals("COPY")) {
      String destination = request.headers().getOr("Destination-Account", "");
      changed =
          destination.isEmpty() ? changed : PercentCoding.decodeName(destination).orElse(changed);
    }
    return changed;
  }
}
