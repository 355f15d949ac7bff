package org.martlet.proxyserver.minio;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.proxyserver.auth.manage.Manager;
import org.martlet.proxyserver.auth.policy.Holder;
import org.martlet.storageservice.rights.OwnUsers;

/// The name under which `mc` sees an inline policy, which MinIO lacks: `inline:user:ann:NAME` or
/// `inline:group:staff:NAME`. No other policy has a colon.
record InlineName(Holder holder, String policy) {
  private static final Pattern FORM = Pattern.compile("inline:(user|group):(.+):([^:]+)");

  static Optional<InlineName> parse(Manager manager, String name) {
    Matcher parts = FORM.matcher(name);
    if (!parts.matches()) {
      return Optional.empty();
    }
    Holder holder =
        parts.group(1).equals("user")
            ? Holder.user(manager.login(parts.group(2)))
            : Holder.group(parts.group(2));
    return Optional.of(new InlineName(holder, parts.group(3)));
  }

  /// All policies of a user or a group, with commas between them.
  static String joined(Set<String> attached, Holder holder, Set<String> inline) {
    String start =
        holder.isUser() ? "user:" + OwnUsers.nameOf(holder.name()) : "group:" + holder.name();
    return Stream.concat(
            attached.stream(), inline.stream().map(name -> "inline:" + start + ":" + name))
        .collect(Collectors.joining(","));
  }
}
