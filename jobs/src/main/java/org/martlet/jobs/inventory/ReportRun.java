package org.martlet.jobs.inventory;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongConsumer;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.InventoryAttributes;
import org.martlet.common.protocol.S3Row;
import org.martlet.jobs.inventory.ReportState.Stage;
import org.martlet.storageservice.container.BucketEncryption;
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
import tools.jackson.databind.json.JsonMapper;

/// The work on one report.
final class ReportRun {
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

  /// For so many days, a report that was broken off is continued. Later, it would be too old.
  private static final int MOST_DAYS = 7;

  private static final JsonMapper JSON = new JsonMapper();

  private final Reports.Services services;
  private final ObjectPath bucket;
  private final Inventory inventory;
  private final Caller caller;
  private final ReportKeys keys;
  private final Columns columns;
  private final ReportRegister register;

  ReportRun(
      Reports.Services services, ObjectPath bucket, Inventory inventory, ReportRegister register) {
    this.services = services;
    this.bucket = bucket;
    this.inventory = inventory;
    this.caller =
        new ReportCaller(
            inventory.user(), inventory.target().encryption(), bucket.account(), services.clock());
    this.keys = ReportKeys.of(bucket, inventory);
    this.columns = Columns.of(bucket, inventory);
    this.register = register;
  }

  /// A name that no other file has.
  private static String name() {
    return UUID.randomUUID().toString();
  }

  /// Continues an open report if it still makes sense; otherwise begins another one.
  ///
  /// @param worked the day on which this process last worked on it; 0 if it has not
  ReportState begin(Optional<ReportState> open, long worked, long today)
      throws InterruptedException {
    if (open.isEmpty()) {
      return register.save(ReportState.begin(inventory.stored(), moment(today), name()));
    }
    ReportState left = open.get();
    boolean isRecent = today - Math.max(left.day(), worked) <= MOST_DAYS;
    if (left.inventory().equals(inventory.stored()) && isRecent) {
      ReportState state = register.save(left.withNext(name()));
      remove(left.next());
      return state;
    }
    ReportState state = register.save(ReportState.begin(inventory.stored(), moment(today), name()));
    Inventory before = Inventory.parse(left.inventory());
    new ReportRun(services, bucket, before, register).discard(left);
    return state;
  }

  /// The present moment, or the next one of this day: the machines of a cluster agree on the day,
  /// so each has one report at most.
  private Instant moment(long today) {
    Instant first = Instant.ofEpochSecond(today * Days.SECONDS);
    Instant last = first.plusSeconds(Days.SECONDS - 1);
    Instant now = services.clock().instant();
    return now.isBefore(first) ? first : now.isAfter(last) ? last : now;
  }

  /// Writes the files that are missing, as many as one turn allows.
  ///
  /// @return the state with these files; empty if the owner no longer wants them
  Optional<ReportState> list(ReportState begun, LongConsumer counter) throws InterruptedException {
    Instant end = services.clock().instant().plus(TURN);
    ReportState state = begun;
    do {
      ContainerInfo present = services.containers().fresh(caller, bucket);
      if (!isWanted(present)) {
        // If the owner sets it up again, its report begins anew.
        register.save(ReportState.begin(inventory.stored(), state.begun(), name()));
        discard(state);
        return Optional.empty();
      }
      boolean hasLocks = columns.haveLocks() && ObjectLockConfiguration.of(present).isPresent();
      state = register.save(withAnother(state, hasLocks, counter));
    } while (state.stage() == Stage.LISTING && services.clock().instant().isBefore(end));
    return Optional.of(state);
  }

  private boolean isWanted(ContainerInfo present) {
    return Optional.ofNullable(present.header(InventoryAttributes.of(inventory.id())))
        .map(Inventory::parse)
        .equals(Optional.of(inventory));
  }

  /// Looks at a version, or at the current object where versions are not listed. It needs no key.
  private Columns.Details details(S3Row row, boolean hasLocks, boolean mayBeEncrypted)
      throws InterruptedException {
    boolean isLockable = hasLocks && !row.version().equals(ObjectVersions.UNVERSIONED);
    if (row.isDeletion() || !(isLockable || mayBeEncrypted)) {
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
          Optional.of(ContentStorage.encryptionOf(found)));
    } catch (Failure failure) {
      if (failure.kind() == Failure.Kind.MISSING) {
        return Columns.Details.GONE;
      }
      throw failure;
    }
  }

  /// @param hasLocks whether each row takes a request
  private ReportState withAnother(ReportState state, boolean hasLocks, LongConsumer counter)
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
      List<S3Row> rows = page.all();
      isLast = rows.isEmpty();
      if (!isLast) {
        boolean mayBeEncrypted = columns.haveEncryption() && page.hasEncrypted();
        file.add(rows, row -> details(row, hasLocks, mayBeEncrypted));
        lookups -= hasLocks || mayBeEncrypted ? rows.size() : 0;
        place = WholeListing.Position.after(rows.getLast());
      }
    } while (!isLast && file.size() < services.fileBytes() && lookups > 0);
    ReportState after = state;
    if (file.rows() > 0) {
      byte[] content = file.content();
      services.budget().pay(1, content.length);
      store(keys.data(state.next()), "application/gzip", content);
      counter.accept(file.rows());
      after =
          state.with(
              new ReportState.File(state.next(), content.length, Md5.hex(content)), place, name());
    }
    return isLast ? after.at(Stage.LISTED) : after;
  }

  private void store(ObjectPath path, String type, byte[] content) throws InterruptedException {
    NewObject object =
        new NewObject(Headers.of("Content-Type", type), Optional.of(Md5.hex(content)), false);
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
  void publish(ReportState state) throws InterruptedException {
    byte[] manifest = manifest(state);
    byte[] checksum = Md5.hex(manifest).getBytes(StandardCharsets.US_ASCII);
    store(keys.manifest(state.begun(), "manifest.json"), "application/json", manifest);
    store(keys.manifest(state.begun(), "manifest.checksum"), "text/plain", checksum);
    register.save(state.at(Stage.DONE));
  }

  private byte[] manifest(ReportState state) {
    List<Map<String, Object>> files = new ArrayList<>();
    for (ReportState.File file : state.files()) {
      Map<String, Object> fields = new LinkedHashMap<>();
      fields.put("key", String.valueOf(keys.data(file.name()).object()));
      fields.put("size", file.size());
      fields.put("MD5checksum", file.md5());
      files.add(fields);
    }
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("sourceBucket", String.valueOf(bucket.container()));
    fields.put("destinationBucket", "arn:aws:s3:::" + keys.bucket().container());
    fields.put("version", "2016-11-30");
    fields.put("creationTimestamp", Long.toString(state.begun().toEpochMilli()));
    fields.put("fileFormat", "CSV");
    fields.put("fileSchema", columns.schema());
    fields.put("files", files);
    return JSON.writeValueAsBytes(fields);
  }

  /// Removes the files of a report that will not be completed.
  private void discard(ReportState state) throws InterruptedException {
    for (ReportState.File file : state.files()) {
      remove(file.name());
    }
    remove(state.next());
  }

  /// Removes a file if it is there. Where versions are kept, deleting nothing would leave a delete
  /// marker.
  private void remove(String name) throws InterruptedException {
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
