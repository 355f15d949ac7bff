package org.martlet.proxyserver.minio;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The name and the description of a service account, which a key's description holds as `[NAME]
/// DESCRIPTION`. Either may be empty.
record KeyLabel(String name, String description) {
  private static final Pattern NAMED = Pattern.compile("\\[([^]]+)] ?(.*)");

  static KeyLabel parse(String text) {
    Matcher named = NAMED.matcher(text);
    return named.matches() ? new KeyLabel(named.group(1), named.group(2)) : new KeyLabel("", text);
  }

  String text() {
    return name.isEmpty() ? description : ("[" + name + "] " + description).strip();
  }
}
