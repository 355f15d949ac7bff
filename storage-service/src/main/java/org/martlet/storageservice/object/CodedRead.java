package org.martlet.storageservice.object;

import java.util.Optional;
import org.martlet.clusterclient.fragment.FragmentReader;
import org.martlet.clusterclient.fragment.FragmentsBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.RangeRequest;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.CodedBody;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.join.SegmentsBody;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives a coded record the bytes that a device would have sent of a whole replica.
///
/// @param record a device's response to a GET, whose conditions hold
record CodedRead(
    FragmentReader reader, ObjectTarget target, Reading how, Found record, CodedBody body) {
  private static final Logger LOG = LoggerFactory.getLogger(CodedRead.class);

  /// @return empty if too few fragments answer
  Optional<Found> open(Timestamp now) throws InterruptedException {
    Optional<RangeRequest> range =
        isEncrypted()
            ? how.selection()
                .encryptedRange()
                .or(how::range)
                .filter(frames -> !RangedRead.ignoresRange(how, record))
            : RangedRead.rangeOf(how, record, now);
    return new RangedRead(range, target.transactionId() + body.id())
        .select(record, body.size(), this::open)
        .map(this::held);
  }

  private Optional<Body> open(ByteRange range) throws InterruptedException {
    try {
      FragmentsBody bytes = reader.open(target.path(), body, range, target.transactionId());
      return mayBeUnwanted() || bytes.begin() ? Optional.of(bytes) : Optional.empty();
    } catch (HttpFault e) {
      throw unreadable(e);
    }
  }

  /// Layers above decide the conditions of an encrypted object, and replace the body of a manifest.
  private boolean mayBeUnwanted() {
    return isEncrypted()
        || (record.attributes().contains(Attributes.DLO_MANIFEST)
            && how.resolves(Reading.Reference.MANIFEST));
  }

  private boolean isEncrypted() {
    return record.attributes().contains(Attributes.CRYPTO);
  }

  private Found held(Found found) {
    if (!(found.body() instanceof SegmentsBody ranges)) {
      return found;
    }
    try {
      return found.showing(
          found.result(),
          found.attributes(),
          reader.holding(target.path(), body, ranges, target.transactionId()));
    } catch (HttpFault e) {
      ranges.close();
      throw unreadable(e);
    }
  }

  private Failure unreadable(HttpFault why) {
    LOG.warn("{} cannot be read: {}", target.path(), why.getMessage());
    return Failure.unavailable("the fragments cannot be read", why);
  }
}
