package org.martlet.storageservice.copy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.Register;
import org.martlet.remote.Download;
import org.martlet.remote.Source;
import org.martlet.remote.SourceAcl;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourceVersion;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.PublicAcl;
import org.martlet.storageservice.container.Tags;
import org.martlet.storageservice.large.Manifest;
import org.martlet.storageservice.likeness.Likeness;
import org.martlet.storageservice.object.ObjectTags;
import org.martlet.storageservice.object.Symlink;

/// Translates what a source says of a version into stored attributes.
public final class SourceAttributes {
  private static final Pattern DIGEST = Pattern.compile("(?!0{32})[0-9a-f]{32}(-[0-9]+)?");

  private SourceAttributes() {}

  /// With tags, ACL and locks as registers. The attributes of a static manifest follow from its
  /// body, and are not among them.
  ///
  /// @param container the bucket here
  public static Headers of(
      SourceVersion version,
      Map<String, String> tags,
      Optional<SourceAcl> acl,
      ContainerInfo container) {
    Headers stored =
        Headers.of(
            "Content-Type",
            version.headers().getOrDefault("content-type", "application/octet-stream"));
    version
        .headers()
        .forEach(
            (name, value) -> {
              if (Attributes.kind(name) == Attributes.Kind.METADATA && !Attributes.isHidden(name)) {
                stored.set(name, value);
              }
            });
    version.metadata().forEach((name, value) -> stored.set("X-Object-Meta-" + name, value));
    ObjectTags.add(new Tags(tags), stored);
    acl.flatMap(given -> acl(given, container))
        .ifPresent(text -> stored.set(Register.ACL.header(), text));
    switch (version.details()) {
      case SourceVersion.S3 s3 -> add(s3, stored);
      case SourceVersion.Swift swift -> add(swift, stored);
    }
    return stored;
  }

  private static void add(SourceVersion.S3 s3, Headers stored) {
    if (!s3.checksums().isEmpty()) {
      stored.set(Attributes.CHECKSUM, Likeness.checksum(s3));
    }
    s3.retention()
        .map(Likeness::retention)
        .ifPresent(kept -> stored.set(Register.RETENTION.header(), kept.stored()));
    if (s3.legalHold()) {
      stored.set(Register.LEGAL_HOLD.header(), "ON");
    }
  }

  private static void add(SourceVersion.Swift swift, Headers stored) {
    swift.deleteAt().ifPresent(end -> stored.set(Attributes.DELETE_AT, end.getEpochSecond()));
    if (swift.form() instanceof SourceVersion.DynamicManifest dynamic) {
      stored.set(Attributes.DLO_MANIFEST, dynamic.segments());
    } else if (swift.form() instanceof SourceVersion.Symlink link) {
      Symlink to =
          Symlink.of(Headers.of(Attributes.SYMLINK_TARGET, link.target()))
              .orElseThrow(
                  () ->
                      new Failure(
                          Failure.Kind.INVALID, "The symlink names no container and object."));
      new Symlink(
              link.account().map(PercentCoding::decodeLeniently),
              to.container(),
              to.object(),
              link.etag(),
              link.bytes())
          .addTo(stored);
    }
  }

  /// A version's ACL at the source, without a grant to everybody that has no effect there.
  public static Optional<SourceAcl> aclInForce(Source source, SourceVersion version)
      throws SourceFault {
    Optional<SourceAcl> acl = source.acl(version);
    Optional<SourceAcl> closed = acl.map(SourceAcl::withoutEverybody);
    return closed.equals(acl) || source.allowsAnonymous(version.ref(), new Headers())
        ? acl
        : closed;
  }

  /// A private object needs an ACL only where the bucket's would open it.
  static Optional<String> acl(SourceAcl acl, ContainerInfo container) {
    String readers =
        acl.grants().stream()
            .filter(grant -> isKept(grant, container))
            .flatMap(grant -> Likeness.element(grant).stream())
            .distinct()
            .sorted()
            .collect(Collectors.joining(","));
    if (!readers.isEmpty()) {
      return Optional.of(readers);
    }
    return Optional.of(PublicAcl.withoutS3Grants(container.readAcl()))
        .filter(PublicAcl::isOpen)
        .map(open -> PublicAcl.NOBODY);
  }

  /// The rights of others than the owner that the copy does not give.
  static List<String> lostGrants(SourceAcl acl, ContainerInfo container) {
    return acl.grants().stream()
        .filter(grant -> !grant.grantee().equals(acl.owner()) && !isKept(grant, container))
        .map(grant -> grant.permission() + " for " + grant.grantee())
        .toList();
  }

  /// The users of the source are not those of this cluster, so their group is not kept.
  private static boolean isKept(SourceAcl.Grant grant, ContainerInfo container) {
    return grant.isForEverybody()
        && Likeness.element(grant).isPresent()
        && !container.refusesAcls()
        && !container.rules().blocked().blockAcls();
  }

  /// Whether the ETag should follow from the bytes. With SSE-KMS, it only looks like an MD5. MinIO
  /// gives zeros to the files that it has found on its disk.
  public static boolean hasDigest(SourceVersion version) {
    boolean hasKms =
        version.details() instanceof SourceVersion.S3 s3
            && s3.encryption().filter(how -> how.startsWith("aws:kms")).isPresent();
    return !hasKms && !version.isJoined() && DIGEST.matcher(version.etag()).matches();
  }

  /// Whether a source may have invented an ETag that looks like a digest. MinIO does so with
  /// `--no-compat`, and did by default until April 2020. Nothing else tells these objects.
  static boolean inventsEtags(Source source) {
    return source.isMinio();
  }

  /// Reads a static large object's manifest into memory.
  public static Manifest manifest(Download download) throws SourceFault {
    return BodyCopy.manifest(download);
  }

  public static boolean isManifest(SourceVersion version) {
    return version.details() instanceof SourceVersion.Swift swift
        && swift.form() instanceof SourceVersion.StaticManifest;
  }
}
