package org.martlet.jobs;

import java.util.LongSummaryStatistics;
import org.martlet.common.peer.Budget;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.object.Encrypter;

/// Encrypts each version.
record EncryptTask(Encrypter encrypter) implements Task {
  @Override
  public String name() {
    return Encrypter.TRANSACTION;
  }

  @Override
  public Progress.Amount rewrite(Catalog.Entry entry, Job.Order order, int pass, Budget budget)
      throws InterruptedException {
    LongSummaryStatistics segments = new LongSummaryStatistics();
    Encrypter.Work work = new Encrypter.Work(budget, order.bucket().isEmpty(), segments);
    Encrypter.Result result = encrypter.encrypt(entry.path(), entry.version(), work);
    // In pass 1, the row may be older than the work of another run.
    if (result == Encrypter.Result.ENCRYPTED_BEFORE && !entry.hasSealedHash() && pass > 1) {
      throw new Failure(
          Failure.Kind.CONFLICT,
          "It is encrypted, but its listing has the MD5. Copy it onto itself.");
    }
    return new Progress.Amount(segments.getCount(), segments.getSum())
        .plus(
            result == Encrypter.Result.ENCRYPTED_NOW
                ? Progress.Amount.of(entry)
                : Progress.Amount.ZERO);
  }
}
