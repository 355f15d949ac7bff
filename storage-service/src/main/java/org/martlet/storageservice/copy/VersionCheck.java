package org.martlet.storageservice.copy;

import com.google.common.collect.Sets;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.Versioning;
import org.martlet.remote.Download;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.Source;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourceVersion;
import org.martlet.remote.VersionMarker;
import org.martlet.remote.VersionPage;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FollowUp;
import org.martlet.storageservice.container.PublicAcl;
import org.martlet.storageservice.copy.Comparison.Kind;
import org.martlet.storageservice.copy.LocalName.Held;
import org.martlet.storageservice.copy.Placing.Placed;
import org.martlet.storageservice.large.Manifest;
import org.martlet.storageservice.object.ContainerVersioning;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectAcls;
import org.martlet.storageservice.object.ObjectTags;
import org.martlet.storageservice.object.Reading;

/// Compares one version of a source with what is in its place here.
record VersionCheck(ClusterName local, Placed placed) {
  private static final Comparison CHANGED_HERE = new Comparison(Kind.CHANGED_HERE, "");
  private static final String EXPIRY = FieldName.lower(Attributes.DELETE_AT);
  private static final int BLOCK = 64 << 10;

  /// Compared besides all that a POST replaces.
  private static final List<String> COMPARED =
      List.of(
          "Content-Type",
          Attributes.CHECKSUM,
          Attributes.SYMLINK_TARGET,
          Attributes.SYMLINK_ACCOUNT,
          Attributes.SYMLINK_ETAG,
          Register.RETENTION.header(),
          Register.LEGAL_HOLD.header());

  Comparison run(boolean bytes) throws SourceFault, InterruptedException {
    try {
      if (placed.held().isOfClient()) {
        return new RegisterCopy(local, placed).lacksLock()
            ? new Comparison(Kind.DIFFERENT, "The source has a stronger lock. Copy it again.")
            : CHANGED_HERE;
      }
      Comparison result = compare(bytes);
      boolean mayBeOvertaken = result.kind() == Kind.DIFFERENT;
      return mayBeOvertaken && local.look(placed.id()).isOfClient() ? CHANGED_HERE : result;
    } catch (SourceFault fault) {
      return switch (fault.kind()) {
        case NO_SUCH_KEY ->
            isWithheld()
                ? new Comparison(
                    local.source().api() == Source.Api.SWIFT ? Kind.UNSERVED : Kind.MISSING,
                    "The source lists it, but does not serve it: " + fault.getMessage())
                : new Comparison(Kind.EQUAL, "It is no longer at the source.");
        case CHANGED -> replaced();
        case UNREADABLE ->
            new Comparison(
                placed.isPresent() ? Kind.DIFFERENT : Kind.MISSING,
                String.valueOf(fault.getMessage()));
        case NO_SUCH_BUCKET, REFUSED, UNAVAILABLE -> throw fault;
      };
    }
  }

  /// A damaged store, or a reverse proxy that rewrites paths, answers 404 for what it still lists.
  /// In Swift that is usual after an expiry.
  private boolean isWithheld() throws SourceFault {
    if (placed.isPresent()) {
      return false;
    }
    ListedVersion listed = placed.version();
    for (var next = Optional.of(VersionMarker.START); next.isPresent(); ) {
      VersionPage page =
          local
              .source()
              .versionsOf(local.of().bucket(), listed.name(), next.get(), Source.MAX_PAGE);
      if (page.versions().stream().anyMatch(now -> now.id().equals(listed.id()))) {
        return true;
      }
      next = page.next();
    }
    return false;
  }

  private static Comparison replaced() {
    return new Comparison(Kind.DIFFERENT, "The source has replaced it. Copy it again.");
  }

  private Comparison compare(boolean bytes) throws SourceFault, InterruptedException {
    ListedVersion listed = placed.version();
    // Also if it is missing here: Swift lists objects that have expired.
    Optional<SourceVersion> body =
        listed.deleteMarker()
            ? Optional.empty()
            : Optional.of(local.source().describe(listed.in(local.of().bucket())));
    if (!placed.isPresent()) {
      return placed.held().kind() == Held.Kind.NOTHING
          ? new Comparison(Kind.MISSING, "")
          : replaced();
    }
    Optional<String> leftOut =
        body.isPresent() ? new SegmentCheck(local).leftOut(body.get()) : Optional.empty();
    if (leftOut.isPresent()) {
      return new Comparison(
          Kind.MISSING,
          "Its segments are in the container " + leftOut.get() + ". Import that, too.");
    }
    Set<String> differing = body.isPresent() ? differences(body.get(), bytes) : Set.of();
    if (!differing.isEmpty()) {
      return new Comparison(Kind.DIFFERENT, "It differs in: " + String.join(", ", differing) + ".");
    }
    return listed.latest() && isBehindAnotherCopy()
        ? new Comparison(
            Kind.DIFFERENT,
            "It is current at the source, but not here. Remove the versions that the source has removed.")
        : new Comparison(Kind.EQUAL, "");
  }

  private boolean isBehindAnotherCopy() throws InterruptedException {
    if (ContainerVersioning.of(local.container()) == Versioning.NEVER) {
      return false;
    }
    Held current = local.current();
    return !current.isOfClient()
        && current.chosenAt().ticks() == 0
        && !current.clock().equals(placed.held().clock());
  }

  private Set<String> differences(SourceVersion version, boolean bytes)
      throws SourceFault, InterruptedException {
    Source source = local.source();
    Headers here = local.attributes(placed.id());
    Headers there = local.translate(version, source.acl(version));
    if (RegisterCopy.retainsMore(here, there)) {
      // A client may have extended it, which no clock tells.
      there.set(Register.RETENTION.header(), ObjectHead.of(here).register(Register.RETENTION));
    }
    Map<String, String> wanted = values(there);
    Map<String, String> found = values(here);
    found.put("etag", here.getOr(Attributes.SLO_ETAG, ObjectHead.of(here).etag()));
    found.put("size", here.getOr(Attributes.SLO_SIZE, here.getOr("Content-Length", "")));
    if (SourceAttributes.isManifest(version)) {
      try (Download download = source.open(version.ref(), Optional.empty())) {
        Manifest manifest = BodyCopy.manifest(download);
        wanted.putAll(Map.of("etag", manifest.etag(), "size", Long.toString(manifest.size())));
      }
    } else {
      wanted.put("size", Long.toString(version.size()));
      wanted.put("etag", SourceAttributes.hasDigest(version) ? version.etag() : found.get("etag"));
    }
    Set<String> differing = new TreeSet<>(Sets.union(wanted.keySet(), found.keySet()));
    differing.removeIf(name -> wanted.getOrDefault(name, "").equals(found.getOrDefault(name, "")));
    if (!placed.version().latest() || (hasExpired(wanted) && hasExpired(found))) {
      // Swift tells only the expiry of a current version, and only until its time.
      differing.remove(EXPIRY);
    }
    if (bytes
        && differing.isEmpty()
        && !SourceAttributes.isManifest(version)
        && !hasSameBytes(version, here)) {
      differing.add("bytes");
    }
    return differing;
  }

  private boolean hasExpired(Map<String, String> values) {
    String end = values.get(EXPIRY);
    return end != null && Long.parseLong(end) <= local.cluster().clock().instant().getEpochSecond();
  }

  /// What is compared of attributes, by names for the report.
  private static Map<String, String> values(Headers attributes) {
    Map<String, String> values = new HashMap<>();
    attributes.forEach(
        (name, value) -> {
          if (Attributes.kind(name).isReplacedByPost()
              || COMPARED.stream().anyMatch(name::equalsIgnoreCase)) {
            String shown = FieldName.same(name, Attributes.HIDE_AT) ? Attributes.DELETE_AT : name;
            values.put(
                FieldName.lower(shown).replaceFirst("^x-(backend-register|object-sysmeta)-", ""),
                value);
          }
        });
    values.put("tags", new TreeMap<>(ObjectTags.in(attributes).values()).toString());
    values.put("acl", ObjectAcls.in(attributes).filter(PublicAcl::isOpen).orElse(""));
    return values;
  }

  private boolean hasSameBytes(SourceVersion version, Headers here)
      throws SourceFault, InterruptedException {
    Reading how = Reading.content().withVersion(placed.id());
    Caller caller = new FollowUp(local.caller());
    Found found =
        Attributes.isMadeOfParts(here)
            ? local.cluster().objects().read(caller, local.path(), how)
            : local.cluster().writes().read(caller, local.path(), how);
    try (InputStream ours = new BlockingBody(found.body()).stream();
        Download download = local.source().open(version.ref(), Optional.empty());
        InputStream theirs = new BlockingBody(download.body()).stream()) {
      byte[] block;
      do {
        block = ours.readNBytes(BLOCK);
        if (!Arrays.equals(block, theirs.readNBytes(BLOCK))) {
          return false;
        }
      } while (block.length == BLOCK);
      return true;
    } catch (IOException e) {
      throw new Failure(Failure.Kind.UNAVAILABLE, "One of the two bodies broke off.");
    }
  }
}
