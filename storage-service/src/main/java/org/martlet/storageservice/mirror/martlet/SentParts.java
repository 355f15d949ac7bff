package org.martlet.storageservice.mirror.martlet;

import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.martlet.common.model.Timestamp;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.large.ManifestEntry;
import org.martlet.storageservice.mirror.NameRecords;

/// Sends a version in the parts in which it was uploaded, a few at a time.
record SentParts(NameRecords records, Channel channel, Offer offer, InstantSource clock) {
  private static final int AT_ONCE = 4;

  /// For each part. One broken connection must not cost the thousands that have arrived.
  private static final int ATTEMPTS = 3;

  Receipt send() throws SourceFault, InterruptedException {
    List<ManifestEntry.Segment> parts = records.parts(offer.state().version());
    Receipt begun = channel.ask(new Message.Begin(offer));
    if (begun.kind() == Receipt.Kind.REFUSED) {
      return begun;
    }
    var upload = new Message.Upload(offer.name(), offer.state().moment(), begun.text());
    Receipt receipt;
    try {
      receipt = fill(upload, parts);
    } catch (SourceFault | Failure failed) {
      abort(upload);
      throw failed;
    }
    if (receipt.kind() == Receipt.Kind.REFUSED) {
      abort(upload);
    }
    return receipt;
  }

  private Receipt fill(Message.Upload upload, List<ManifestEntry.Segment> parts)
      throws SourceFault, InterruptedException {
    Queue<Receipt> refusals = new ConcurrentLinkedQueue<>();
    try {
      FewAtOnce.each(
          IntStream.range(0, parts.size()).boxed().toList(),
          AT_ONCE,
          i -> {
            if (refusals.isEmpty()) {
              Optional.of(put(upload, i + 1, parts.get(i)))
                  .filter(receipt -> receipt.kind() == Receipt.Kind.REFUSED)
                  .ifPresent(refusals::add);
            }
          });
    } catch (CompletionException wrapped) {
      if (wrapped.getCause() instanceof SourceFault fault) {
        throw fault;
      }
      throw wrapped;
    }
    if (!refusals.isEmpty()) {
      return refusals.remove();
    }
    // The parts may have taken days.
    Timestamp now = Timestamp.of(clock.instant());
    if (!records.look(Optional.of(offer.state().version())).isLive()) {
      throw Delivery.changed();
    }
    return channel.ask(
        new Message.Complete(
            offer.confirmedAt(now),
            upload.id(),
            parts.stream().map(ManifestEntry.Segment::hash).toList()));
  }

  private Receipt put(Message.Upload upload, int number, ManifestEntry.Segment part)
      throws InterruptedException {
    for (int attempt = 1; ; attempt++) {
      try {
        return channel.ask(
            new Message.PutPart(upload, number, part.hash(), part.checksum().orElse("")),
            records.openPart(part));
      } catch (SourceFault | Failure failed) {
        if (attempt == ATTEMPTS) {
          throw failed instanceof Failure own ? own : new CompletionException(failed);
        }
      }
    }
  }

  private void abort(Message.Upload upload) throws InterruptedException {
    try {
      channel.ask(new Message.Abort(upload));
    } catch (SourceFault | Failure away) {
      // The next copy of the version finds it.
    }
  }
}
