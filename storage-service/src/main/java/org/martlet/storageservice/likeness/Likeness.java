package org.martlet.storageservice.likeness;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.time.Instant;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.remote.SourceAcl;
import org.martlet.remote.SourceVersion;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.PublicAcl;
import org.martlet.storageservice.likeness.Differences.Verdict;
import org.martlet.storageservice.object.Retention;

/// What a client gets of a version from one store, as far as that was asked. It is immutable.
public final class Likeness {
  /// Nothing has been asked.
  public static final Likeness UNKNOWN = new Likeness(Map.of(), Map.of());

  private static final String TYPE = "content-type";
  private static final String GROUPS = "http://acs.amazonaws.com/groups/global/";
  private static final Map<String, String> READERS =
      Map.of(
          GROUPS + "AllUsers", PublicAcl.EVERYBODY, GROUPS + "AuthenticatedUsers", PublicAcl.USERS);
  private static final Retention NO_RETENTION = new Retention(false, 0);

  /// The `with` method of each aspect fixes the type of its value.
  private final Map<Aspect, Object> known;

  private final Map<String, String> headers;

  private Likeness(Map<Aspect, Object> known, Map<String, String> headers) {
    this.known = known;
    this.headers = headers;
  }

  /// Of a record of this cluster. Size and ETag are those of all parts or segments of a static
  /// manifest, but a symlink's or a dynamic manifest's own.
  ///
  /// @param attributes in plaintext, as a HEAD gives them
  public static Likeness of(Headers attributes, boolean isEncrypted) {
    ObjectHead head = ObjectHead.of(200, attributes);
    boolean isJoined = attributes.contains(Attributes.SLO_FLAG);
    return UNKNOWN
        .withSize(
            ContainerInfo.number(attributes, isJoined ? Attributes.SLO_SIZE : "Content-Length"))
        .withEtag(isJoined ? attributes.getOr(Attributes.SLO_ETAG, "") : head.etag())
        .withHeaders(attributes)
        .withTags(head.tags())
        .withAcl(head.register(Register.ACL))
        .withRetention(Retention.parse(head.register(Register.RETENTION)))
        .withLegalHold(head.register(Register.LEGAL_HOLD).equals("ON"))
        .withEncryption(isEncrypted)
        .withChecksum(attributes.getOr(Attributes.CHECKSUM, ""));
  }

  /// Of what another store says to a HEAD. Tags and ACL take requests of their own: add them. Ask
  /// [org.martlet.remote.Source#mustShowLocks] where there may be locks.
  public static Likeness of(SourceVersion version) {
    Map<String, String> headers = new HashMap<>(version.headers());
    version.metadata().forEach((name, value) -> headers.put("x-object-meta-" + name, value));
    SourceVersion.S3 s3 =
        version.details() instanceof SourceVersion.S3 own ? own : SourceVersion.S3.PLAIN;
    return UNKNOWN
        .withSize(version.size())
        .withEtag(version.etag())
        .withHeaders(headers)
        .withRetention(s3.retention().map(Likeness::retention))
        .withLegalHold(s3.legalHold())
        .withEncryption(s3.encryption().isPresent())
        .withChecksum(checksum(s3));
  }

  /// In whole seconds, and never shorter.
  public static Retention retention(SourceVersion.Retained kept) {
    return new Retention(kept.compliance(), kept.until().plusNanos(999_999_999).getEpochSecond());
  }

  /// The first of its checksums as [Attributes#CHECKSUM]; empty if it has none.
  public static String checksum(SourceVersion.S3 s3) {
    return s3.checksums().entrySet().stream()
        .min(Map.Entry.comparingByKey())
        .map(
            sum ->
                sum.getKey()
                    + (sum.getValue().contains("-") ? " COMPOSITE " : " FULL_OBJECT ")
                    + sum.getValue())
        .orElse("");
  }

  /// The element of an ACL here that means the same as a grant, if there is one.
  public static Optional<String> element(SourceAcl.Grant grant) {
    return Optional.ofNullable(READERS.get(grant.grantee()))
        .filter(reader -> List.of("READ", "FULL_CONTROL").contains(grant.permission()));
  }

  public Likeness withSize(long size) {
    return with(Aspect.SIZE, size);
  }

  public Likeness withEtag(String etag) {
    return with(Aspect.ETAG, etag);
  }

  /// @param all by names in lower case, with `x-object-meta-` before the user's. An empty value is
  ///     like none
  public Likeness withHeaders(Map<String, String> all) {
    Map<String, String> set = new HashMap<>(Maps.filterValues(all, value -> !value.isEmpty()));
    set.putIfAbsent(TYPE, "application/octet-stream");
    return new Likeness(with(Aspect.HEADERS, true).known, set);
  }

  /// Takes those among stored attributes that both APIs show; so no expiry, and no segments.
  public Likeness withHeaders(Headers attributes) {
    Map<String, String> shown = new HashMap<>();
    attributes.forEach(
        (name, value) -> {
          if (FieldName.same(name, TYPE)
              || (Attributes.kind(name) == Attributes.Kind.METADATA
                  && !Attributes.isHidden(name)
                  && !FieldName.same(name, Attributes.DELETE_AT))) {
            shown.put(FieldName.lower(name), value);
          }
        });
    return withHeaders(shown);
  }

  public Likeness withoutHeader(String name) {
    return new Likeness(known, Maps.filterKeys(headers, other -> !other.equals(name)));
  }

  public Likeness withTags(Map<String, String> tags) {
    return with(Aspect.TAGS, Map.copyOf(tags));
  }

  /// @param register the value of [Register#ACL]; empty for none
  public Likeness withAcl(String register) {
    return with(
        Aspect.ACL,
        Arrays.stream(register.split(","))
            .filter(element -> !element.isEmpty() && !element.equals(PublicAcl.NOBODY))
            .collect(Collectors.toSet()));
  }

  /// @param acl empty where objects have none
  public Likeness withAcl(Optional<SourceAcl> acl) {
    Set<String> grants =
        acl.stream()
            .flatMap(
                all -> all.grants().stream().filter(grant -> !grant.grantee().equals(all.owner())))
            .map(grant -> element(grant).orElseGet(grant::toString))
            .collect(Collectors.toSet());
    return with(Aspect.ACL, grants);
  }

  public Likeness withRetention(Optional<Retention> retention) {
    return with(Aspect.RETENTION, retention.orElse(NO_RETENTION));
  }

  /// The same without a retention that has ended, which no store takes any more.
  public Likeness at(Instant now) {
    return known.get(Aspect.RETENTION) instanceof Retention kept
            && kept.until() <= now.getEpochSecond()
        ? withRetention(Optional.empty())
        : this;
  }

  public Likeness withLegalHold(boolean isHeld) {
    return with(Aspect.LEGAL_HOLD, isHeld);
  }

  public Likeness withEncryption(boolean isEncrypted) {
    return with(Aspect.ENCRYPTION, isEncrypted);
  }

  /// @param stored as [Attributes#CHECKSUM]; empty for none. Its type follows from its value
  public Likeness withChecksum(String stored) {
    return with(Aspect.CHECKSUM, stored.replaceFirst(" \\S+ ", " "));
  }

  /// The same as if these had not been asked, such as an ETag that does not follow from the bytes.
  public Likeness notKnowing(Aspect... aspects) {
    return new Likeness(Maps.filterKeys(known, one -> !List.of(aspects).contains(one)), headers);
  }

  private Likeness with(Aspect aspect, Object value) {
    Map<Aspect, Object> more = new EnumMap<>(Aspect.class);
    more.putAll(known);
    more.put(aspect, value);
    return new Likeness(more, headers);
  }

  /// Holds a copy against this original.
  public Differences against(Likeness copy) {
    Map<String, Verdict> found = new HashMap<>();
    for (Aspect aspect : Aspect.values()) {
      @Nullable Object wanted = known.get(aspect);
      @Nullable Object kept = copy.known.get(aspect);
      if (wanted == null || kept == null) {
        found.put(aspect.label(), Verdict.NOT_COMPARED);
      } else if (aspect == Aspect.HEADERS) {
        Sets.union(headers.keySet(), copy.headers.keySet()).stream()
            .filter(name -> !Objects.equals(headers.get(name), copy.headers.get(name)))
            .forEach(name -> found.put(name, Verdict.DIFFERENT));
      } else if (!wanted.equals(kept)) {
        found.put(aspect.label(), isStricter(kept, wanted) ? Verdict.STRICTER : Verdict.DIFFERENT);
      }
    }
    return new Differences(found);
  }

  private static boolean isStricter(Object kept, Object wanted) {
    if (kept instanceof Retention more && wanted instanceof Retention less) {
      return more.until() >= less.until() && (more.isCompliance() || !less.isCompliance());
    }
    return kept.equals(true);
  }
}
