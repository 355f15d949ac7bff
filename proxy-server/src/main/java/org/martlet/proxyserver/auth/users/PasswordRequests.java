package org.martlet.proxyserver.auth.users;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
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
import tools.jackson.databind.JsonNode;

/// Lets stored users change their own password, the key with which they log in: `POST
/// /api/v1/password` with the `old` and the `new` one. Requests come with their sender known.
public record PasswordRequests(
    StoredUsers users, ReloadableAuth auth, KeyGuard guard, PasswordGuesses guesses)
    implements Filter.Next {
  public static final String PATH = "/api/v1/password";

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
    JsonNode fields = JsonApi.body(request, Set.of("old", "new"), "old and new");
    if (!OwnUsers.isOwn(by)) {
      throw new ApiException(
          403, "The cluster stores no password for you: change it at your identity provider.");
    }
    if (auth.userKey(by.id()).isPresent()) {
      throw new ApiException(
          409, by.id() + " is a user of proxy-server.toml: an operator must change that file.");
    }
    try {
      change(request, by.id(), text(fields, "old"), StoredUsers.checkedKey(text(fields, "new")));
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

  private static String text(JsonNode fields, String name) {
    return JsonApi.text(fields, name)
        .orElseThrow(
            () ->
                ApiException.badRequest(name + " is missing: give the old and the new password."));
  }
}
