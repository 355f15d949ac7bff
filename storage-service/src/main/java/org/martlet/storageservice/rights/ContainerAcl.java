package org.martlet.storageservice.rights;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.PercentCoding;
import org.martlet.storageservice.container.PublicAcl;

/// Users who may read or write a container: a comma-separated list of groups, users and, for
/// reading, hosts in the `Referer` field.
///
/// - Shape: `.r:*`, `.r:host`, `.r:.domain`, each with `-` before it to deny (the last match
///   counts); `.rlistings`; `.authenticated` for every user; anything else names a group and may be
///   percent-encoded. [PublicAcl#S3_GRANT] can stand before a name and before `.r:*`.
public final class ContainerAcl {
  private static final Set<String> REFERRER_WORDS = Set.of(".r", ".ref", ".referer", ".referrer");
  private static final Pattern URL = Pattern.compile("(?:[a-zA-Z][a-zA-Z0-9+.-]*:)?//([^/?#]*)");
  private static final String LISTINGS = ".rlistings";
  private static final String USERS = ".authenticated";
  private static final String ALL_LIST = PublicAcl.S3_GRANT + PublicAcl.EVERYBODY;
  private static final Pattern S3_NAME = Pattern.compile("\\.s3:([^.\\s].*|\\.[^:]+)");
  private static final String UNKNOWN_HOST = "unknown";

  private final List<String> referrers = new ArrayList<>();
  private final Set<String> groups;

  private ContainerAcl(List<String> referrers, Set<String> groups) {
    this.referrers.addAll(referrers);
    this.groups = groups;
  }

  /// Parses a stored ACL; null allows nobody. S3's grants count like the other elements, so a
  /// question about more than they give needs [PublicAcl#withoutS3Grants] first.
  public static ContainerAcl parse(@Nullable String acl) {
    List<String> referrers = new ArrayList<>();
    List<String> groups = new ArrayList<>();
    if (acl != null && !acl.isEmpty()) {
      for (String element : acl.split(",", -1)) {
        if (element.startsWith(".r:")) {
          referrers.add(element.substring(3));
        } else if (element.equals(ALL_LIST)) {
          referrers.add("*");
          groups.add(LISTINGS);
        } else if (!element.isEmpty()) {
          byte[] group = PercentCoding.decodeBytes(PublicAcl.grantee(element));
          String text = PercentCoding.utf8(group);
          groups.add(text == null ? new String(group, StandardCharsets.ISO_8859_1) : text);
        }
      }
    }
    return new ContainerAcl(referrers, Set.copyOf(groups));
  }

  /// Converts an ACL to its stored form: no spaces, one word for referrers.
  ///
  /// @param forWriting whether it is for writing: then it may not name referrers
  /// @throws IllegalArgumentException with a text for the client if an element is invalid
  public static String clean(String acl, boolean forWriting) {
    List<String> cleaned = new ArrayList<>();
    for (String part : acl.split(",", -1)) {
      String element = part.strip();
      int colon = element.indexOf(':');
      if (element.isEmpty()) {
        continue;
      }
      String designator = colon < 0 ? "" : element.substring(0, colon).strip();
      if (!designator.startsWith(".")
          || S3_NAME.matcher(element).matches()
          || (element.equals(ALL_LIST) && !forWriting)) {
        cleaned.add(element);
      } else if (REFERRER_WORDS.contains(designator)) {
        if (forWriting) {
          throw new IllegalArgumentException(
              "Referrers not allowed in write ACL: '" + element + "'");
        }
        cleaned.add(".r:" + cleanReferrer(element, element.substring(colon + 1).strip()));
      } else {
        throw new IllegalArgumentException(
            "Unknown designator '" + designator + "' in ACL: '" + element + "'");
      }
    }
    return String.join(",", cleaned);
  }

  private static String cleanReferrer(String element, String given) {
    boolean negated = given.startsWith("-");
    String host = negated ? given.substring(1).strip() : given;
    if (host.startsWith("*") && !host.equals("*")) {
      host = host.substring(1).strip();
    }
    if (host.isEmpty() || host.equals(".")) {
      throw new IllegalArgumentException(
          "No host/domain value after referrer designation in ACL: '" + element + "'");
    }
    return negated ? "-" + host : host;
  }

  /// Whether one of these groups is in the list.
  public boolean allowsAnyOf(Set<String> of) {
    return of.stream().anyMatch(groups::contains);
  }

  /// Whether the page that links to an object allows reading it.
  ///
  /// @param referer the request's `Referer`
  public boolean allowsReferrer(@Nullable String referer) {
    if (referrers.isEmpty()) {
      return false;
    }
    String host = host(referer);
    boolean allowed = false;
    for (String rule : referrers) {
      if (rule.startsWith("-")) {
        allowed &= !matches(rule.substring(1), host);
      } else {
        allowed |= rule.equals("*") || matches(rule, host);
      }
    }
    return allowed;
  }

  /// A `Referer` that is allowed, or one that is not; empty if there is no such page.
  public Optional<String> sampleReferrer(boolean isAllowed) {
    return Stream.concat(Stream.of(UNKNOWN_HOST), referrers.stream())
        .map(rule -> "//" + (rule.startsWith("-") ? rule.substring(1) : rule))
        .filter(referer -> allowsReferrer(referer) == isAllowed)
        .findFirst();
  }

  /// The users and groups in the list.
  public Stream<String> names() {
    return groups.stream().filter(name -> !name.equals(LISTINGS));
  }

  /// Whether every user is allowed.
  public boolean allowsUsers() {
    return groups.contains(USERS);
  }

  /// Whether the right to read by referrer includes listing.
  public boolean allowsListingByReferrer() {
    return groups.contains(LISTINGS);
  }

  private static boolean matches(String rule, String host) {
    return rule.equals(host) || (rule.startsWith(".") && host.endsWith(rule));
  }

  /// The host in a URL, found in the way of browsers and Swift, whatever characters it has.
  private static String host(@Nullable String referer) {
    Matcher url = URL.matcher(referer == null ? "" : referer.strip());
    if (!url.lookingAt()) {
      return UNKNOWN_HOST;
    }
    String authority = url.group(1);
    String place = authority.substring(authority.lastIndexOf('@') + 1);
    int end = place.startsWith("[") ? place.indexOf(']') : place.indexOf(':');
    String host = end < 0 ? place : place.substring(0, end);
    String name = host.startsWith("[") ? host.substring(1) : host;
    return name.isEmpty() ? UNKNOWN_HOST : name.toLowerCase(Locale.ROOT);
  }
}
