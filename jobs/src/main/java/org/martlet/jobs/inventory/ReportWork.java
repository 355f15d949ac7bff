package org.martlet.jobs.inventory;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongConsumer;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.json.Json;
import org.martlet.common.mirror.ReplicationStatus;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.InventoryAttributes;
import org.martlet.common.protocol.S3Row;
import org.martlet.jobs.Run;
import org.martlet.jobs.inventory.ReportJob.Stage;
import org.martlet.storageservice.container.BucketEncryption;
import org.martlet.storageservice.container.BucketMirrors;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FollowUp;
import org.martlet.storageservice.container.WholeListing;
import org.martlet.storageservice.large.ContentStorage;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectLockConfiguration;
import org.martlet.storageservice.object.ObjectVersions;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.rights.ReportCaller;
import org.martlet.storageservice.seal.Encryption;

/// The work on one report.
final class ReportWork {
  private static final int PAGE = 1000;

  /// What a row takes in the answer of a server, about.
  private static final int ROW_BYTES = 256;

  /// Locks and encryption take a request for each row: a fault must not cost hours of them.
  private static final int MOST_LOOKUPS = 100_000;

  private static final Reading LOOK =
      Reading.head()
          .newest()
          .withoutKeys()
          .asStored(Reading.Reference.MANIFEST)
          .asStored(Reading.Reference.SYMLINK);

  /// After this time, other reports have their turn.
  private static final Duration TURN = Duration.ofMinutes(1);

  private final Reports.Services services;
  private final ObjectPath bucket;
  private final Inventory inventory;
  private final Caller caller;
  private final ReportKeys keys;
  private final Columns columns;
  private final Run<ReportJob> run;

  ReportWork(
      Reports.Services services, ObjectPath bucket, Inventory inventory, Run<ReportJob> run) {
    this.services = services;
    this.bucket = bucket;
    this.inventory = inventory;
    this.caller =
        new ReportCaller(
            inventory.user(), inventory.target().encryption(), bucket.account(), services.clock());
    this.keys = ReportKeys.of(bucket, inventory);
    this.columns = Columns.of(bucket, inventory);
    this.run = run;
  }

  /// A name that no other file has.
  static String name() {
    return UUID.randomUUID().toString();
  }

  @CanIgnoreReturnValue
  private ReportJob save(ReportJob changed) throws InterruptedException {
    return run.save(stored -> changed.heldBy(stored.worker(), stored.beat() + 1));
  }

  /// Writes the files that are missing, as many as one turn allows.
  ///
  /// @return the state with these files; empty if the owner no longer wants them
  Optional<ReportJob> list(ReportJob begun, LongConsumer counter) throws InterruptedException {
    Instant end = services.clock().instant().plus(TURN);
    ReportJob state = begun;
    do {
      ContainerInfo present = services.containers().fresh(caller, bucket);
      if (!isWanted(present)) {
        // If the owner sets it up again, its report begins anew.
        save(ReportJob.begin(inventory.stored(), state.begun(), name()));
        discard(state);
        return Optional.empty();
      }
      boolean hasLocks = columns.haveLocks() && ObjectLockConfiguration.of(present).isPresent();
      state = save(withAnother(state, hasLocks, present.mirrors(), counter));
    } while (state.stage() == Stage.LISTING && services.clock().instant().isBefore(end));
    return Optional.of(state);
  }

  private boolean isWanted(ContainerInfo present) {
    return Optional.ofNullable(present.header(InventoryAttributes.of(inventory.id())))
        .map(Inventory::parse)
        .equals(Optional.of(inventory));
  }

  /// Looks at a version, or at the current object where versions are not listed. It needs no key.
  private Columns.Details details(
      S3Row row, boolean hasLocks, boolean needsHead, BucketMirrors mirrors)
      throws InterruptedException {
    boolean isLockable = hasLocks && !row.version().equals(ObjectVersions.UNVERSIONED);
    if (row.isDeletion() || !(isLockable || needsHead)) {
      return Columns.Details.PLAIN;
    }
    services.budget().pay(1, ROW_BYTES);
    Optional<String> version = Optional.of(row.version()).filter(name -> !name.isEmpty());
    ObjectPath path =
        ObjectPath.object(bucket.account(), String.valueOf(bucket.container()), row.name());
    try {
      Found found =
          services
              .objects()
              .read(
                  isLockable ? caller : new FollowUp(caller),
                  path,
                  LOOK.withVersion(version.map(ObjectVersions::id)));
      found.discard();
      return new Columns.Details(
          isLockable ? Optional.of(found.attributes()) : Optional.empty(),
          Optional.of(ContentStorage.encryptionOf(found)),
          ReplicationStatus.of(mirrors.all(), row.name(), found.head()));
    } catch (Failure failure) {
      if (failure.kind() == Failure.Kind.MISSING) {
        return Columns.Details.GONE;
      }
      throw failure;
    }
  }

  /// @param hasLocks whether each row takes a request
  private ReportJob withAnother(
      ReportJob state, boolean hasLocks, BucketMirrors mirrors, LongConsumer counter)
      throws InterruptedException {
    // The files grow with their number: the state that names them has a limit.
    long lookups = MOST_LOOKUPS * (1L + state.files().size() / 100);
    WholeListing listing =
        new WholeListing(
            services.containers(), bucket, inventory.filter().orElse(""), inventory.hasVersions());
    ListFile file = new ListFile(columns);
    WholeListing.Position place = state.after();
    boolean isLast;
    do {
      services.budget().pay(1, (long) PAGE * ROW_BYTES);
      WholeListing.Rows page = listing.after(caller, place, PAGE);
      List<S3Row> rows = services.content().resolve(caller, bucket, page.all());
      isLast = rows.isEmpty();
      if (!isLast) {
        boolean needsHead =
            (columns.haveEncryption() && page.hasEncrypted())
                || (columns.optional().contains(Field.REPLICATION) && mirrors.needVersioning());
        file.add(rows, row -> details(row, hasLocks, needsHead, mirrors));
        lookups -= hasLocks || needsHead ? rows.size() : 0;
        place = WholeListing.Position.after(rows.getLast());
      }
    } while (!isLast && file.size() < services.fileBytes() && lookups > 0);
    ReportJob after = state;
    if (file.rows() > 0) {
      byte[] content = file.content();
      services.budget().pay(1, content.length);
      store(keys.data(state.next()), "application/gzip", content);
      counter.accept(file.rows());
      after =
          state.with(
              new ReportJob.File(state.next(), content.length, Md5.hex(content)),
              file.rows(),
              place,
              name());
    }
    return isLast ? after.at(Stage.LISTED) : after;
  }

  private void store(ObjectPath path, String type, byte[] content) throws InterruptedException {
    NewObject object =
        new NewObject(Headers.of("Content-Type", type), Optional.of(Md5.hex(content)));
    services.objects().write(caller, path, object.encrypted(encryption()), Body.of(content));
  }

  /// This process may not know the operator's setting, and would then write in the clear.
  private Encryption encryption() throws InterruptedException {
    Encryption asked = inventory.target().encryption();
    boolean isDue =
        asked instanceof Encryption.ByDefault
            && new CoverageNote(services.states()).encryptsAll()
            && BucketEncryption.of(services.containers().info(keys.bucket())).mode()
                != BucketEncryption.Mode.KMS;
    return isDue ? Encryption.SERVER_KEY : asked;
  }

  /// Writes the manifest. If this was broken off before, it writes the same one again.
  void publish(ReportJob state) throws InterruptedException {
    byte[] manifest = manifest(state);
    byte[] checksum = Md5.hex(manifest).getBytes(StandardCharsets.US_ASCII);
    store(keys.manifest(state.begun(), "manifest.json"), "application/json", manifest);
    store(keys.manifest(state.begun(), "manifest.checksum"), "text/plain", checksum);
    save(state.at(Stage.DONE));
  }

  private record Manifest(
      @JsonProperty("sourceBucket") String sourceBucket,
      @JsonProperty("destinationBucket") String destinationBucket,
      @JsonProperty("version") String version,
      @JsonProperty("creationTimestamp") String creationTimestamp,
      @JsonProperty("fileFormat") String fileFormat,
      @JsonProperty("fileSchema") String fileSchema,
      @JsonProperty("files") List<Listed> files) {}

  @JsonPropertyOrder({"key", "size", "MD5checksum"})
  private record Listed(String key, long size, @JsonProperty("MD5checksum") String md5) {}

  private byte[] manifest(ReportJob state) {
    return Json.bytes(
        new Manifest(
            String.valueOf(bucket.container()),
            "arn:aws:s3:::" + keys.bucket().container(),
            "2016-11-30",
            Long.toString(state.begun().toEpochMilli()),
            "CSV",
            columns.schema(),
            state.files().stream()
                .map(
                    file ->
                        new Listed(
                            String.valueOf(keys.data(file.name()).object()),
                            file.size(),
                            file.md5()))
                .toList()));
  }

  /// Removes the files of a report that will not be completed.
  void discard(ReportJob state) throws InterruptedException {
    for (ReportJob.File file : state.files()) {
      remove(file.name());
    }
    remove(state.next());
  }

  /// Removes a file if it is there. Where versions are kept, deleting nothing would leave a delete
  /// marker.
  void remove(String name) throws InterruptedException {
    ObjectPath file = keys.data(name);
    try {
      services.objects().read(new FollowUp(caller), file, LOOK).discard();
      services.objects().delete(caller, file);
    } catch (Failure failure) {
      if (failure.kind() != Failure.Kind.MISSING) {
        throw failure;
      }
    }
  }
}
