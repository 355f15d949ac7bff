package org.martlet.storageservice.policy;

/// Restrictions for a bucket that take precedence over its ACLs and its policy.
///
/// @param blockAcls whether ACLs that open something to everybody are refused
/// @param ignoreAcls whether rights for everybody in ACLs are ignored
/// @param blockPolicy whether policies that open something to everybody are refused
/// @param restrict whether such a policy gives rights only to the account's own users
public record PublicAccessBlock(
    boolean blockAcls, boolean ignoreAcls, boolean blockPolicy, boolean restrict) {
  static final PublicAccessBlock NONE = new PublicAccessBlock(false, false, false, false);

  /// A digit for each setting, 1 if it is on.
  String stored() {
    return digit(blockAcls) + digit(ignoreAcls) + digit(blockPolicy) + digit(restrict);
  }

  private static String digit(boolean isOn) {
    return isOn ? "1" : "0";
  }

  /// Parses the stored form. A malformed text blocks everything.
  static PublicAccessBlock parse(String stored) {
    return stored.matches("[01]{4}")
        ? new PublicAccessBlock(
            stored.charAt(0) == '1',
            stored.charAt(1) == '1',
            stored.charAt(2) == '1',
            stored.charAt(3) == '1')
        : new PublicAccessBlock(true, true, true, true);
  }
}
