package org.martlet.storageservice.policy.minio;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.martlet.storageservice.policy.Action;

/// The element `Resource` or `NotResource` of a statement. MinIO compares its patterns with
/// `BUCKET/KEY` for an object, as Amazon does, but with `BUCKET/` for a bucket.
///
/// @param patterns without `arn:aws:s3:::`
record MinioResources(List<String> patterns, boolean isNegated) {
  static final String ARN = "arn:aws:s3:::";
  static final MinioResources NONE = new MinioResources(List.of(), false);
  private static final Pattern VARIABLE = Pattern.compile("\\$\\{[^}]*+}");
  private static final Pattern WHOLE_BUCKETS = Pattern.compile("[^/*?]*+(\\*?/)?\\*++");

  MinioResources {
    patterns = patterns.stream().distinct().toList();
  }

  boolean isEmpty() {
    return patterns.isEmpty() && !isNegated;
  }

  /// The patterns that select the same buckets by Amazon's rules.
  MinioResources ofBuckets() {
    return with(patterns.stream().flatMap(MinioResources::buckets));
  }

  /// A pattern matches `BUCKET/` if a star at its end takes the slash, or its last other symbol
  /// does. A name without wildcards means that bucket.
  private static Stream<String> buckets(String pattern) {
    int end = pattern.length();
    while (end > 0 && pattern.charAt(end - 1) == '*') {
      end--;
    }
    String start = pattern.substring(0, end);
    Stream<String> byStar =
        end < pattern.length() || !isWild(pattern) ? Stream.of(pattern) : Stream.of();
    Stream<String> byLast =
        start.endsWith("/") || start.endsWith("?")
            ? Stream.of(start.substring(0, end - 1))
            : Stream.of();
    return Stream.concat(byStar, byLast).filter(one -> !one.isEmpty() && !shape(one).contains("/"));
  }

  /// Those that can match an object.
  MinioResources ofObjects() {
    return with(
        patterns.stream().filter(one -> isWild(one) || one.contains("/") || one.contains("${")));
  }

  /// The objects, as far as all of their bucket is selected; or also those of all selected buckets.
  ///
  /// @param isWide whether to select more objects, not fewer
  MinioResources ofObjectsByBucket(boolean isWide) {
    Stream<String> own = ofObjects().patterns.stream();
    if (isWide == isNegated) {
      return with(own.filter(one -> WHOLE_BUCKETS.matcher(shape(one)).matches()));
    }
    return with(
        Stream.concat(
            own,
            ofBuckets().patterns.stream()
                .filter(one -> !one.endsWith("*") || !patterns.contains(one))
                .map(one -> one + "/*")));
  }

  /// One list for actions on buckets and on objects, if none of its patterns then matches more.
  Optional<MinioResources> ofBoth() {
    List<String> buckets = ofBuckets().patterns;
    boolean fitsBuckets =
        patterns.stream().allMatch(one -> shape(one).contains("/") || buckets.contains(one));
    boolean fitsObjects =
        buckets.stream()
            .allMatch(
                one ->
                    !isWild(one)
                        || patterns.contains(one)
                        || (shape(one).matches("[^*?]*+\\*") && patterns.contains(one + "/*")));
    return fitsBuckets && fitsObjects
        ? Optional.of(with(Stream.concat(patterns.stream(), buckets.stream())))
        : Optional.empty();
  }

  /// False if they never match the resource of this action by Amazon's rules.
  boolean canMatch(Action action) {
    return switch (action.on()) {
      case OBJECT -> !ofObjects().isEmpty();
      case ACCOUNT -> isNegated != patterns.stream().anyMatch(one -> one.matches("\\*++"));
      default -> isNegated || patterns.stream().anyMatch(one -> !shape(one).contains("/"));
    };
  }

  private MinioResources with(Stream<String> others) {
    return new MinioResources(others.toList(), isNegated);
  }

  private static boolean isWild(String pattern) {
    return shape(pattern).contains("*") || shape(pattern).contains("?");
  }

  /// With a letter for each variable.
  private static String shape(String pattern) {
    return VARIABLE.matcher(pattern).replaceAll("x");
  }
}
