package org.martlet.storageservice.rights;

/// Whether an effect is allowed, and which rule says so.
///
/// @param statement what follows the rule's words, such as the `Sid` or the number of a statement
public record Verdict(Rule rule, String statement) {
  /// The rules, with the words of `martlet access explain`.
  public enum Rule {
    OWNER(true, "owner of the account"),
    WHOLE_ACCOUNT(true, "rights to the whole account"),
    ACL(true, "ACL of the bucket"),
    OPEN_TO_ALL(true, "everybody may do that"),
    POLICY_ALLOWS(true, "policy, statement "),
    POLICY_DENIES(false, "policy, statement "),
    IDENTITY_ALLOWS(true, "identity policy "),
    IDENTITY_DENIES(false, "identity policy "),
    POLICIES_UNUSABLE(false, ""),
    LIMIT_DENIES(false, "policy of the key, statement "),
    BEYOND_LIMIT(false, "the policy of the key does not allow it"),
    WOULD_WIDEN(false, "it could pass on rights that a policy denies to the sender"),
    TAGS_GIVE_RIGHTS(
        false,
        "a policy compares bucket tags, so changing them takes the right to set the bucket policy"),
    GROUP_DISABLED(false, "the right comes from a disabled group: "),
    READ_ONLY(false, "the key is read-only"),
    OUT_OF_SCOPE(false, "the TempURL key does not reach so far"),
    RESTRICTED(false, "public access block: RestrictPublicBuckets"),
    ACL_IGNORED(false, "public access block: IgnorePublicAcls"),
    OWNERS_ONLY(false, "only the account's owners may do this"),
    NOTHING(false, "nothing allows it");

    private final boolean allows;
    private final String text;

    Rule(boolean allows, String text) {
      this.allows = allows;
      this.text = text;
    }

    public Verdict verdict() {
      return new Verdict(this, "");
    }
  }

  public boolean isAllowed() {
    return rule.allows;
  }

  /// Whether a statement denies it, so that no other action can stand in.
  public boolean isExplicitDenial() {
    return rule == Rule.POLICY_DENIES || rule == Rule.IDENTITY_DENIES || rule == Rule.LIMIT_DENIES;
  }

  public String text() {
    return rule.text + statement;
  }
}
