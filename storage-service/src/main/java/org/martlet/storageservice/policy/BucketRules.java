package org.martlet.storageservice.policy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.protocol.ListingAttributes;

/// An owner's rules for a bucket besides ACLs. They are stored in the container's fields, so that
/// reading the container also reads its rules.
///
/// @param block empty if none was set, which clients can tell from one that blocks nothing
/// @param tags those of the object in question, which policies may compare
public record BucketRules(
    Optional<BucketPolicy> policy, Optional<PublicAccessBlock> block, Map<String, String> tags) {
  public static final BucketRules NONE = new BucketRules(Optional.empty(), Optional.empty());

  private static final String POLICY_FIELD = FieldName.lower(ListingAttributes.POLICY);
  private static final String BLOCK_FIELD = FieldName.lower(ListingAttributes.PUBLIC_ACCESS_BLOCK);

  /// Begins a stored policy that restricts by account numbers. Releases that do not know them
  /// cannot read it then, and deny everything instead of missing the restriction.
  private static final String NUMBERED = "#";

  public BucketRules(Optional<BucketPolicy> policy, Optional<PublicAccessBlock> block) {
    this(policy, block, Map.of());
  }

  /// @param fields the container's fields, names in lower case
  public static BucketRules of(Map<String, String> fields) {
    @Nullable String policy = fields.get(POLICY_FIELD + 0);
    @Nullable String block = fields.get(BLOCK_FIELD);
    if (policy == null && block == null) {
      return NONE;
    }
    return new BucketRules(
        Optional.ofNullable(policy)
            .map(first -> policy(first + fields.getOrDefault(POLICY_FIELD + 1, ""))),
        Optional.ofNullable(block).map(PublicAccessBlock::parse));
  }

  /// Parses a stored policy. One that cannot be read, perhaps from a newer release, denies
  /// everything, since it might contain a denial.
  private static BucketPolicy policy(String stored) {
    try {
      return PolicyReader.stored(
          PackedText.unpack(stored.startsWith(NUMBERED) ? stored.substring(1) : stored));
    } catch (RuntimeException e) {
      return new BucketPolicy("", List.of(Statement.denyingAll("that this server cannot read")));
    }
  }

  /// Their weight in caches, in bytes.
  public int memory() {
    return policy.map(BucketPolicy::text).map(PolicySyntax::memory).orElse(0);
  }

  /// Whether rights to an object depend on its tags.
  public boolean needTags() {
    return policy.filter(BucketPolicy::needsTags).isPresent();
  }

  /// The same rules for an object with these tags.
  public BucketRules withTags(Map<String, String> ofObject) {
    return new BucketRules(policy, block, ofObject);
  }

  /// The public access block; one that blocks nothing if none was set.
  public PublicAccessBlock blocked() {
    return block.orElse(PublicAccessBlock.NONE);
  }

  /// The fields that set a policy, or remove it.
  public static Headers fields(Optional<BucketPolicy> policy) {
    String packed = policy.map(BucketRules::stored).orElse("");
    int half = Math.min(packed.length(), PackedText.PIECE);
    return Headers.of(
        ListingAttributes.POLICY + 0,
        packed.substring(0, half),
        ListingAttributes.POLICY + 1,
        packed.substring(half));
  }

  private static String stored(BucketPolicy policy) {
    boolean isNumbered = policy.statements().stream().anyMatch(Statement::restrictsByNumber);
    return (isNumbered ? NUMBERED : "") + PackedText.pack(policy.text());
  }

  /// The field that sets a block, or removes it.
  public static Headers blockField(Optional<PublicAccessBlock> block) {
    return Headers.of(
        ListingAttributes.PUBLIC_ACCESS_BLOCK, block.map(PublicAccessBlock::stored).orElse(""));
  }
}
