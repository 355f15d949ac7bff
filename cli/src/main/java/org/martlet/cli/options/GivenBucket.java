package org.martlet.cli.options;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;

/// A bucket on the command line: `BUCKET` or `ACCOUNT/BUCKET`. A slash before or after it changes
/// nothing, and `s3://BUCKET` is the same as `BUCKET`.
///
/// - Errors: a [UserMistake].
public record GivenBucket(Optional<String> account, String bucket) {
  public static final String LABEL = "[ACCOUNT/]BUCKET";

  /// The account of a bucket without one, for the commands that do not ask a proxy for it.
  public static final String FIRST_ACCOUNT = "main";

  private static final Pattern FORM = Pattern.compile("(?:s3://|/?(?:([^/]+)/)?)([^/]+)/?");

  public static GivenBucket parse(String text) {
    Matcher name = FORM.matcher(text);
    if (!name.matches()) {
      throw new UserMistake(
          Sheet.shown("name the bucket as BUCKET or ACCOUNT/BUCKET, not as '" + text + "'"));
    }
    return new GivenBucket(Optional.ofNullable(name.group(1)), name.group(2));
  }

  /// @param option the value of `--account`, which must not contradict the text
  public static GivenBucket parse(String text, @Nullable String option) {
    GivenBucket name = parse(text);
    if (option != null && !name.account.orElse(option).equals(option)) {
      throw new UserMistake(Sheet.shown(text + " is not in the account of --account " + option));
    }
    return new GivenBucket(name.account.or(() -> Optional.ofNullable(option)), name.bucket);
  }

  @Override
  public String toString() {
    return account.map(name -> name + "/").orElse("") + bucket;
  }
}
