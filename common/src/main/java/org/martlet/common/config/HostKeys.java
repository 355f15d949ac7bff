package org.martlet.common.config;

import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// Reads keys that have hosts or origins. People paste them from a browser, from DNS or from a
/// certificate. An obvious form is read as it is meant; any other that never matches gets a
/// warning.
public final class HostKeys {
  private static final String NAME = "[^\\s/:*?#@,\\[\\]]+";
  private static final String HOST = "(" + NAME + "|\\[[0-9A-Fa-f:.]+])(:[0-9]{1,5})?";
  private static final Pattern ORIGIN = Pattern.compile("\\*|null|[a-z][a-z0-9+.-]*://" + HOST);

  private HostKeys() {}

  /// Checks an address to listen on.
  ///
  /// @param portKey the key of the port that belongs to it
  /// @param isUsed false if the port is switched off: then a server starts with any text
  public static void checkListening(
      ConfigTable table, String key, String host, String portKey, boolean isUsed) {
    if (!isHost(host)) {
      String message =
          "is not an address or a name alone: %s. Write \"0.0.0.0\" for all addresses, and the port in %s"
              .formatted(Values.quoted(host), portKey);
      if (isUsed) {
        table.problem(key, message);
      } else {
        table.warn(key, message);
      }
    }
  }

  /// An address to listen on, for a port that is always open.
  public static String listening(ConfigTable table, String key, String portKey) {
    String host = table.text(key, "127.0.0.1");
    checkListening(table, key, host, portKey, true);
    return host;
  }

  /// Whether it is a name or an address, without a scheme or a port.
  public static boolean isHost(String text) {
    // An interface after the % need not exist where the file is checked.
    return text.matches(NAME) || literal(text.replaceFirst("%[^]]+", "")).isPresent();
  }

  private static Optional<InetAddress> literal(String text) {
    try {
      return Optional.of(InetAddress.ofLiteral(text));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /// Domains before which a host's name has a further part. `*.example.com` is `example.com`.
  public static List<String> domains(ConfigTable table, String key) {
    return read(
        table,
        key,
        text -> withoutWildcard(trimmed(text)),
        Pattern.compile(NAME),
        "write a name such as \"storage.example.com\"");
  }

  /// Values of the header `Host`. A URL stands for the one that its clients send.
  public static List<String> hostHeaders(ConfigTable table, String key) {
    return read(
        table,
        key,
        text -> withoutWildcard(withoutUsualPort(trimmed(text)).replaceFirst("(?i)^https?://", "")),
        Pattern.compile(HOST),
        "write HOST or HOST:PORT, as clients send it");
  }

  /// Origins of web pages, as browsers send them.
  public static List<String> origins(ConfigTable table, String key) {
    return read(
        table,
        key,
        text -> lowerIfWeb(withoutUsualPort(trimmed(text))),
        ORIGIN,
        "write each origin in full and without a path, such as \"https://app.example.com\"");
  }

  /// The name in a certificate.
  public static Optional<String> optionalName(ConfigTable table, String key) {
    Optional<String> name = table.optionalText(key);
    name.filter(text -> !isHost(text))
        .ifPresent(text -> never(table, key, text, "write a name without scheme, port or *"));
    return name;
  }

  private static List<String> read(
      ConfigTable table, String key, UnaryOperator<String> usual, Pattern right, String advice) {
    List<String> texts = table.texts(key, List.of(), usual);
    texts.stream()
        .filter(text -> !right.matcher(text).matches())
        .forEach(text -> never(table, key, text, advice));
    return texts;
  }

  private static void never(ConfigTable table, String key, String text, String advice) {
    table.warn(key, "has " + Values.quoted(text) + ", which never matches: " + advice);
  }

  private static String trimmed(String text) {
    return text.strip().replaceFirst("(?<=[^/])/$", "");
  }

  private static String withoutWildcard(String text) {
    return text.replaceFirst("^\\*\\.(?=[^.])", "");
  }

  private static String withoutUsualPort(String url) {
    return url.replaceFirst("(?i)^(http://.*):80$", "$1")
        .replaceFirst("(?i)^(https://.*):443$", "$1");
  }

  private static String lowerIfWeb(String origin) {
    String lower = origin.toLowerCase(Locale.ROOT);
    return lower.matches("https?://.*") ? lower : origin;
  }
}
