package org.martlet.e2e.upgrade;

import java.util.HashMap;
import java.util.Map;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.machine.Machine;

/// Logs each user in once, and takes the token to every proxy, of whichever release.
final class Logins {
  private final Map<String, SwiftClient> tokens = new HashMap<>();

  User at(Machine proxy, String name) {
    String account = name.substring(0, name.indexOf(':'));
    String id = name.substring(account.length() + 1);
    SwiftClient swift =
        tokens.computeIfAbsent(
            name, user -> SwiftClient.login(proxy.url(), user, "log-in of " + id));
    return new User(User.s3(proxy, id), swift.at(proxy.url() + "/v1/AUTH_" + account));
  }
}
