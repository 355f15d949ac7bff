package org.martlet.control.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.SecureRandom;
import java.util.Base64;
import org.martlet.common.config.ClusterValues;
import org.martlet.control.operator.Words;
import org.martlet.storageservice.seal.SealingKeys;

/// The cluster's settings as its layout has them. They may be secrets, and the layout lies on the
/// data disks.
public final class SealedSettings {
  private static final String CONTEXT = "cluster settings";

  private SealedSettings() {}

  /// @return empty for no settings
  /// @throws IllegalArgumentException if they are too large
  public static String seal(ClusterValues settings, SealingKeys keys) {
    if (settings.values().isEmpty()) {
      return "";
    }
    byte[] json = settings.text().getBytes(UTF_8);
    if (json.length > ClusterValues.MAX_BYTES) {
      throw new IllegalArgumentException(
          "the cluster's settings would have more than " + Words.size(ClusterValues.MAX_BYTES));
    }
    return Base64.getEncoder().encodeToString(keys.seal(json, CONTEXT, new SecureRandom()));
  }

  /// @throws IllegalArgumentException if they cannot be read
  public static ClusterValues open(String blob, SealingKeys keys) {
    if (blob.isEmpty()) {
      return ClusterValues.NONE;
    }
    return keys.open(Base64.getDecoder().decode(blob), CONTEXT)
        .map(json -> ClusterValues.parse(new String(json, UTF_8)))
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "the cluster's settings are sealed with a key that cluster.toml lacks. Put it"
                        + " back as other_sealing_key, and set any setting again; or begin anew"
                        + " with martlet config unset --all"));
  }
}
