package org.martlet.storageservice.container;

import com.google.common.base.Strings;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.PercentCoding;

/// The elements of ACLs that give rights to more users than they name.
public final class PublicAcl {
  /// Everybody, with a key or without.
  public static final String EVERYBODY = ".r:*";

  /// Every user of the cluster.
  public static final String USERS = ".authenticated";

  /// Every user of Keystone, in the account of a project.
  public static final String KEYSTONE_USERS = "*:*";

  /// Together with [#EVERYBODY]: the right to read objects includes listing them.
  public static final String LISTINGS = ".rlistings";

  /// The ACL that closes an object to everybody, whatever the container allows.
  public static final String NOBODY = ".r:-*";

  /// In the ACL of an object: everybody has `WRITE`. As at Amazon, this is shown and has no effect.
  public static final String ALL_WRITE = ".w:*";

  /// Stands before an element of a container's ACL that gives only what Amazon's grant gives: the
  /// right to list in the ACL for reading, and to store and delete in the ACL for writing.
  public static final String S3_GRANT = ".s3:";

  private PublicAcl() {}

  /// The element without [#S3_GRANT].
  public static String grantee(String element) {
    return element.startsWith(S3_GRANT) ? element.substring(S3_GRANT.length()) : element;
  }

  /// The elements of a container's ACL that have Swift's meaning.
  public static String withoutS3Grants(@Nullable String acl) {
    return Stream.of(Strings.nullToEmpty(acl).split(","))
        .filter(element -> !element.startsWith(S3_GRANT))
        .collect(Collectors.joining(","));
  }

  /// Whether an element gives rights to users whom the ACL does not name.
  public static boolean isOfPublic(String written) {
    String element = PercentCoding.decodeLeniently(grantee(written));
    return element.startsWith(".r:")
        || element.equals(LISTINGS)
        || element.equals(USERS)
        || element.equals(KEYSTONE_USERS);
  }

  /// Amazon's name for the access that ACLs give to the public; `private` if they give nobody any.
  /// Empty if they only name users.
  static Optional<String> canned(String read, String write) {
    if (isOpen(write)) {
      return Optional.of("public-read-write");
    }
    if (write.isEmpty() && (read.isEmpty() || read.equals(NOBODY))) {
      return Optional.of("private");
    }
    boolean isForUsers = Audience.grantees(read).contains(USERS) && !read.contains(".r:");
    return Optional.of(isForUsers ? "authenticated-read" : "public-read")
        .filter(name -> isOpen(read));
  }

  /// Whether an ACL gives rights to users whom it does not name.
  public static boolean isOpen(String acl) {
    return Stream.of(acl.split(","))
        .anyMatch(
            element ->
                isOfPublic(element) && !PercentCoding.decodeLeniently(element).startsWith(".r:-"));
  }
}
