package org.martlet.storageservice.policy;

import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The twelve digits by which Amazon's tools know an account. They follow from its name, so they
/// are the same at every proxy and in every cluster. Stored policies have them: the formula must
/// never change.
///
/// Two names can have the same number, and a name can be chosen for that. So an account's own
/// number gives no right in its buckets to anybody else.
public final class AccountNumber {
  private static final Pattern DIGITS = Pattern.compile("\\d{12}");
  private static final Pattern IN_NAME = Pattern.compile("(?:^|::)(\\d{12})(?::|$)");

  /// YAML and spreadsheets would lose a zero at the beginning.
  private static final long LEAST = 100_000_000_000L;

  private AccountNumber() {}

  /// @param account as in logins. A name of twelve digits is its own number
  public static String of(String account) {
    if (isOne(account)) {
      return account;
    }
    long hash = Hashing.sha256().hashString(account, StandardCharsets.UTF_8).asLong();
    return Long.toString(LEAST + Long.remainderUnsigned(hash, 9 * LEAST));
  }

  public static boolean isOne(String text) {
    return DIGITS.matcher(text).matches();
  }

  static boolean mayBeIn(String document) {
    return DIGITS.matcher(document).find();
  }

  /// Those that stand for the account in ARNs, in logins or alone.
  static Set<String> in(Collection<String> names) {
    return names.stream()
        .map(IN_NAME::matcher)
        .filter(Matcher::find)
        .map(found -> found.group(1))
        .collect(Collectors.toUnmodifiableSet());
  }
}
