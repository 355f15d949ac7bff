package org.martlet.common.protocol;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.model.ByteSize;

/// A storage policy, which decides how to store the objects of a container. Each policy has an
/// object ring of its own.
///
/// @param index 0 or more; the ring file is `object.ring.gz` for 0, else `object-<index>.ring.gz`
/// @param name what clients write in `X-Storage-Policy`; compared without case
/// @param isDefault whether it applies to containers without a policy of their own; exactly one
///     policy is the default
/// @param deprecated no new containers may use it
/// @param consistency of its objects, and of the listings and settings of its containers
/// @param erasure how large bodies are coded; empty if the policy keeps whole replicas
/// @param storageClass what clients write in `x-amz-storage-class`
/// @param replicateBelow a body with fewer bytes stays with its record
public record StoragePolicy(
    int index,
    String name,
    boolean isDefault,
    boolean deprecated,
    Consistency consistency,
    Optional<Scheme> erasure,
    Optional<String> storageClass,
    long replicateBelow) {
  /// The storage class that means the policy of the bucket, whichever that is.
  public static final String STANDARD = "STANDARD";

  /// The limit of [#replicateBelow]: a proxy holds so much of a body of unknown length in memory.
  public static final ByteSize MAX_REPLICATE_BELOW = ByteSize.ofMiB(8);

  private static final Pattern CLASS = Pattern.compile("[A-Z][A-Z0-9_]{0,31}");

  public StoragePolicy {
    if (index < 0) {
      throw new IllegalArgumentException("a policy index is negative: " + index);
    }
    if (name.isEmpty() || !name.chars().allMatch(StoragePolicy::nameCharacter)) {
      throw new IllegalArgumentException(
          "a policy name has letters, digits and dashes only: " + name);
    }
    if (isDefault && deprecated) {
      throw new IllegalArgumentException("policy " + name + " is both default and deprecated");
    }
    storageClass.ifPresent(StoragePolicy::checkClass);
    if (replicateBelow < 1 || replicateBelow > MAX_REPLICATE_BELOW.bytes()) {
      throw new IllegalArgumentException(
          "replicate_below of policy " + name + " must be from 1 B to " + MAX_REPLICATE_BELOW);
    }
  }

  /// A replicated policy without a storage class.
  public StoragePolicy(
      int index, String name, boolean isDefault, boolean deprecated, Consistency consistency) {
    this(
        index,
        name,
        isDefault,
        deprecated,
        consistency,
        Optional.empty(),
        Optional.empty(),
        usualReplicateBelow(Optional.empty()));
  }

  /// A policy whose configuration says nothing about consistency.
  public StoragePolicy(int index, String name, boolean isDefault, boolean deprecated) {
    this(index, name, isDefault, deprecated, Consistency.AVAILABLE);
  }

  /// One stripe, and at least 256 KiB.
  public static long usualReplicateBelow(Optional<Scheme> erasure) {
    return Math.max(ByteSize.ofKiB(256).bytes(), erasure.map(Scheme::stripeSize).orElse(0));
  }

  /// The same with erasure coding, from the usual size on.
  public StoragePolicy withErasure(Scheme scheme) {
    Optional<Scheme> coded = Optional.of(scheme);
    return new StoragePolicy(
        index,
        name,
        isDefault,
        deprecated,
        consistency,
        coded,
        storageClass,
        usualReplicateBelow(coded));
  }

  public StoragePolicy withStorageClass(String other) {
    return new StoragePolicy(
        index,
        name,
        isDefault,
        deprecated,
        consistency,
        erasure,
        Optional.of(other),
        replicateBelow);
  }

  public StoragePolicy withDefault(boolean other) {
    return new StoragePolicy(
        index, name, other, deprecated, consistency, erasure, storageClass, replicateBelow);
  }

  /// Whether a policy can have a storage class of this name.
  public static boolean isClassName(String name) {
    return !name.equals(STANDARD) && CLASS.matcher(name).matches();
  }

  private static void checkClass(String name) {
    if (name.equals(STANDARD)) {
      throw new IllegalArgumentException(
          "the storage class STANDARD always means the policy of the bucket: make this policy the default, or choose another class, such as STANDARD_IA");
    }
    if (!CLASS.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "a storage class has up to 32 capital letters, digits and underscores, such as STANDARD_IA: "
              + name);
    }
  }

  private static boolean nameCharacter(int c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-';
  }

  /// The base name of this policy's ring file.
  public String ringName() {
    return ringName(index);
  }

  public static String ringName(int index) {
    return index == 0 ? "object" : "object-" + index;
  }

  /// The base name of the ring for bodies that lie apart from their records: `fragments` or
  /// `fragments-<index>` with erasure coding, else [#ringName].
  public String bodyRingName() {
    return erasure.isPresent() ? fragmentRingName(index) : ringName();
  }

  /// The base name of the fragment ring of a policy with erasure coding.
  public static String fragmentRingName(int index) {
    return index == 0 ? "fragments" : "fragments-" + index;
  }

  /// The base names of all its rings.
  public List<String> ringNames() {
    return erasure.isPresent() ? List.of(ringName(), bodyRingName()) : List.of(ringName());
  }
}
