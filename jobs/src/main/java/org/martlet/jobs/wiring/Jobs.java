package org.martlet.jobs.wiring;

import java.util.Map;
import java.util.function.DoubleSupplier;
import org.martlet.common.fsck.Fsck;
import org.martlet.common.job.StoredJobs;
import org.martlet.jobs.BucketMoves;
import org.martlet.jobs.EncryptionJob;
import org.martlet.jobs.fsck.FsckJobs;
import org.martlet.jobs.imports.ImportJobs;
import org.martlet.jobs.mirror.MirrorJobs;
import org.martlet.jobs.restore.RestoreJobs;
import org.martlet.storageservice.wiring.OwnObjects;
import org.martlet.storageservice.wiring.StorageService;

/// The jobs of a process, over its storage service. Any process can ask for work; only proxies
/// [#resume] it.
public record Jobs(
    StorageService service,
    EncryptionJob encryption,
    BucketMoves moves,
    ImportJobs imports,
    RestoreJobs restores,
    MirrorJobs mirrors,
    FsckJobs fsck)
    implements AutoCloseable {
  public static Jobs over(StorageService service) {
    OwnObjects own = service.own();
    BucketMoves moves =
        new BucketMoves(
            (container, most) -> own.in(BucketMoves.ACCOUNT, container, most),
            service.cluster().policies(),
            service.cluster().timing());
    service.misplaced().listen(moves::misplaced);
    EncryptionJob encryption =
        EncryptionJob.over(
            service.storage(),
            service.cache(),
            service.layers().encrypter(),
            most -> own.in(StorageService.ENCRYPTION_ACCOUNT, "jobs", most),
            service.cluster().timing());
    return new Jobs(
        service,
        encryption,
        moves,
        ImportJobs.over(service),
        RestoreJobs.over(service),
        MirrorJobs.over(service),
        new FsckJobs(service));
  }

  /// Has this process take part in the jobs that rewrite or import objects.
  ///
  /// @param share of a job's rates that clients leave now: over 0, at most 1
  public void resume(DoubleSupplier share) {
    service.encryption().ifPresent(any -> encryption.resume(share));
    moves.resume(service.storage(), service.layers().mover(), share);
    imports.resume(share);
    restores.resume(share);
    mirrors.resume(share);
    fsck.resume(share);
  }

  /// For the operators' list, by their kind.
  public Map<String, StoredJobs> listed() {
    return Map.of(
        EncryptionJob.NAME,
        encryption,
        BucketMoves.NAME,
        moves,
        ImportJobs.KIND,
        imports,
        RestoreJobs.KIND,
        restores,
        MirrorJobs.KIND,
        mirrors,
        Fsck.KIND,
        fsck);
  }

  @Override
  public void close() {
    encryption.close();
    moves.close();
    imports.close();
    restores.close();
    mirrors.close();
    fsck.close();
  }
}
