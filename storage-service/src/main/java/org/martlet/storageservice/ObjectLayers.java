package org.martlet.storageservice;

import java.security.SecureRandom;
import java.util.function.UnaryOperator;
import org.martlet.clusterclient.backend.Hedging;
import org.martlet.clusterclient.backend.ListingPages;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.object.Backoff;
import org.martlet.clusterclient.object.ExclusiveWriter;
import org.martlet.clusterclient.object.ObjectLockProtocol;
import org.martlet.clusterclient.object.StrandedRows;
import org.martlet.clusterclient.parts.ClusterLedgers;
import org.martlet.clusterclient.parts.CopyStamps;
import org.martlet.clusterclient.parts.Ledgers;
import org.martlet.clusterclient.parts.PartHolds;
import org.martlet.common.model.ByteSize;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.classes.ClassedObjects;
import org.martlet.storageservice.classes.StorageClasses;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.content.ContentRepair;
import org.martlet.storageservice.content.SegmentLosses;
import org.martlet.storageservice.digest.Md5Groups;
import org.martlet.storageservice.large.ContentEncrypter;
import org.martlet.storageservice.large.DynamicLargeObjects;
import org.martlet.storageservice.large.LargeObjects;
import org.martlet.storageservice.large.References;
import org.martlet.storageservice.large.ReferringObjects;
import org.martlet.storageservice.large.StaticLargeObjects;
import org.martlet.storageservice.object.BodyPolicies;
import org.martlet.storageservice.object.Coding;
import org.martlet.storageservice.object.CodingStore;
import org.martlet.storageservice.object.DefaultEncryption;
import org.martlet.storageservice.object.Encrypter;
import org.martlet.storageservice.object.EncryptingStore;
import org.martlet.storageservice.object.FieldCheckedObjects;
import org.martlet.storageservice.object.ForeignWrites;
import org.martlet.storageservice.object.InPlaceEncrypter;
import org.martlet.storageservice.object.InPlaceMover;
import org.martlet.storageservice.object.Intake;
import org.martlet.storageservice.object.KeepingStore;
import org.martlet.storageservice.object.Mover;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.ObjectAcls;
import org.martlet.storageservice.object.ObjectConfig;
import org.martlet.storageservice.object.ObjectReader;
import org.martlet.storageservice.object.ObjectRegisters;
import org.martlet.storageservice.object.ObjectTags;
import org.martlet.storageservice.object.ObjectVersions;
import org.martlet.storageservice.object.ObjectWriter;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.PlainObjects;
import org.martlet.storageservice.object.PolicyCopier;
import org.martlet.storageservice.object.RacingWrites;
import org.martlet.storageservice.object.ReplicatedStore;
import org.martlet.storageservice.object.RetentionAndLegalHold;
import org.martlet.storageservice.object.VersionLocks;
import org.martlet.storageservice.scope.ScopeKeys;
import org.martlet.storageservice.seal.Seals;
import org.martlet.storageservice.usage.CurrentUsage;
import org.martlet.storageservice.usage.OpenPartsCache;

/// Builds the layers that add features to objects. Each layer sees objects as the one below shows
/// them, so their order decides how features combine.
///
/// @param objects the uppermost layer
/// @param stored the layer below large objects, which shows every manifest as it is stored
/// @param joined lists the parts of objects that were uploaded in parts
/// @param dynamic lists the segments of dynamic large objects
/// @param large creates static large objects, and deletes them with their segments
/// @param versions operations on single versions
/// @param tags the tags of objects
/// @param acls the ACLs of single objects
/// @param locks the locks of versions
/// @param encrypter encrypts what is stored
/// @param mover moves what is stored between policies
/// @param copier copies records between policies
/// @param foreign stores the versions of other stores
/// @param racing takes back the writes to deleted containers
/// @param coding keeps large bodies as fragments
/// @param holds keeps the parts of uploads that requests use
/// @param hedging decides when reads ask one more device
/// @param heap the memory for all requests of the proxy
/// @param quotas puts the layer that enforces quotas over another one
public record ObjectLayers(
    Objects objects,
    Objects stored,
    StaticLargeObjects joined,
    DynamicLargeObjects dynamic,
    LargeObjects large,
    ObjectVersions versions,
    ObjectTags tags,
    ObjectAcls acls,
    RetentionAndLegalHold locks,
    Encrypter encrypter,
    Mover mover,
    PolicyCopier copier,
    ForeignWrites foreign,
    RacingWrites racing,
    Coding coding,
    PartHolds holds,
    Hedging hedging,
    SharedMemory heap,
    UnaryOperator<Objects> quotas) {

  /// @param timestamps the only source of timestamps in this process
  /// @param maxSize the largest body that is stored, inclusive
  /// @param listingLimit entries that one listing of a container has at most
  public static ObjectLayers over(
      StorageCluster cluster,
      ListingPages pages,
      ObjectAccess access,
      TimestampSource timestamps,
      ObjectConfig config,
      ByteSize maxSize,
      int listingLimit,
      SharedMemory heap,
      ScopeKeys keys,
      Coding coding) {
    Hedging hedging = new Hedging(config.hedgeMin(), config.hedgeMax());
    ObjectReader reader = new ObjectReader(cluster, hedging);
    ExclusiveWriter exclusive = new ExclusiveWriter(cluster, timestamps, new Backoff());
    ObjectWriter writer = new ObjectWriter(cluster, reader, exclusive, timestamps, config);
    PartHolds holds =
        new PartHolds(cluster, coding.writer().tools().times().grace(), coding.reader().delays());
    Ledgers ledgers = new ClusterLedgers(cluster, timestamps, new SecureRandom(), new Backoff());
    ReplicatedStore replicated =
        new ReplicatedStore(reader, writer, config, heap).keeping(ledgers, holds, timestamps);
    CodingStore coded = new CodingStore(replicated, coding, config, timestamps, heap);
    DefaultEncryption defaults = new DefaultEncryption(access, keys);
    Seals seals = new Seals(keys, new SecureRandom());
    EncryptingStore store = new EncryptingStore(coded, seals, defaults, timestamps, heap);
    Intake intake = new Intake(maxSize, Md5Groups.onOwnThreads());
    VersionLocks locks =
        new VersionLocks(new ObjectLockProtocol(cluster, timestamps, new Backoff()));
    KeepingStore keeping = new KeepingStore(store, coded, writer, seals, defaults, config);
    RacingWrites racing = new RacingWrites(access, cluster, keeping, writer, locks);
    PlainObjects plain = new PlainObjects(access, intake, store, locks, racing);
    Objects linked =
        new StampedCopies(
            new SymlinkObjects(plain), new CopyStamps(cluster, timestamps), ledgers, timestamps);
    Objects archiving = new VersionedWrites(linked, pages, access, classes(coding));
    DynamicLargeObjects dynamic =
        new DynamicLargeObjects(
            archiving,
            new StaticLargeObjects(archiving, heap, holds::during),
            pages,
            access,
            listingLimit,
            heap);
    StaticLargeObjects joined =
        new StaticLargeObjects(
            dynamic, heap, holds::during, path -> access.sourceOf(access.containerOf(path)));
    Objects marked = new MarkedEtags(new EncryptedSegmentSearch(joined, cluster, pages), access);
    Objects uppermost = new FieldCheckedObjects(new ReferringObjects(marked, access));
    ObjectRegisters registers = new ObjectRegisters(linked, plain, writer);

    ObjectVersions versions =
        new ObjectVersions(
            access,
            plain,
            writer,
            locks,
            new StrandedRows(cluster),
            keys,
            new References(plain, access)::mustAllow);
    return new ObjectLayers(
        uppermost,
        archiving,
        joined,
        dynamic,
        large(uppermost, access, versions, coding, heap),
        versions,
        new ObjectTags(registers),
        new ObjectAcls(registers, access),
        new RetentionAndLegalHold(registers, plain, locks),
        new ContentEncrypter(
            new InPlaceEncrypter(coded, store, defaults, intake.hashing(), timestamps),
            linked,
            dynamic,
            timestamps),
        new InPlaceMover(access, replicated, coded, timestamps, new SecureRandom()),
        new PolicyCopier(replicated, coded, coding, timestamps),
        new ForeignWrites(access, intake, store, coded, writer, racing, locks),
        racing,
        coding,
        holds,
        hedging,
        heap,
        UnaryOperator.identity());
  }

  private static LargeObjects large(
      Objects objects,
      ObjectAccess access,
      ObjectVersions versions,
      Coding coding,
      SharedMemory heap) {
    return new LargeObjects(
        objects,
        access,
        versions::delete,
        new SegmentLosses(coding.writer().cluster(), access),
        heap);
  }

  /// Mends versions with the bytes of other stores.
  public ContentRepair repair() {
    return new ContentRepair(
        coding.writer().cluster(), coding.policies().access(), foreign, stored, heap);
  }

  /// The storage classes that users may choose.
  public StorageClasses classes() {
    return classes(coding);
  }

  private static StorageClasses classes(Coding coding) {
    BodyPolicies bodies = coding.policies();
    return new StorageClasses(bodies.policies(), bodies.access(), coding::refusal);
  }

  /// The same layers, with those that enforce quotas and admit storage classes.
  public ObjectLayers withQuotas(
      ObjectAccess access, StoragePolicies policies, OpenPartsCache open, CurrentUsage usage) {
    UnaryOperator<Objects> limiting =
        below -> new QuotaObjects(below, access, policies, open, usage);
    Objects limited = new ClassedObjects(limiting.apply(objects), access, classes(), dynamic);
    return new ObjectLayers(
        limited,
        stored,
        joined,
        dynamic,
        large(limited, access, versions, coding, heap),
        versions,
        tags,
        acls,
        locks,
        encrypter,
        mover,
        copier,
        foreign,
        racing,
        coding,
        holds,
        hedging,
        heap,
        limiting);
  }
}
