package org.martlet.storageservice.mirror;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Preconditions;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.TagText;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.likeness.Likeness;
import org.martlet.storageservice.object.Retention;
import org.martlet.storageservice.object.Symlink;
import org.martlet.storageservice.seal.Encryption;

/// What a version with a body has.
///
/// @param modified the clock of the metadata, without its offset
/// @param metadata the content type and all that a POST replaces, by names in lower case
/// @param registers all of [Register#OF_CLIENTS]
public record VersionContent(
    Payload payload,
    Optional<Symlink> link,
    Sealing sealing,
    Timestamp modified,
    Map<String, String> metadata,
    Map<Register, Stamped> registers) {
  public static final String TYPE = "content-type";
  public static final String EXPIRY = FieldName.lower(Attributes.DELETE_AT);
  public static final String SEGMENTS = FieldName.lower(Attributes.DLO_MANIFEST);

  public enum Form {
    /// Also a symlink, or the manifest of a dynamic large object.
    WHOLE,
    /// From a multipart upload.
    PARTS,
    /// The manifest of a static large object. Its segments are objects of their own.
    MANIFEST
  }

  /// How it is encrypted.
  public enum Sealing {
    NONE,
    SERVER_KEY,
    KMS,
    CUSTOMER_KEY
  }

  /// What never changes.
  ///
  /// @param size like `etag`, of all parts or segments together
  /// @param checksum as [Attributes#CHECKSUM]; may be empty
  public record Payload(Form form, long size, String etag, String checksum) {}

  public VersionContent {
    metadata = ImmutableSortedMap.copyOf(metadata);
    registers = Maps.immutableEnumMap(registers);
    Preconditions.checkArgument(
        List.copyOf(registers.keySet()).equals(Register.OF_CLIENTS),
        "it needs exactly the registers of clients");
  }

  static VersionContent of(ObjectHead head, Encryption encryption) {
    Map<String, String> metadata = new HashMap<>();
    head.attributes()
        .forEach(
            (name, value) -> {
              if (isMetadata(name)) {
                metadata.put(FieldName.lower(name), value);
              }
            });
    if (head.expiresAt() > 0) {
      metadata.put(EXPIRY, Long.toString(head.expiresAt()));
    }
    Sealing sealing =
        switch (encryption) {
          case Encryption.None none -> Sealing.NONE;
          case Encryption.ByDefault unknown -> Sealing.NONE;
          case Encryption.ServerKey server -> Sealing.SERVER_KEY;
          case Encryption.Kms kms -> Sealing.KMS;
          case Encryption.Customer customer -> Sealing.CUSTOMER_KEY;
        };
    return new VersionContent(
        payload(head),
        Symlink.of(head.attributes()),
        sealing,
        head.metadata(),
        metadata,
        Maps.toMap(Register.OF_CLIENTS, kind -> Stamped.of(head, kind)));
  }

  private static Payload payload(ObjectHead head) {
    Headers stored = head.attributes();
    String checksum = stored.getOr(Attributes.CHECKSUM, "");
    if (!stored.contains(Attributes.SLO_FLAG)) {
      return new Payload(Form.WHOLE, head.size().orElse(0), head.etag(), checksum);
    }
    return new Payload(
        Attributes.isMadeOfParts(stored) ? Form.PARTS : Form.MANIFEST,
        ContainerInfo.number(stored, Attributes.SLO_SIZE),
        stored.getOr(Attributes.SLO_ETAG, ""),
        checksum);
  }

  /// Whether [#metadata] can have this name.
  public static boolean isMetadata(String name) {
    return FieldName.same(name, TYPE)
        || (Attributes.kind(name).isReplacedByPost() && !Attributes.isHidden(name));
  }

  /// Whether it is a symlink or a manifest of Swift, whose content lies in other objects.
  public boolean refers() {
    return link.isPresent() || payload.form == Form.MANIFEST || metadata.containsKey(SEGMENTS);
  }

  public Stamped register(Register kind) {
    return requireNonNull(registers.get(kind));
  }

  /// The same for a body with another clock. What was set later keeps its own.
  public VersionContent redated(Timestamp from, Timestamp to) {
    return new VersionContent(
        payload,
        link,
        sealing,
        modified.ticks() == from.ticks() ? Timestamp.ofTicks(to.ticks()) : modified,
        metadata,
        Maps.transformValues(
            registers, set -> set.clock().equals(from) ? new Stamped(to, set.value()) : set));
  }

  /// The same with clocks that lose against all that a destination has.
  public VersionContent undated() {
    return new VersionContent(
        payload,
        link,
        sealing,
        Timestamp.ZERO,
        metadata,
        Maps.transformValues(registers, set -> new Stamped(Timestamp.ZERO, set.value())));
  }

  public Likeness likeness() {
    return Likeness.UNKNOWN
        .withSize(payload.size)
        .withEtag(payload.etag)
        .withChecksum(payload.checksum)
        .withHeaders(metadata)
        .withTags(TagText.parse(register(Register.TAGS).value()))
        .withAcl(register(Register.ACL).value())
        .withRetention(Retention.parse(register(Register.RETENTION).value()))
        .withLegalHold(!register(Register.LEGAL_HOLD).value().isEmpty())
        .withEncryption(sealing != Sealing.NONE);
  }

  /// The metadata as attributes.
  public Headers fields() {
    Headers fields = new Headers();
    metadata.forEach(fields::set);
    return fields;
  }

  /// The attributes of a copy, with its registers.
  ///
  /// @param clock of the body
  public Headers attributes(Timestamp clock) {
    Headers all = fields();
    link.ifPresent(target -> target.addTo(all));
    if (!payload.checksum.isEmpty()) {
      all.set(Attributes.CHECKSUM, payload.checksum);
    }
    registers.forEach(
        (kind, set) -> {
          if (!set.value().isEmpty() || (kind.isLock() && set.clock().ticks() > clock.ticks())) {
            set.stored(kind).forEach((register, value) -> all.set(register.header(), value));
          }
        });
    return all;
  }
}
