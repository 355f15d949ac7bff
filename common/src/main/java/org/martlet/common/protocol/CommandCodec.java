package org.martlet.common.protocol;

import static org.martlet.common.protocol.BackendFields.isTrue;

import com.google.common.base.Joiner;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.model.QueueId;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.DeviceCommand.Claim;
import org.martlet.common.protocol.DeviceCommand.Decide;
import org.martlet.common.protocol.DeviceCommand.Delete;
import org.martlet.common.protocol.DeviceCommand.DeleteVersion;
import org.martlet.common.protocol.DeviceCommand.MakeCurrent;
import org.martlet.common.protocol.DeviceCommand.Post;
import org.martlet.common.protocol.DeviceCommand.Put;
import org.martlet.common.protocol.DeviceCommand.PutMarker;
import org.martlet.common.protocol.DeviceCommand.Rewrite;
import org.martlet.common.protocol.DeviceCommand.SetRegisters;
import org.martlet.common.protocol.Transfer.Checksums;

/// Writes a [DeviceChange] as the method and the headers of a request, and reads it back. The
/// fields that every request has are not its business: policy, signature, transaction id, replica
/// index.
///
/// - Source: `docs/internals/protocol/objects.md`.
/// - Errors: reading throws only [Refused].
public final class CommandCodec {
  private static final String CONTENT_TYPE = "Content-Type";
  private static final String CONTENT_TYPE_AT = "Content-Type-Timestamp";
  private static final String ETAG = "ETag";
  private static final String IF_DELETE_AT = "X-If-Delete-At";
  private static final String KEPT = "kept";
  private static final String SUSPENDED = "suspended";
  private static final String TRAILERS = "trailers";
  private static final String TRUE = "true";

  private static final int MAX_EVENT = 16 * 1024;

  /// The most queues that one change names.
  public static final int MAX_MIRRORS = 16;

  /// More than the number of an object's replicas by all rings that a cluster remembers.
  private static final int MAX_STATES = 100;

  private CommandCodec() {}

  public static String method(DeviceCommand command) {
    return switch (command) {
      case Put put -> "PUT";
      case Rewrite rewrite -> "PUT";
      case MakeCurrent choice -> "PUT";
      case Post post -> "POST";
      case SetRegisters set -> "POST";
      case Claim claim -> "POST";
      case Decide decide -> "POST";
      case Delete delete -> "DELETE";
      case PutMarker marker -> "DELETE";
      case DeleteVersion delete -> "DELETE";
    };
  }

  /// New headers, which the caller may add to.
  public static Headers encode(DeviceChange change) {
    Headers to = new Headers();
    write(change.command(), to);
    to.add(BackendHeaders.TIMESTAMP, change.at().internal());
    if (change.event().isPresent()) {
      to.add(BackendHeaders.EVENT, change.event().get());
    }
    if (!change.mirrors().isEmpty()) {
      to.add(BackendHeaders.MIRRORS, Joiner.on(',').join(change.mirrors()));
    }
    if (change.isClaimed()) {
      to.add(
          BackendHeaders.CLAIMED,
          change.claimed().stream().map(Timestamp::internal).collect(Collectors.joining(",")));
    }
    if (change.ifDeleteAt().isPresent()) {
      to.set(IF_DELETE_AT, change.ifDeleteAt().getAsLong());
    }
    if (!change.updatesListing()) {
      to.add(BackendHeaders.NO_LISTING_UPDATE, "yes");
    }
    flag(BackendHeaders.OPEN_EXPIRED, change.opensExpired(), to);
    flag(BackendHeaders.TENTATIVE, change.isTentative(), to);
    flag(BackendHeaders.HEEDS_PROMISES, change.heedsPromises(), to);
    return to;
  }

  private static void write(DeviceCommand command, Headers to) {
    switch (command) {
      case Put put -> {
        copyAttributes(put.attributes(), to);
        write(put.registers(), to);
        write(put.transfer(), to);
        write(put.versioning(), to);
        write(put.version(), to);
      }
      case Rewrite rewrite -> {
        write(rewrite.form(), to);
        to.add(BackendHeaders.REWRITE, rewrite.state());
      }
      case MakeCurrent choice -> {
        write(choice.version(), to);
        to.add(BackendHeaders.MAKE_CURRENT, TRUE);
      }
      case Post post -> {
        copyAttributes(post.attributes(), to);
        write(post.version(), to);
        post.contentTypeAt().ifPresent(clock -> to.add(CONTENT_TYPE_AT, clock.internal()));
      }
      case SetRegisters set -> {
        write(set.registers(), to);
        to.add(BackendHeaders.IF_DATA_TIMESTAMP, set.data().internal());
        write(set.version(), to);
        flag(BackendHeaders.BYPASS, set.bypass(), to);
      }
      case Claim claim -> {
        write(claim.version(), to);
        flag(BackendHeaders.BYPASS, claim.bypass(), to);
        to.add(BackendHeaders.CLAIM, claim.promises() ? TRUE : "look");
        claim.fence().ifPresent(fence -> fence.fields().forEach(to::add));
      }
      case Decide decide -> {
        write(decide.registers(), to);
        if (decide.removes() || decide.registers().keySet().stream().noneMatch(Register::isLock)) {
          to.add(BackendHeaders.REMOVAL, Boolean.toString(decide.removes()));
        }
        write(decide.version(), to);
        flag(BackendHeaders.BYPASS, decide.bypass(), to);
      }
      case Delete delete -> {
        write(delete.versioning(), to);
        flag(BackendHeaders.BYPASS, delete.bypass(), to);
      }
      case PutMarker marker -> {
        write(Versioning.ON, to);
        write(marker.version(), to);
        if (!marker.foreignId().isEmpty()) {
          to.add(Attributes.FOREIGN_ID, marker.foreignId());
        }
      }
      case DeleteVersion delete -> {
        write(delete.version(), to);
        flag(BackendHeaders.IF_OLDER, delete.ifOlder(), to);
        flag(BackendHeaders.REMOVAL, delete.isDecided(), to);
        flag(BackendHeaders.BYPASS, delete.bypass(), to);
      }
    }
  }

  private static void write(Transfer transfer, Headers to) {
    transfer.checksums().ifPresent(checksums -> write(checksums, to));
    if (transfer.hasTrailers()) {
      to.add(BackendHeaders.COMMIT, TRAILERS);
    } else if (transfer.isKept()) {
      to.add(BackendHeaders.COMMIT, KEPT);
    }
    transfer.lengthHint().ifPresent(length -> to.set(BackendHeaders.LENGTH_HINT, length));
    transfer.etag().ifPresent(etag -> to.add(ETAG, etag));
  }

  private static void write(Checksums checksums, Headers to) {
    to.add(BackendHeaders.ETAG, checksums.md5());
    to.add(BackendHeaders.CRC32C, HexFormat.of().toHexDigits(checksums.crc32c()));
  }

  private static void write(Versioning versioning, Headers to) {
    if (versioning != Versioning.NEVER) {
      to.add(BackendHeaders.VERSIONED, versioning == Versioning.ON ? TRUE : SUSPENDED);
    }
  }

  private static void write(Optional<VersionId> version, Headers to) {
    version.ifPresent(named -> write(named, to));
  }

  private static void write(VersionId version, Headers to) {
    to.add(BackendHeaders.OBJECT_VERSION, version.toString());
  }

  private static void write(Map<Register, String> registers, Headers to) {
    registers.forEach((register, value) -> to.add(register.header(), value));
  }

  private static void flag(String name, boolean isSet, Headers to) {
    if (isSet) {
      to.add(name, TRUE);
    }
  }

  /// Copies only what devices store, so that no attribute can become an instruction.
  private static Headers copyAttributes(Headers from, Headers to) {
    for (int i = 0; i < from.size(); i++) {
      if (isAttribute(from.nameAt(i))) {
        to.addParsed(from.nameAt(i), from.valueAt(i));
      }
    }
    return to;
  }

  private static boolean isAttribute(String name) {
    if (FieldName.startsWith(name, "X-Backend-")) {
      return FieldName.startsWith(name, BackendHeaders.LISTING_OVERRIDE_PREFIX);
    }
    return name.equalsIgnoreCase(CONTENT_TYPE) || Attributes.kind(name).isStored();
  }

  /// What follows a body with [Transfer#hasTrailers].
  ///
  /// @param attributes replace those of the same name
  public static Headers encodeTrailers(Checksums checksums, Headers attributes) {
    Headers to = copyAttributes(attributes, new Headers());
    write(checksums, to);
    return to;
  }

  /// The checksums in the trailers of a body.
  ///
  /// @throws Refused 422 if one is missing, 400 if it is invalid
  public static Checksums decodeTrailers(Headers from) {
    return checksums(from, 422);
  }

  /// @throws Refused 400 if a field is missing or invalid; 405 if the method changes nothing
  public static DeviceChange decode(String method, Headers from) {
    DeviceCommand command =
        switch (method) {
          case "PUT" -> isTrue(from, BackendHeaders.MAKE_CURRENT) ? makeCurrent(from) : put(from);
          case "POST" -> post(from);
          case "DELETE" -> delete(from);
          default -> throw new Refused(405, "The method is not allowed for this resource.");
        };
    @Nullable String deleteAt = from.get(IF_DELETE_AT);
    return new DeviceChange(
        command,
        clock(from),
        event(from),
        claimed(from),
        deleteAt == null
            ? OptionalLong.empty()
            : OptionalLong.of(BackendFields.seconds(IF_DELETE_AT, deleteAt)),
        !isTrue(from, BackendHeaders.REPLICATION)
            && !isTrue(from, BackendHeaders.NO_LISTING_UPDATE),
        BackendFields.opensExpired(from),
        isTrue(from, BackendHeaders.TENTATIVE),
        isTrue(from, BackendHeaders.HEEDS_PROMISES),
        mirrors(from));
  }

  private static List<QueueId> mirrors(Headers from) {
    @Nullable String text = from.get(BackendHeaders.MIRRORS);
    try {
      return text == null
          ? List.of()
          : Stream.of(text.split(",", MAX_MIRRORS)).map(QueueId::parse).toList();
    } catch (IllegalArgumentException e) {
      throw new Refused(400, "Invalid " + BackendHeaders.MIRRORS + " header");
    }
  }

  private static DeviceCommand makeCurrent(Headers from) {
    return new MakeCurrent(
        BackendFields.version(from)
            .orElseThrow(() -> new Refused(400, "No version is named to be made current")));
  }

  private static DeviceCommand put(Headers from) {
    @Nullable String rewritten = from.get(BackendHeaders.REWRITE);
    if (rewritten != null) {
      return new Rewrite(
          BackendFields.version(from)
              .orElseThrow(() -> new Refused(400, "No version is named to be rewritten")),
          rewritten,
          copyAttributes(from, new Headers()),
          transfer(from));
    }
    return new Put(
        versioning(from),
        BackendFields.version(from),
        copyAttributes(from, new Headers()),
        registers(from),
        transfer(from));
  }

  private static Optional<Fence> fence(Headers from) {
    try {
      return Fence.in(from::get);
    } catch (IllegalArgumentException e) {
      throw new Refused(400, BackendHeaders.FENCE + " must be two or more timestamps");
    }
  }

  private static DeviceCommand post(Headers from) {
    Optional<VersionId> version = BackendFields.version(from);
    boolean bypass = isTrue(from, BackendHeaders.BYPASS);
    if (from.contains(BackendHeaders.CLAIM)) {
      return new Claim(version, isTrue(from, BackendHeaders.CLAIM), bypass, fence(from));
    }
    Map<Register, String> registers = registers(from);
    boolean mayRemove =
        from.contains(BackendHeaders.REMOVAL) && version.filter(VersionId::isLockable).isPresent();
    if (mayRemove || Decide.isNeeded(version, registers)) {
      return new Decide(
          version.orElseThrow(), registers, isTrue(from, BackendHeaders.REMOVAL), bypass);
    }
    if (!registers.isEmpty()) {
      Timestamp data = required(from, BackendHeaders.IF_DATA_TIMESTAMP);
      return new SetRegisters(version, data, registers, bypass);
    }
    return new Post(
        version,
        copyAttributes(from, new Headers()),
        BackendFields.timestamp(from, CONTENT_TYPE_AT));
  }

  private static DeviceCommand delete(Headers from) {
    Optional<VersionId> version = BackendFields.version(from);
    boolean bypass = isTrue(from, BackendHeaders.BYPASS);
    if (version.isEmpty()) {
      return new Delete(versioning(from), bypass);
    }
    if (versioning(from) == Versioning.ON && !version.get().isLockable()) {
      return new PutMarker(version.get(), from.getOr(Attributes.FOREIGN_ID, ""));
    }
    return new DeleteVersion(
        version.get(),
        isTrue(from, BackendHeaders.IF_OLDER),
        isTrue(from, BackendHeaders.REMOVAL),
        bypass);
  }

  private static Versioning versioning(Headers from) {
    if (isTrue(from, BackendHeaders.VERSIONED)) {
      return Versioning.ON;
    }
    return SUSPENDED.equals(from.get(BackendHeaders.VERSIONED))
        ? Versioning.SUSPENDED
        : Versioning.NEVER;
  }

  private static Map<Register, String> registers(Headers from) {
    Map<Register, String> registers = Register.in(from);
    registers.forEach(
        (register, value) -> {
          if (!register.takes(value)) {
            throw BackendFields.invalid(register.header());
          }
        });
    return registers;
  }

  private static Transfer transfer(Headers from) {
    @Nullable String commit = from.get(BackendHeaders.COMMIT);
    @Nullable String hint = from.get(BackendHeaders.LENGTH_HINT);
    if (KEPT.equals(commit) && hint != null) {
      return Transfer.kept(
          checksums(from, 400).md5(), BackendFields.number(BackendHeaders.LENGTH_HINT, hint, 18));
    }
    if (commit != null && !commit.equals(TRAILERS)) {
      throw new Refused(400, BackendHeaders.COMMIT + " is not understood");
    }
    boolean isKnown =
        commit == null
            && (from.contains(BackendHeaders.ETAG) || from.contains(BackendHeaders.CRC32C));
    return new Transfer(
        isKnown ? Optional.of(checksums(from, 400)) : Optional.empty(),
        commit != null,
        hint == null
            ? OptionalLong.empty()
            : OptionalLong.of(BackendFields.number(BackendHeaders.LENGTH_HINT, hint, 18)),
        Optional.ofNullable(from.get(ETAG)),
        false);
  }

  /// @param missing the status if one of them is missing
  private static Checksums checksums(Headers from, int missing) {
    @Nullable String md5 = from.get(BackendHeaders.ETAG);
    @Nullable String crc32c = from.get(BackendHeaders.CRC32C);
    if (md5 == null || crc32c == null) {
      String name = md5 == null ? BackendHeaders.ETAG : BackendHeaders.CRC32C;
      throw new Refused(missing, name + " is missing");
    }
    try {
      return new Checksums(md5.strip(), HexFormat.fromHexDigits(crc32c.strip()));
    } catch (IllegalArgumentException e) {
      throw new Refused(400, "Invalid " + BackendHeaders.ETAG + " or " + BackendHeaders.CRC32C);
    }
  }

  /// Returns the clock of a change.
  ///
  /// @throws Refused 400 if it is missing or invalid
  public static Timestamp clock(Headers from) {
    return required(from, BackendHeaders.TIMESTAMP);
  }

  private static Timestamp required(Headers from, String name) {
    return BackendFields.timestamp(from, name)
        .orElseThrow(() -> new Refused(400, "Missing " + name + " header"));
  }

  private static Optional<String> event(Headers from) {
    @Nullable String text = from.get(BackendHeaders.EVENT);
    if (text != null && text.length() > MAX_EVENT) {
      throw new Refused(400, "An event is longer than " + MAX_EVENT + " bytes");
    }
    return Optional.ofNullable(text);
  }

  private static List<Timestamp> claimed(Headers from) {
    @Nullable String claimed = from.get(BackendHeaders.CLAIMED);
    if (claimed == null) {
      return List.of();
    }
    List<Timestamp> states = new ArrayList<>();
    for (String state : claimed.split(",", MAX_STATES + 1)) {
      states.add(BackendFields.timestamp(BackendHeaders.CLAIMED, state));
    }
    return List.copyOf(states);
  }
}
