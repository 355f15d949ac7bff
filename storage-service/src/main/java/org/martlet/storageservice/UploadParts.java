package org.martlet.storageservice;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.martlet.common.fsck.FsckFinding.Kind;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpDate;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.CustomerKeyFailure;
import org.martlet.storageservice.container.EndedUploadFailure;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.container.LostFailure;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Objects.Stored;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.Reading.Consistency;

/// Stores the parts of uploads. Each attempt to send a part has a name of its own, so that a late
/// one never replaces bytes of a finished object. A record with the part's number names the attempt
/// that counts.
///
/// - Threads: any; blocks.
final class UploadParts {
  private static final String RECORD = "/part/";
  private static final String TYPE = "application/octet-stream";

  private final Objects objects;
  private final UploadStore store;
  private final TimestampSource clock;
  private final RandomGenerator random;
  private final int atOnce;

  /// @param atOnce the number of records that one request reads at the same time
  UploadParts(
      Objects objects,
      UploadStore store,
      TimestampSource clock,
      RandomGenerator random,
      int atOnce) {
    this.objects = objects;
    this.store = store;
    this.clock = clock;
    this.random = random;
    this.atOnce = atOnce;
  }

  /// The record of a part.
  ///
  /// @param name the name of the object with its bytes
  record Recorded(UploadedPart part, UploadToken attempt, String name, boolean isEncrypted) {}

  private static String digits(int number) {
    return String.format(Locale.ROOT, "%05d", number);
  }

  private static ObjectPath in(OpenUpload upload, String name) {
    ObjectPath parts = upload.parts();
    return ObjectPath.object(parts.account(), String.valueOf(parts.container()), name);
  }

  private static ObjectPath record(OpenUpload upload, int number) {
    return in(upload, upload.token() + RECORD + digits(number));
  }

  private static String bytes(OpenUpload upload, int number, UploadToken attempt) {
    return UploadNames.attempts(upload.token().text()) + digits(number) + "/" + attempt;
  }

  /// Stores a part. It replaces the results of attempts that began earlier.
  ///
  /// @param md5 the MD5 that the body must have, in hexadecimal
  /// @param facts read once the body is stored
  UploadedPart put(
      Caller caller,
      OpenUpload upload,
      int number,
      Body body,
      Optional<String> md5,
      Supplier<Headers> facts)
      throws InterruptedException {
    Optional<UploadToken> before;
    try {
      if (upload.isLocked()) {
        throw CustomerKeyFailure.missing();
      }
      before = counting(caller, upload, number);
    } catch (RuntimeException | InterruptedException e) {
      body.close();
      throw e;
    }
    UploadToken attempt = UploadToken.next(clock.next(), random);
    AtomicLong size = new AtomicLong();
    Body counted = Bodies.watching(body, chunk -> size.addAndGet(chunk.size()));
    ObjectPath bytes = in(upload, bytes(upload, number, attempt));
    Headers ofBytes = Headers.of("Content-Type", TYPE);
    Optional.ofNullable(upload.attributes().get(Attributes.STORAGE_CLASS))
        .ifPresent(name -> ofBytes.set(Attributes.STORAGE_CLASS, name));
    Stored stored = objects.write(caller, bytes, upload.newObject(ofBytes, md5), counted);
    if (upload.hasLedger() && hasEnded(caller, upload)) {
      // The upload's parts may have been removed already. No record names this attempt yet.
      remove(caller, bytes);
      throw new EndedUploadFailure();
    }
    UploadedPart part =
        new UploadedPart(
            number, stored.etag(), size.get(), stored.at().secondsRoundedUp(), facts.get().copy());
    Optional<UploadToken> other = counting(caller, upload, number);
    // One that had ended before is replaced whatever its token says: clocks differ.
    boolean overtaken =
        !other.equals(before) && other.filter(found -> found.isAfter(attempt)).isPresent();
    if (!overtaken || !isListed(caller, upload, number)) {
      Headers attributes =
          Headers.of("Content-Type", TYPE)
              .set(Attributes.UPLOAD + "Try", attempt.text())
              .set(Attributes.UPLOAD + "Etag", part.etag())
              .set(Attributes.UPLOAD + "Size", part.size());
      part.facts().forEach(attributes::set);
      objects.write(
          caller,
          record(upload, number),
          upload.newObject(attributes, Optional.empty()),
          Body.empty());
    }
    return part;
  }

  private boolean hasEnded(Caller caller, OpenUpload upload) throws InterruptedException {
    Reading how = Reading.head().newest().withoutKeys().asStored(Reading.Reference.MANIFEST);
    try {
      objects.read(caller, UploadKeys.record(upload.path(), upload.token()), how).discard();
      return false;
    } catch (Failure failure) {
      return failure.kind() == Failure.Kind.MISSING;
    }
  }

  private void remove(Caller caller, ObjectPath attempt) throws InterruptedException {
    try {
      objects.delete(caller, attempt);
    } catch (Failure goneOrAway) {
      // The scan finds it, if it is still there.
    }
  }

  /// The attempt that counts now.
  private Optional<UploadToken> counting(Caller caller, OpenUpload upload, int number)
      throws InterruptedException {
    return find(caller, upload, number, Consistency.MAJORITY).map(Recorded::attempt);
  }

  /// A record can be read before it is listed. Until then its attempt is not acknowledged, and
  /// cannot stand in for another.
  private boolean isListed(Caller caller, OpenUpload upload, int number)
      throws InterruptedException {
    ListingPart row = ListingPart.first(1).withPrefix(upload.token() + RECORD + digits(number));
    return !store.list(caller, upload.parts(), row).isEmpty();
  }

  /// The last attempt to send a part.
  Optional<Recorded> find(Caller caller, OpenUpload upload, int number, Consistency consistency)
      throws InterruptedException {
    Found found;
    try {
      found =
          objects.read(
              caller,
              record(upload, number),
              Reading.head().with(consistency).withoutCustomerKey());
    } catch (Failure failure) {
      if (isGone(failure)) {
        return Optional.empty();
      }
      throw failure;
    }
    found.discard();
    Headers stored = found.attributes();
    Headers facts = new Headers();
    stored.forEach(
        (name, value) -> {
          if (FieldName.startsWith(name, Attributes.SYSTEM)
              && !FieldName.startsWith(name, Attributes.UPLOAD)) {
            facts.set(name, value);
          }
        });
    UploadedPart part =
        new UploadedPart(
            number,
            stored.getOr(Attributes.UPLOAD + "Etag", ""),
            ContainerInfo.number(stored, Attributes.UPLOAD + "Size"),
            HttpDate.parse(stored.getOr("Last-Modified", "")).orElse(0),
            facts);
    return UploadToken.parse(stored.getOr(Attributes.UPLOAD + "Try", ""))
        .map(
            attempt ->
                new Recorded(part, attempt, bytes(upload, number, attempt), found.isEncrypted()));
  }

  /// Reads the records of parts, several at once, up to the first part that is missing or not
  /// wanted. That one decides, so those after it may be absent from the result.
  ///
  /// @param etags the expected ETag for each number, in ascending order; if a majority shows
  ///     another one, the handoffs are asked too
  /// @return only parts with the expected ETag whose bytes can be read
  Map<Integer, Recorded> find(
      Caller caller, OpenUpload upload, Map<Integer, String> etags, Predicate<UploadedPart> wanted)
      throws InterruptedException {
    Map<Integer, Recorded> found = new ConcurrentHashMap<>();
    AtomicInteger firstWrong = new AtomicInteger(Integer.MAX_VALUE);
    FewAtOnce.each(
        etags.entrySet(),
        atOnce,
        listed -> {
          int number = listed.getKey();
          if (number > firstWrong.get()) {
            return;
          }
          Predicate<Recorded> matches = part -> part.part().etag().equals(listed.getValue());
          Optional<Recorded> any =
              find(caller, upload, number, Consistency.MAJORITY).filter(matches);
          if (any.isEmpty()) {
            any = find(caller, upload, number, Consistency.NEWEST).filter(matches);
          }
          any.ifPresent(part -> found.put(number, part));
          if (any.map(Recorded::part).filter(wanted).isEmpty()) {
            firstWrong.accumulateAndGet(number, Math::min);
          }
        });
    Map<ObjectPath, Kind> troubles = troubles(caller, upload, found.values());
    FewAtOnce.each(
        List.copyOf(found.values()),
        atOnce,
        part -> {
          ObjectPath bytes = in(upload, part.name());
          Kind trouble = troubles.get(bytes);
          if (trouble != null
              && (trouble.isDamage() || (trouble == Kind.UNCHECKED && !opens(caller, bytes)))) {
            found.remove(part.part().number());
          }
        });
    return found;
  }

  private Map<ObjectPath, Kind> troubles(
      Caller caller, OpenUpload upload, Collection<Recorded> parts) throws InterruptedException {
    return store.troubles(caller, parts.stream().map(part -> in(upload, part.name())).toList());
  }

  /// Decides about a part that silent devices have left unchecked: a read waits for those it needs.
  private boolean opens(Caller caller, ObjectPath bytes) throws InterruptedException {
    try {
      objects
          .read(caller, bytes, Reading.content().withRange(new ByteRange(0, 1)).withoutKeys())
          .discard();
      return true;
    } catch (Failure failure) {
      if (isGone(failure)) {
        return false;
      }
      throw failure;
    }
  }

  /// The client can send such a part again.
  private static boolean isGone(Failure failure) {
    return failure.kind() == Failure.Kind.MISSING || failure instanceof LostFailure;
  }

  /// The stored parts, in order, without those whose bytes are lost.
  ///
  /// @param after only those with a greater number
  List<UploadedPart> list(Caller caller, OpenUpload upload, int after, int limit)
      throws InterruptedException {
    String prefix = upload.token() + RECORD;
    List<UploadedPart> listed = new ArrayList<>();
    String marker = prefix + digits(after);
    // A short page would tell the client that there are no further parts.
    while (listed.size() < limit) {
      int wanted = limit - listed.size();
      List<UploadStore.Row> rows =
          store.list(
              caller, upload.parts(), ListingPart.first(wanted).withPrefix(prefix).after(marker));
      List<Integer> numbers =
          rows.stream().map(row -> Integer.valueOf(row.name().substring(prefix.length()))).toList();
      List<Recorded> found =
          FewAtOnce.found(
              numbers, atOnce, number -> find(caller, upload, number, Consistency.NEWEST));
      Set<ObjectPath> lost =
          Maps.filterValues(troubles(caller, upload, found), Kind::isDamage).keySet();
      found.stream()
          .filter(part -> !lost.contains(in(upload, part.name())))
          .forEach(part -> listed.add(part.part()));
      if (rows.size() < wanted) {
        break;
      }
      marker = rows.getLast().name();
    }
    return List.copyOf(listed);
  }
}
