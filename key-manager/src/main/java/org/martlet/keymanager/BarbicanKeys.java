package org.martlet.keymanager;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.InstantSource;
import org.martlet.common.runtime.Failures;
import org.martlet.identity.ProviderHttp;
import org.martlet.identity.keystone.ServiceSession;
import org.martlet.keymanager.FetchingManager.Purpose;
import org.martlet.keymanager.KeyManagerException.Kind;

/// Fetches secrets from Barbican.
final class BarbicanKeys implements FetchingManager.Source {
  private final URI url;
  private final ServiceSession session;

  BarbicanKeys(BarbicanConfig config, InstantSource clock) {
    this.url = config.url();
    this.session = new ServiceSession(config.user(), new ProviderHttp(config.user().link()), clock);
  }

  @Override
  public byte[] fetch(String key, Purpose purpose)
      throws KeyManagerException, InterruptedException {
    if (purpose == Purpose.WRAP
        && Servers.json(get(key, "", "application/json")).hasNonNull("expiration")) {
      throw new KeyManagerException(
          Kind.DENIED,
          "the secret "
              + key
              + " expires, and the objects would be lost with it:"
              + " make one without an expiration");
    }
    return get(key, "/payload", "application/octet-stream").body();
  }

  private HttpResponse<byte[]> get(String key, String part, String type)
      throws KeyManagerException, InterruptedException {
    HttpResponse<byte[]> response;
    try {
      response =
          session.send(
              HttpRequest.newBuilder(url.resolve("secrets/" + key + part)).header("Accept", type));
    } catch (IOException e) {
      boolean isRefused = Throwables.getRootCause(e) instanceof ServiceSession.LogInRefused;
      throw new KeyManagerException(isRefused ? Kind.DENIED : Kind.UNAVAILABLE, Failures.reason(e));
    }
    // The maintenance page of a load balancer must not become a key.
    if (response.statusCode() != 200
        || !response.headers().firstValue("Content-Type").orElse("").startsWith(type)) {
      throw failure(key, response);
    }
    return response;
  }

  private KeyManagerException failure(String key, HttpResponse<byte[]> response) {
    int status = response.statusCode();
    if (status == 404 && Servers.json(response).has("description")) {
      return new KeyManagerException(
          Kind.NO_KEY, "Barbican at " + url + " has no secret " + key + " with a payload");
    }
    return switch (status) {
      case 401 ->
          new KeyManagerException(
              Kind.DENIED, "Barbican refuses a new token: does it use the Keystone at auth_url?");
      case 403 ->
          new KeyManagerException(
              Kind.DENIED,
              "Martlet's user may not read the secret "
                  + key
                  + ": give it a role in the secret's project, or add it to the secret's ACL");
      default ->
          new KeyManagerException(
              Kind.UNAVAILABLE, url + " responds with " + status + ", and without the secret");
    };
  }
}
