package org.martlet.control.cluster;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// An account has two names: people know `main`, and Swift's URLs and the devices have `AUTH_main`.
/// Commands take both, and show the first.
///
/// @param prefixes those of the proxies; none if they are unknown, and then no name changes
public record AccountNames(List<String> prefixes) {
  /// The cluster's own accounts, and the usual form of a prefix: another proxy may have this one.
  private static final Pattern STORED = Pattern.compile("\\.|[A-Z0-9]+_");

  private static final Pattern LEADING = Pattern.compile("^(account |bucket |/)([^/]+)");

  /// With the default prefix if none is known, for those who check their guess.
  public AccountNames orUsual() {
    return prefixes.isEmpty() ? new AccountNames(List.of("AUTH_")) : this;
  }

  /// Whether a name is one of URLs, whatever the prefixes are.
  public static boolean looksStored(String name) {
    return STORED.matcher(name).lookingAt();
  }

  /// Whether a name is one of URLs.
  public boolean isStored(String name) {
    return looksStored(name)
        || prefixes.stream().anyMatch(prefix -> !prefix.isEmpty() && name.startsWith(prefix));
  }

  /// The name in URLs, for either name.
  public String stored(String name) {
    return name.isEmpty() || prefixes.isEmpty() || isStored(name)
        ? name
        : prefixes.getFirst() + name;
  }

  /// What to add if nothing was found in an account of this name; mostly nothing.
  public String doubt(String name) {
    return prefixes.isEmpty() && !looksStored(name)
        ? ". Without proxy-server.toml beside the cluster's file, write the account with its prefix: AUTH_"
            + name
        : "";
  }

  /// A job's scope, or a path and its failure, with the account as [#shown] has it.
  public String shownIn(String report) {
    return LEADING
        .matcher(report)
        .replaceFirst(found -> Matcher.quoteReplacement(found.group(1) + shown(found.group(2))));
  }

  /// The name for people, unless that would be taken for another account.
  public String shown(String account) {
    String prefix = prefixes.isEmpty() ? "" : prefixes.getFirst();
    String name = account.startsWith(prefix) ? account.substring(prefix.length()) : account;
    return stored(name).equals(account) ? name : account;
  }
}
