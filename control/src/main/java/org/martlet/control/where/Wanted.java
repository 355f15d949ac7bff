package org.martlet.control.where;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.ObjectPath;
import org.martlet.control.cluster.AccountNames;
import org.martlet.control.status.BucketOwners;

/// What somebody looks for, as the programs of S3 or of Swift write it.
///
/// @param path to search. If the text fits nothing, that is the text as it is: devices may have an
///     object whose bucket and account are lost.
/// @param unknown what to say then, unless the search finds something; otherwise empty
public record Wanted(ObjectPath path, List<String> unknown) {
  public static final String FORMS = "BUCKET/KEY, s3://BUCKET/KEY or /ACCOUNT/BUCKET/KEY";

  private static final Pattern OF_S3 = Pattern.compile("(?i)s3[an]?://|arn:aws:s3:::");
  private static final Pattern URL = Pattern.compile("(?i)https?://[^/?#]*/?([^?#]*)");
  private static final Pattern KEY_WITH_SLASH = Pattern.compile("[^/]+//");
  private static final String SWIFT = "v1/";

  /// What the cluster has.
  interface Names {
    /// @param path of an account or a bucket
    boolean has(ObjectPath path);

    BucketOwners owners(String bucket);
  }

  /// @throws IllegalArgumentException if it is not a path, or can mean several
  static Wanted read(String text, AccountNames accounts, Names names) {
    Matcher s3 = OF_S3.matcher(text);
    boolean isOfS3 = s3.lookingAt();
    String path = isOfS3 ? text.substring(s3.end()) : pathIn(text, accounts);
    // No bucket has an empty name, so two slashes follow a bucket, unless the name is an account's.
    boolean hasSlashedKey =
        KEY_WITH_SLASH.matcher(path).lookingAt() && (isOfS3 || !accounts.isStored(path));
    boolean isInBucket = isOfS3 || hasSlashedKey;
    ObjectPath literal = parse(text, hasSlashedKey ? path.split("/")[0] : path);
    boolean isStored = !isInBucket && accounts.isStored(literal.account());
    if (isStored && (text.startsWith("/") || path.startsWith(".") || exists(literal, names))) {
      return new Wanted(literal, List.of());
    }
    Optional<ObjectPath> ofAccount =
        isInBucket ? Optional.empty() : inAccount(literal, accounts, names);
    Optional<ObjectPath> whole = ofAccount.filter(one -> names.has(listing(one)));
    if (whole.isPresent() && (text.startsWith("/") || whole.get().equals(literal))) {
      return new Wanted(whole.get(), List.of());
    }
    BucketOwners owners = names.owners(literal.account());
    List<ObjectPath> meanings = new ArrayList<>(whole.stream().toList());
    owners.accounts().forEach(account -> meanings.add(parse(text, account + "/" + path)));
    if (meanings.size() > 1) {
      throw new IllegalArgumentException(
          meanings.stream()
              .map(one -> "\n  " + in(accounts.shown(one.account()), one))
              .collect(Collectors.joining("", text + " can mean several; give one of these:", "")));
    }
    return meanings.stream()
        .findFirst()
        .or(() -> ofAccount)
        .map(one -> new Wanted(one, List.of()))
        .orElseGet(() -> new Wanted(literal, unknown(literal.account(), isInBucket, owners)));
  }

  private static String pathIn(String text, AccountNames accounts) {
    Matcher url = URL.matcher(text);
    String path =
        url.lookingAt()
            ? Optional.ofNullable(PercentCoding.decode(url.group(1)))
                .orElseThrow(() -> new IllegalArgumentException(text + " has a wrong % in it"))
            : text.replaceFirst("^/", "");
    boolean isOfSwift = path.startsWith(SWIFT) && accounts.isStored(path.substring(SWIFT.length()));
    return isOfSwift ? path.substring(SWIFT.length()) : path;
  }

  /// Only the name of an object may end with a slash.
  private static ObjectPath parse(String text, String path) {
    String[] names = path.replaceFirst("^([^/]+(/[^/]+)?)/\\z", "$1").split("/", 3);
    try {
      return new ObjectPath(
          names[0], names.length > 1 ? names[1] : null, names.length > 2 ? names[2] : null);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          text + " is not a path: " + e.getMessage() + ". Write " + FORMS, e);
    }
  }

  private static Optional<ObjectPath> inAccount(
      ObjectPath literal, AccountNames accounts, Names names) {
    return Stream.of(literal.account(), accounts.stored(literal.account()))
        .distinct()
        .map(account -> in(account, literal))
        .filter(path -> exists(path, names))
        .findFirst();
  }

  /// Whether its account is there, or else its bucket.
  private static boolean exists(ObjectPath path, Names names) {
    return names.has(ObjectPath.account(path.account())) || names.has(listing(path));
  }

  private static ObjectPath listing(ObjectPath path) {
    return new ObjectPath(path.account(), path.container(), null);
  }

  private static ObjectPath in(String account, ObjectPath path) {
    return new ObjectPath(account, path.container(), path.object());
  }

  private static List<String> unknown(String name, boolean isOfS3, BucketOwners owners) {
    String what = (isOfS3 ? "bucket \"" : "bucket or account \"") + name + "\"";
    return owners.complete()
        ? List.of("There is no " + what + ".", "Write " + FORMS + ".")
        : List.of(
            "No " + what + " was found.",
            "Not every account could be asked for it. Name the account: /ACCOUNT/BUCKET/KEY.");
  }
}
