package org.martlet.proxyserver.s3.inventory;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.InventoryAttributes;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.jobs.inventory.Field;
import org.martlet.jobs.inventory.Inventory;
import org.martlet.jobs.inventory.ReportKeys;
import org.martlet.proxyserver.s3.encryption.EncryptionOffer;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.operation.S3Limits;
import org.martlet.proxyserver.s3.xml.XmlWriter;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.rights.ReportCaller;
import org.martlet.storageservice.seal.Encryption;

/// Reads and changes the inventories of buckets.
///
/// - Rights: the calling class checks those to the settings; this class, those to the columns, and
///   that reports will be allowed.
/// - Errors: an [S3Exception], or a `Failure` of the service.
/// - Threads: any; blocks.
public final class Inventories {
  private static final int MAX = 20;
  private static final int MAX_BYTES = 8 * 1024;
  private static final String ATTRIBUTES = FieldName.lower(ListingAttributes.INVENTORY);

  private final Containers containers;
  private final ObjectAccess access;
  private final EncryptionOffer encryption;

  public Inventories(Containers containers, ObjectAccess access, EncryptionOffer encryption) {
    this.containers = containers;
    this.access = access;
    this.encryption = encryption;
  }

  /// GetBucketInventoryConfiguration.
  public Response get(Caller caller, ObjectPath bucket, String id) throws InterruptedException {
    ContainerInfo info = containers.fresh(caller, bucket);
    Inventory found = Inventory.parse(existing(info, bucket, id));
    return InventoryWriter.write(found, XmlWriter.answer("InventoryConfiguration")).response();
  }

  private static String existing(ContainerInfo info, ObjectPath bucket, String id) {
    return Optional.ofNullable(info.header(InventoryAttributes.of(id)))
        .orElseThrow(
            () ->
                new S3Exception(ErrorCode.NO_SUCH_CONFIGURATION)
                    .with("BucketName", String.valueOf(bucket.container())));
  }

  /// ListBucketInventoryConfigurations: all on one page.
  public Response list(Caller caller, ObjectPath bucket) throws InterruptedException {
    XmlWriter out =
        XmlWriter.answer("ListInventoryConfigurationsResult").element("IsTruncated", false);
    List<Inventory> all = new ArrayList<>(stored(containers.fresh(caller, bucket)));
    all.sort(Comparator.comparing(Inventory::id));
    all.forEach(each -> InventoryWriter.write(each, out.start("InventoryConfiguration")).end());
    return out.response();
  }

  private static List<Inventory> stored(ContainerInfo info) {
    return info.headers().entrySet().stream()
        .filter(field -> field.getKey().startsWith(ATTRIBUTES))
        .map(Map.Entry::getValue)
        .map(Inventory::parse)
        .toList();
  }

  /// PutBucketInventoryConfiguration.
  ///
  /// @param user the owner's name
  /// @param id that the request names
  public Response put(String user, Caller caller, ObjectPath bucket, String id, byte[] document)
      throws InterruptedException {
    Inventory inventory = InventoryReader.read(document, bucket.account(), user);
    if (!inventory.id().equals(id)) {
      throw S3Errors.invalidArgument(
          "Id", inventory.id(), "The document's Id is not the one that the request names.");
    }
    ContainerInfo info = containers.fresh(caller, bucket);
    caller.must(
        Effect.ofInventory(bucket, inventory.fields().stream().map(Field::text).toList()), info);
    mustHaveRoom(info, inventory);
    mustBeReported(caller, bucket, info, inventory);
    mustHaveKey(bucket, inventory);
    containers.update(caller, bucket, Headers.of(InventoryAttributes.of(id), inventory.stored()));
    return Response.empty(200);
  }

  /// A wrong setting fails now, and not each report later.
  private void mustHaveKey(ObjectPath bucket, Inventory inventory) {
    Inventory.Target target = inventory.target();
    if (!(target.encryption() instanceof Encryption.ByDefault)) {
      encryption.mustHaveKey(ReportKeys.of(bucket, inventory).bucket(), target.kmsKeyId());
    }
  }

  private static void mustHaveRoom(ContainerInfo info, Inventory inventory) {
    List<Inventory> others =
        stored(info).stream().filter(other -> !other.id().equals(inventory.id())).toList();
    int bytes = inventory.stored().length();
    bytes += others.stream().mapToInt(other -> other.stored().length()).sum();
    if (others.size() >= MAX || bytes > MAX_BYTES) {
      throw new S3Exception(
          ErrorCode.TOO_MANY_CONFIGURATIONS,
          "A bucket can have "
              + MAX
              + " inventories, which may take "
              + MAX_BYTES
              + " bytes together. Remove one, or use shorter prefixes.");
    }
  }

  /// Judges the inventory as its reports will be judged.
  private void mustBeReported(
      Caller caller, ObjectPath bucket, ContainerInfo info, Inventory inventory) {
    Caller writer =
        new ReportCaller(
            inventory.user(), inventory.target().encryption(), bucket.account(), caller::at);
    Action listing = inventory.hasVersions() ? Action.LIST_BUCKET_VERSIONS : Action.LIST_BUCKET;
    writer.must(
        Effect.listing(
            listing,
            bucket,
            ListingPart.first(S3Limits.LISTED_KEYS).withPrefix(inventory.filter().orElse(""))),
        info);
    ReportKeys keys = ReportKeys.of(bucket, inventory);
    try {
      access.writable(writer, keys.data("0"), new Headers());
    } catch (Failure failure) {
      throw failure.kind() == Failure.Kind.MISSING
          ? S3Errors.invalidArgument(
              "Bucket",
              String.valueOf(keys.bucket().container()),
              "The destination does not exist: this account has no bucket "
                  + keys.bucket().container()
                  + ".")
          : failure;
    }
  }

  /// DeleteBucketInventoryConfiguration.
  public Response remove(Caller caller, ObjectPath bucket, String id) throws InterruptedException {
    existing(containers.fresh(caller, bucket), bucket, id);
    containers.update(caller, bucket, Headers.of(InventoryAttributes.of(id), ""));
    return Response.empty(204);
  }
}
