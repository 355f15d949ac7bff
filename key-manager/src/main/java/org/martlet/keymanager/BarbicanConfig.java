package org.martlet.keymanager;

import java.net.URI;
import java.time.Duration;
import org.martlet.common.config.ConfigTable;
import org.martlet.identity.keystone.ServiceUser;

/// OpenStack's Barbican, and the log-in at its Keystone.
///
/// @param url ends with `/v1/`
record BarbicanConfig(URI url, ServiceUser user) implements KeyManagerConfig {

  static BarbicanConfig read(ConfigTable table) {
    String url = table.requiredText("url");
    ServiceUser user =
        ServiceUser.read(table)
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "set auth_url, username and password for Keystone"));
    return new BarbicanConfig(Servers.version1(user.link(), url), user);
  }

  @Override
  public Duration timeout() {
    return user.link().timeout();
  }

  @Override
  public void checkKeyName(String key) {
    if (!key.matches("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")) {
      throw new IllegalArgumentException(
          "a key in Barbican is named by the UUID at the end of its \"Secret href\"");
    }
  }
}
