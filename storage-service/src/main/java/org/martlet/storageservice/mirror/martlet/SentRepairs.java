package org.martlet.storageservice.mirror.martlet;

import com.google.common.base.Splitter;
import com.google.common.primitives.Ints;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.martlet.common.http.Body;
import org.martlet.common.protocol.VersionId;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.content.ContentRepair;
import org.martlet.storageservice.large.ManifestEntry;
import org.martlet.storageservice.mirror.NameRecords;
import org.martlet.storageservice.mirror.VersionContent;

/// Sends the parts, or the erasure-coded body, that a destination has lost of a version.
record SentRepairs(NameRecords records, Channel channel, Offer offer) {
  /// @param asked names the first lost pieces
  /// @return the receipt for the offer once the destination asks for no more
  Receipt send(Receipt asked) throws SourceFault, InterruptedException {
    VersionId version = offer.state().version();
    List<ManifestEntry.Segment> parts =
        offer.content().payload().form() == VersionContent.Form.PARTS
            ? records.parts(version)
            : List.of();
    Set<Integer> sent = new HashSet<>();
    Receipt receipt = asked;
    while (receipt.kind() == Receipt.Kind.NEEDS_PIECES) {
      for (String word : Splitter.on(' ').split(receipt.text())) {
        Integer piece = Ints.tryParse(word);
        if (piece == null || piece < 0 || piece > parts.size() || !sent.add(piece)) {
          throw Delivery.nonsense();
        }
        Body bytes =
            piece == ContentRepair.BODY
                ? records.open(version)
                : records.openPart(parts.get(piece - 1));
        Receipt stored = channel.ask(new Message.Repair(offer, piece), bytes);
        if (stored.kind() == Receipt.Kind.REFUSED) {
          return new Receipt(Receipt.Kind.PARTLY, stored.text());
        }
      }
      receipt = channel.ask(new Message.Apply(offer, false));
    }
    return receipt.kind() == Receipt.Kind.SAME
        ? new Receipt(Receipt.Kind.CHANGED, "", receipt.shown(), List.of())
        : receipt;
  }
}
