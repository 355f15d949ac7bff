package org.martlet.proxyserver.auth.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.martlet.proxyserver.admin.AdminCall;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.admin.Right;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.auth.ClusterUsers;
import org.martlet.proxyserver.auth.PasswordGuesses;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.manage.UserAdministration;
import org.martlet.proxyserver.front.ApiException;

/// Lets stored users change their own password, the key with which they log in.
public record PasswordRequests(
    UserAdministration admin, ClusterUsers users, ReloadableAuth auth, PasswordGuesses guesses) {
  public static final Operation<None, Change, None> CHANGE =
      Operation.change(
              "changePassword",
              "POST /password",
              Right.USER,
              "user:ChangePassword",
              "Changes the sender's own password.")
          .takes(Change.class)
          .lenient();

  public record Change(Optional<String> old, @JsonProperty("new") Optional<String> next) {}

  public List<Route<?, ?, ?>> routes() {
    return Calls.routes("Users", CHANGE.to(this::change));
  }

  private None change(AdminCall<None, Change> call) throws IOException, InterruptedException {
    String login = call.by().id();
    Change asked = call.body();
    String old = asked.old.orElseThrow(() -> missing("old"));
    admin.changePassword(
        Calls.manager(call),
        () ->
            guesses
                .attempt(call.request().source(), login, old, () -> users.check(login, old))
                .orElseThrow(this::wrong),
        old,
        asked.next.orElseThrow(() -> missing("new")));
    return None.NONE;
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
