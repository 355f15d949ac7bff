package org.martlet.storageservice.mirror.martlet;

import com.google.common.base.Utf8;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.protocol.LockableVersion;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.TagText;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.PublicAcl;
import org.martlet.storageservice.copy.ForeignIds;
import org.martlet.storageservice.large.LargeObjects;
import org.martlet.storageservice.large.Manifest;
import org.martlet.storageservice.large.ManifestEntry;
import org.martlet.storageservice.mirror.Stamped;
import org.martlet.storageservice.mirror.VersionContent;
import org.martlet.storageservice.mirror.VersionState;
import org.martlet.storageservice.object.FieldLimits;
import org.martlet.storageservice.object.ObjectLockConfiguration;
import org.martlet.storageservice.object.ObjectVersions;
import org.martlet.storageservice.object.Symlink;

/// Checks all that a source says, and translates it for the bucket here. Nothing passes that a
/// client could not have stored.
///
/// - Errors: a [Failure], `INVALID`; `RIVAL` for a clock that is ahead.
///
/// @param mayReferTo whether the sender could have written into another container of the account
/// @param mayRead whether the sender can read the versions of a name
record Admission(
    Message message,
    ObjectPath bucket,
    ContainerInfo settings,
    Predicate<String> mayReferTo,
    Predicate<ObjectPath> mayRead,
    Instant now) {
  /// How far the clock of a source may be ahead.
  static final Duration SKEW = Duration.ofMinutes(5);

  static final int MAX_PARTS = 10_000;

  private static final int MAX_NAME = 1024;

  /// No clock of a Martlet comes near it, and what is added here must not overflow.
  private static final long MAX_OFFSET = Long.MAX_VALUE - Integer.MAX_VALUE;

  private static final Pattern FIELD = Pattern.compile("[a-z0-9!#$%&'*+.^_`|~\\x80-\\xff-]+");
  private static final Pattern VALUE = Pattern.compile("[\\t\\x20-\\x7e\\x80-\\xff]*");
  private static final Pattern MD5 = Pattern.compile("[0-9a-f]{32}");
  private static final Pattern ETAG = Pattern.compile("[0-9a-f]{32}(-[0-9]{1,5})?");
  private static final Pattern CHECKSUM =
      Pattern.compile(
          "|[A-Z0-9]{1,16} (COMPOSITE|FULL_OBJECT) [A-Za-z0-9+/=]{1,128}(-[0-9]{1,5})?");
  private static final Pattern SECONDS = Pattern.compile("[0-9]{1,10}");
  private static final Set<String> GRANTS =
      Set.of(PublicAcl.EVERYBODY, PublicAcl.USERS, PublicAcl.ALL_WRITE);

  ObjectPath path(String name) {
    must(isName(name), "name");
    return ObjectPath.object(bucket.account(), String.valueOf(bucket.container()), name);
  }

  static boolean isName(String name) {
    return !name.isEmpty()
        && name.indexOf('\0') < 0
        && StandardCharsets.UTF_8.newEncoder().canEncode(name)
        && Utf8.encodedLength(name) <= MAX_NAME;
  }

  Offer of(Offer offer) {
    VersionState state = offer.state();
    check(state);
    check(offer.chosenAt());
    offer
        .hiddenBy()
        .ifPresent(
            marker -> {
              must(marker.kind() == VersionState.Kind.MARKER, "delete marker");
              check(marker);
            });
    if (state.content().isEmpty()) {
      return offer;
    }
    if (state.version().isLockable() && ObjectLockConfiguration.of(settings).isEmpty()) {
      throw new Failure(
          Failure.Kind.INVALID,
          "The version can be locked. Enable Object Lock at the destination.");
    }
    return offer.with(state.with(content(offer)));
  }

  private void check(VersionState state) {
    check(state.clock());
    boolean isNull = state.version().isNull();
    must(state.kind() != VersionState.Kind.NONE && state.clock().ticks() > 0, "clock");
    must(
        isNull
            || (state.moment().ticks() > 0
                && state.moment().offset() <= MAX_OFFSET
                && !state.moment().isAfter(state.clock())),
        "id");
    must(isNull || state.content().isEmpty() || state.clock().equals(state.moment()), "clock");
    must(
        state.kind() != VersionState.Kind.MARKER
            || !(state.version().isLockable() || LockableVersion.is(state.clock())),
        "id");
    String old = state.foreignId();
    must(
        old.isEmpty()
            || (ForeignClock.is(state.moment())
                && ForeignIds.POSSIBLE.matcher(old).matches()
                && !old.equals(ObjectVersions.UNVERSIONED)),
        "old id");
  }

  private void check(Timestamp clock) {
    must(clock.offset() <= MAX_OFFSET, "clock");
    if (clock.toInstant().isAfter(now.plus(SKEW))) {
      throw new Failure(
          Failure.Kind.RIVAL,
          "The change is dated %s, over five minutes ahead of the destination. Check the clocks of both sites."
              .formatted(clock.toInstant()));
    }
  }

  private VersionContent content(Offer offer) {
    VersionContent sent = offer.content();
    VersionId version = offer.state().version();
    VersionContent.Payload payload = sent.payload();
    must(
        payload.size() >= 0
            && (payload.form() == VersionContent.Form.PARTS ? ETAG : MD5)
                .matcher(payload.etag())
                .matches(),
        "ETag");
    must(CHECKSUM.matcher(payload.checksum()).matches(), "checksum");
    must(
        sent.link().isEmpty()
            || (payload.form() == VersionContent.Form.WHOLE && payload.size() == 0),
        "symlink");
    check(sent.modified());
    sent.registers()
        .forEach(
            (kind, set) -> {
              check(set.clock());
              must(
                  kind.takes(set.value()) && VALUE.matcher(set.value()).matches(),
                  "tags, ACL or lock");
              must(!kind.isLock() || set.value().isEmpty() || version.isLockable(), "lock");
            });
    must(areTags(sent.register(Register.TAGS).value()), "tags");
    Map<Register, Stamped> registers = new EnumMap<>(sent.registers());
    Stamped acl = sent.register(Register.ACL);
    registers.put(Register.ACL, new Stamped(acl.clock(), acl(acl.value(), offer.name())));
    return new VersionContent(
        payload,
        sent.link().map(this::link),
        sent.sealing(),
        sent.modified(),
        metadata(sent.metadata()),
        registers);
  }

  private static boolean areTags(String text) {
    try {
      return TagText.write(TagText.parse(text), Register.MAX_BYTES).isPresent();
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /// The names of users mean nothing here, or other people. A public grant would let a sender
  /// read what it may not.
  private String acl(String sent, String name) {
    if (sent.isEmpty() || settings.refusesAcls()) {
      return "";
    }
    String kept =
        Stream.of(sent.split(",")).filter(GRANTS::contains).collect(Collectors.joining(","));
    return kept.isEmpty() || settings.rules().blocked().blockAcls() || !mayRead.test(path(name))
        ? PublicAcl.NOBODY
        : kept;
  }

  private Map<String, String> metadata(Map<String, String> sent) {
    Headers fields = new Headers();
    for (var field : sent.entrySet()) {
      must(
          FIELD.matcher(field.getKey()).matches()
              && VersionContent.isMetadata(field.getKey())
              && VALUE.matcher(field.getValue()).matches(),
          "metadata");
      fields.addParsed(field.getKey(), field.getValue());
    }
    FieldLimits.check(bucket, fields);
    must(
        sent.containsKey(VersionContent.TYPE)
            && !sent.getOrDefault(VersionContent.TYPE, "").contains("swift_bytes"),
        "content type");
    must(SECONDS.matcher(sent.getOrDefault(VersionContent.EXPIRY, "1")).matches(), "expiry");
    Map<String, String> translated = new HashMap<>(sent);
    translated.computeIfPresent(VersionContent.SEGMENTS, (name, value) -> segments(value));
    return translated;
  }

  private String segments(String sent) {
    String[] place = PercentCoding.decodeName(sent).orElse("").split("/", 2);
    must(place.length == 2, "manifest");
    String container = container(place[0]);
    return container.equals(place[0]) ? sent : PercentCoding.encodePath(container + "/" + place[1]);
  }

  private Symlink link(Symlink sent) {
    if (!sent.account().orElse(message.account()).equals(message.account())) {
      throw new Failure(Failure.Kind.INVALID, "A symlink into another account is not replicated.");
    }
    must(
        isName(sent.object())
            && sent.etag().stream().allMatch(ETAG.asMatchPredicate())
            && sent.bytes().orElse(0) >= 0,
        "symlink");
    return new Symlink(
        Optional.empty(), container(sent.container()), sent.object(), sent.etag(), sent.bytes());
  }

  /// The manifest of a static large object. Its segments need not be here yet.
  Manifest manifest(byte[] text) {
    List<ManifestEntry> sent;
    try {
      sent = LargeObjects.entries(text);
    } catch (Failure | IllegalArgumentException unreadable) {
      throw invalid("manifest");
    }
    return Manifest.of(
        sent.stream()
            .map(entry -> entry instanceof ManifestEntry.Segment segment ? segment(segment) : entry)
            .toList());
  }

  private ManifestEntry segment(ManifestEntry.Segment sent) {
    must(isName(sent.object()) && sent.size() >= 0, "manifest");
    return new ManifestEntry.Segment(
        container(sent.container()),
        sent.object(),
        sent.size(),
        sent.hash(),
        sent.contentType(),
        sent.modified(),
        sent.range(),
        sent.isLarge(),
        Optional.empty());
  }

  /// Readers follow a reference with their own rights, so it may lead only to what the sender can
  /// write.
  private String container(String named) {
    if (named.equals(message.bucket())) {
      return String.valueOf(bucket.container());
    }
    must(isName(named) && named.indexOf('/') < 0, "container");
    if (!mayReferTo.test(named)) {
      throw new Failure(
          Failure.Kind.INVALID,
          "It refers to the container "
              + named
              + ", into which the source does not or may not replicate.");
    }
    return named;
  }

  static void checkPart(Message.PutPart part) {
    must(
        part.number() >= 1
            && part.number() <= MAX_PARTS
            && MD5.matcher(part.md5()).matches()
            && CHECKSUM.matcher(part.checksum()).matches(),
        "part");
  }

  static void must(boolean isValid, String what) {
    if (!isValid) {
      throw invalid(what);
    }
  }

  private static Failure invalid(String what) {
    return new Failure(
        Failure.Kind.INVALID, "The destination does not accept the version's " + what + ".");
  }
}
