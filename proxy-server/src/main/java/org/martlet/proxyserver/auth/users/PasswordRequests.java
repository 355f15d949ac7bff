package org.martlet.proxyserver.auth.users;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.IOException;
import java.util.Optional;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.auth.ClusterUsers;
import org.martlet.proxyserver.auth.PasswordGuesses;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.keys.KeyGuard;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.JsonApi;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.OwnUsers;

/// Lets stored users change their own password, the key with which they log in: `POST
/// /api/v1/password` with the `old` and the `new` one. Requests come with their sender known.
public record PasswordRequests(
    StoredUsers users, ReloadableAuth auth, KeyGuard guard, PasswordGuesses guesses)
    implements Filter.Next {
  public static final String PATH = "/api/v1/password";

  public record Change(Optional<String> old, @JsonProperty("new") Optional<String> next) {}

  @Override
  public Response handle(RequestContext request) throws IOException, InterruptedException {
    Principal by = request.manager("passwords");
    if (!request.rawPath().equals(PATH)) {
      throw new ApiException(404);
    }
    if (!request.method().equals("POST")) {
      throw JsonApi.notAllowed("POST");
    }
    request.audit().changes("user:ChangePassword", by.id());
    Change asked = JsonApi.body(request, Change.class, "old and new");
    if (!OwnUsers.isOwn(by)) {
      throw new ApiException(
          403, "The cluster stores no password for you: change it at your identity provider.");
    }
    if (auth.userKey(by.id()).isPresent()) {
      throw new ApiException(
          409, by.id() + " is a user of proxy-server.toml: an operator must change that file.");
    }
    try {
      String old = asked.old.orElseThrow(() -> missing("old"));
      String next = asked.next.orElseThrow(() -> missing("new"));
      change(request, by.id(), old, StoredUsers.checkedKey(next));
      return Response.empty(204);
    } catch (Failure failure) {
      throw UserRequests.refusal(failure);
    }
  }

  private void change(RequestContext request, String login, String old, String next)
      throws InterruptedException {
    ClusterUsers.Found user =
        guesses
            .attempt(request.source(), login, old, () -> users.check(login, old))
            .orElseThrow(this::wrong);
    Optional<String> doubt = guard.resetsPassword(login);
    if (doubt.isPresent()) {
      throw new ApiException(
          409, doubt.get() + " If no server has them any more: martlet users new-key " + login);
    }
    users.changeOwnKey(user, next);
  }

  /// With 401, clients would take their token for expired.
  private ApiException wrong() {
    auth.countWrongKey();
    return new ApiException(403, "The old password is wrong.");
  }

  private static ApiException missing(String name) {
    return ApiException.badRequest(name + " is missing: give the old and the new password.");
  }
}
