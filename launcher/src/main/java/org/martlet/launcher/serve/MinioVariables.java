package org.martlet.launcher.serve;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.control.machine.ManagedToml;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.operator.Variables;

/// Reads MinIO's variables, and those of Bitnami's image. No message has a value.
record MinioVariables(Map<String, String> environment) {
  static final String CERTIFICATE = "MARTLET_PROXY_SERVER__TLS__CERTIFICATE";
  private static final String FILE = "_FILE";

  /// A setting, with its names from the newest to the oldest.
  enum Setting {
    ACCESS_KEY("ROOT_USER", "ACCESS_KEY"),
    SECRET_KEY("ROOT_PASSWORD", "SECRET_KEY"),
    BUCKETS("DEFAULT_BUCKETS"),
    VOLUMES("VOLUMES", "DATA_DIR"),
    BROWSER("BROWSER"),
    REDIRECT("BROWSER_REDIRECT"),
    REDIRECT_URL("BROWSER_REDIRECT_URL"),
    PORT("API_PORT_NUMBER"),
    CONSOLE_PORT("CONSOLE_PORT_NUMBER"),
    SCHEME("SCHEME"),
    DISTRIBUTED("DISTRIBUTED_MODE_ENABLED"),
    ADDRESS("ADDRESS"),
    CONSOLE_ADDRESS("CONSOLE_ADDRESS"),
    DOMAINS("DOMAIN"),
    ORIGINS("API_CORS_ALLOW_ORIGIN"),
    REGION("SITE_REGION", "REGION", "REGION_NAME");

    private final ImmutableList<String> names;

    Setting(String... names) {
      this.names = Stream.of(names).map("MINIO_"::concat).collect(ImmutableList.toImmutableList());
    }
  }

  private static final Map<Setting, String> OF_FIRST_USER =
      Map.of(
          Setting.ACCESS_KEY,
          FirstUser.ACCESS_KEY,
          Setting.SECRET_KEY,
          FirstUser.SECRET_KEY,
          Setting.BUCKETS,
          FirstUser.BUCKETS);

  Optional<String> value(Setting setting) {
    return Variables.value(environment, name(setting));
  }

  /// The items between commas or blanks.
  List<String> items(Setting setting) {
    return Splitter.onPattern("[,\\s]").omitEmptyStrings().splitToList(value(setting).orElse(""));
  }

  Optional<String> address(Setting whole, Setting port) {
    return value(whole).or(() -> value(port).map(":"::concat));
  }

  ConsoleWish console() {
    Optional<String> url = value(Setting.REDIRECT_URL);
    if (url.filter(text -> !text.matches("https?://[!-~]+")).isPresent()) {
      throw new UserMistake(name(Setting.REDIRECT_URL) + " must be a URL such as https://HOST/");
    }
    return new ConsoleWish(isOn(Setting.BROWSER), isOn(Setting.REDIRECT), url);
  }

  private boolean isOn(Setting setting) {
    String value = value(setting).orElse("on");
    if (!MinioRestrictions.isOn(value) && !MinioRestrictions.isOff(value)) {
      throw new UserMistake(name(setting) + " must be on or off");
    }
    return MinioRestrictions.isOn(value);
  }

  boolean namesCertificate() {
    return !environment.getOrDefault(CERTIFICATE, "").isEmpty();
  }

  /// Several separate stores must not pass for a cluster, nor HTTP for HTTPS.
  private void refuseWhatWouldBeWeaker() {
    if (!value(Setting.DISTRIBUTED).orElse("no").matches("(?i)no|false|0")) {
      throw new UserMistake(
          name(Setting.DISTRIBUTED)
              + " must be no. For several machines: docs/run/install.md, or docs/run/kubernetes.md");
    }
    if (!value(Setting.SCHEME).orElse("http").equalsIgnoreCase("http") && !namesCertificate()) {
      throw new UserMistake(
          name(Setting.SCHEME)
              + " must be http, unless "
              + CERTIFICATE
              + " and MARTLET_PROXY_SERVER__TLS__KEY name the files for HTTPS");
    }
  }

  MinioWebhooks webhooks() {
    return new MinioWebhooks(environment);
  }

  /// The one in use, or else the newest.
  private String name(Setting setting) {
    return setting.names.stream()
        .filter(name -> Variables.value(environment, name).isPresent())
        .findFirst()
        .orElse(setting.names.getFirst());
  }

  /// The variables as `serve` reads them. Those of MinIO that remain have no effect.
  ///
  /// @throws UserMistake with MinIO's names, if the first key or a bucket is wrong
  Map<String, String> translated() {
    refuseWhatWouldBeWeaker();
    Map<String, String> ours = new HashMap<>(environment);
    ours.keySet().removeAll(webhooks().variables());
    for (Setting setting : Setting.values()) {
      ours.remove(name(setting));
      ours.remove(name(setting) + FILE);
    }
    Map<String, String> theirNames = new HashMap<>();
    OF_FIRST_USER.forEach(
        (setting, own) -> {
          if (Variables.value(environment, own).isEmpty()) {
            value(setting).ifPresent(value -> ours.put(own, value));
            theirNames.put(own, name(setting));
          } else if (value(setting).isPresent()) {
            throw new UserMistake(
                name(setting) + " and " + own + " are both set: remove one of them");
          }
        });
    try {
      FirstUser.read(ours);
      return ours;
    } catch (UserMistake e) {
      String message = String.valueOf(e.getMessage());
      for (Map.Entry<String, String> name : theirNames.entrySet()) {
        message = message.replace(name.getKey(), name.getValue());
      }
      throw new UserMistake(message, e);
    }
  }

  /// Writes the settings of the proxy. Without a word on origins, MinIO allows all.
  void applyTo(ManagedToml proxy) {
    List<String> origins = items(Setting.ORIGINS);
    proxy
        .set("client_api", "cors_allow_origin", origins.isEmpty() ? List.of("*") : origins)
        .set("s3", "domains", items(Setting.DOMAINS));
    value(Setting.REGION)
        .ifPresentOrElse(
            region -> proxy.set("s3", "region", region), () -> proxy.remove("s3", "region"));
  }

  @Override
  public String toString() {
    return "MinioVariables[hidden]";
  }
}
