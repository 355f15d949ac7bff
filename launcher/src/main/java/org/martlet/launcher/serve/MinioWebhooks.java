package org.martlet.launcher.serve;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.martlet.common.event.EventReceiver;
import org.martlet.common.event.HttpWebhook;
import org.martlet.control.machine.ManagedToml;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.operator.Variables;

/// The receivers of events in MinIO's variables. No message has a value.
final class MinioWebhooks {
  private static final String ENABLE = "MINIO_NOTIFY_WEBHOOK_ENABLE";
  private static final String ENDPOINT = "MINIO_NOTIFY_WEBHOOK_ENDPOINT";
  private static final String TOKEN = "MINIO_NOTIFY_WEBHOOK_AUTH_TOKEN";
  private static final String OWN = "MARTLET_CLUSTER__EVENT_RECEIVER";

  private final Map<String, String> environment;
  private final Set<String> variables = new HashSet<>();
  private final Map<String, Map<String, String>> receivers = new TreeMap<>();

  /// @throws UserMistake if a variable is wrong
  MinioWebhooks(Map<String, String> environment) {
    this.environment = environment;
    environment.keySet().stream()
        .filter(name -> (name + "_").startsWith(ENABLE + "_"))
        .map(name -> name.substring(ENABLE.length()).replaceFirst("_FILE$", ""))
        .sorted()
        .filter(this::isOn)
        .forEach(this::add);
  }

  /// The names of those that have an effect.
  Set<String> variables() {
    return variables;
  }

  void applyTo(ManagedToml cluster) {
    cluster.setAll("event_receiver", receivers);
  }

  private boolean isOn(String suffix) {
    return switch (value(ENABLE + suffix).orElse("off").toLowerCase(Locale.ROOT)) {
      case "on", "true", "enabled", "1" -> true;
      case "off", "false", "disabled", "0" -> false;
      default -> throw new UserMistake(ENABLE + suffix + " must be on or off");
    };
  }

  private void add(String suffix) {
    String name = suffix.isEmpty() ? "_" : suffix.substring(1);
    if (!EventReceiver.isName(name)) {
      throw new UserMistake(
          ENABLE
              + suffix
              + " must end in a name of 1 to 64 letters, digits, hyphens and underscores");
    }
    if (Variables.value(environment, OWN).isPresent()) {
      throw new UserMistake(ENABLE + suffix + " and " + OWN + " are both set: remove one of them");
    }
    Map<String, String> keys = new LinkedHashMap<>();
    keys.put(
        "url",
        value(ENDPOINT + suffix)
            .filter(MinioWebhooks::isUrl)
            .orElseThrow(
                () ->
                    new UserMistake(
                        ENDPOINT
                            + suffix
                            + " must be http://HOST... or https://HOST..., without a user, and without an underscore in HOST")));
    keys.put("format", "minio");
    value(TOKEN + suffix)
        .ifPresent(token -> keys.put("authorization", authorization(token, suffix)));
    receivers.put(name, keys);
  }

  /// A token of two words has its own scheme, such as `Basic`.
  private static String authorization(String token, String suffix) {
    if (!HttpWebhook.isAuthorization(token)) {
      throw new UserMistake(TOKEN + suffix + " must be one line of ASCII");
    }
    return token.contains(" ") ? token : "Bearer " + token;
  }

  private static boolean isUrl(String text) {
    try {
      return HttpWebhook.accepts(new URI(text));
    } catch (URISyntaxException e) {
      return false;
    }
  }

  private Optional<String> value(String name) {
    variables.addAll(List.of(name, name + "_FILE"));
    return Variables.value(environment, name);
  }
}
