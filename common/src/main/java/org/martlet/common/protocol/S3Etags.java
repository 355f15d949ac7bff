package org.martlet.common.protocol;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.martlet.common.http.Conditions;

/// The ETags that the S3 API shows for objects that only the Swift API can make.
///
/// Clients take 32 hexadecimal digits for the MD5 of the content, and discard a download that has
/// another one. So an ETag that is no such MD5 ends with `-N`, as in Swift's own S3 layer.
public final class S3Etags {
  private static final String SUFFIX = "-N";
  private static final Pattern MD5 = Pattern.compile("[0-9a-f]{32}");
  private static final Pattern MARKED = Pattern.compile("(" + MD5 + ")" + SUFFIX);

  private S3Etags() {}

  /// An ETag that is not the MD5 of the content, in a form that does not look like one.
  ///
  /// @param etag without quotes
  public static String marked(String etag) {
    return MD5.matcher(etag).matches() || SealedHash.isSealed(etag) ? etag + SUFFIX : etag;
  }

  /// Opens an ETag that was made of a [SealedHash]. Only then does it show whether the mark stays.
  public static String opened(String etag, UnaryOperator<String> open) {
    boolean isMarked = etag.endsWith(SUFFIX);
    String hash = open.apply(isMarked ? etag.substring(0, etag.length() - SUFFIX.length()) : etag);
    return isMarked ? marked(Conditions.unquoted(hash)) : Conditions.unquoted(hash);
  }

  /// A list of ETags with each of them as it was before [#marked].
  public static String unmarked(String etags) {
    return MARKED.matcher(etags).replaceAll("$1");
  }

  /// The ETag for an object's row.
  ///
  /// @param own of the stored body
  /// @param large of a static large object, or of one that a static link leads to; or empty
  /// @param target of a static link's target; or empty
  public static String of(String own, String large, String target, boolean isLink) {
    if (!large.isEmpty()) {
      return marked(large);
    }
    if (!target.isEmpty()) {
      return target;
    }
    return isLink ? marked(own) : own;
  }

  /// The same for [ListingRow#etag], which has these values as parameters.
  public static String ofRow(String etag) {
    List<String> parts = List.of(etag.replace("\"", "").split("; ?", -1));
    return of(
        parts.getFirst(),
        parameter(parts, "slo_etag="),
        parameter(parts, "symlink_target_etag="),
        !parameter(parts, "symlink_target=").isEmpty());
  }

  private static String parameter(List<String> parts, String start) {
    return parts.stream()
        .filter(part -> part.startsWith(start))
        .map(part -> part.substring(start.length()))
        .findFirst()
        .orElse("");
  }
}
