package org.martlet.proxyserver.s3.multipart;

import java.util.Optional;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.storageservice.checksum.Checksum;
import org.martlet.storageservice.checksum.ChecksumType;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.large.StaticLargeObjects;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Reading;

/// GetObject and HeadObject with `partNumber`: the parts of an object in their order, from 1. Any
/// other object counts as one part.
///
/// - Errors, threads: as [MultipartUploads].
public final class PartReads {
  /// The number of parts, for objects that were made of parts.
  public static final String COUNT = "X-Parts-Count";

  private final Objects objects;

  /// @param objects with all layers
  public PartReads(Objects objects) {
    this.objects = objects;
  }

  /// Reads one part. The result is the same as that of [Objects#read] for a range: a
  /// [Found.Result#PART] with `Content-Range`, or the outcome of a condition. A part without bytes
  /// is [Found.Result#WHOLE].
  ///
  /// @param how without a part and without a range
  /// @throws S3Exception `InvalidPartNumber` if there is no such part
  public Found read(Caller caller, ObjectPath path, Reading how, int number)
      throws InterruptedException {
    Found found = objects.read(caller, path, how.withPart(number));
    if (found.result() == Found.Result.BAD_RANGE) {
      found = empty(found, number);
    }
    boolean isOfParts = found.attributes().contains(COUNT);
    if (isOfParts) {
      showChecksumOfPart(found.attributes());
    }
    return found.result() == Found.Result.WHOLE && !isOfParts ? only(found, number, how) : found;
  }

  /// Answers for a part without bytes, as for an empty object: no range can describe it.
  private static Found empty(Found none, int number) {
    long count = ContainerInfo.number(none.attributes(), COUNT);
    if (number > count) {
      throw S3Errors.invalidPartNumber(number, Math.max(1, count));
    }
    Headers attributes = none.attributes().remove("Content-Range").set("Content-Length", 0);
    return none.showing(Found.Result.WHOLE, attributes, none.body());
  }

  /// Clients compare the checksum with the part that they get. So the whole object's is replaced by
  /// the part's own, if the whole one is made of those of the parts, and otherwise left out.
  private static void showChecksumOfPart(Headers attributes) {
    Optional<ChecksumType> type = Checksum.of(attributes).map(Checksum::type);
    Optional<Checksum> own =
        Checksum.parse(attributes.getOr(StaticLargeObjects.PART_CHECKSUM, ""))
            .filter(checksum -> type.equals(Optional.of(ChecksumType.COMPOSITE)));
    attributes.remove(Attributes.CHECKSUM);
    own.ifPresent(
        part ->
            new Checksum(part.algorithm(), ChecksumType.COMPOSITE, part.value()).addTo(attributes));
  }

  /// Answers for an object that counts as one part.
  private static Found only(Found whole, int number, Reading how) {
    if (number > 1) {
      whole.discard();
      throw S3Errors.invalidPartNumber(number, 1);
    }
    Body body = whole.body();
    if (!how.withBody()) {
      whole.discard();
      body = Body.empty();
    }
    Headers attributes = whole.attributes();
    long size = Long.parseLong(attributes.getOr("Content-Length", "0"));
    if (size > 0) {
      attributes.set("Content-Range", "bytes 0-" + (size - 1) + "/" + size);
    }
    return whole.showing(size > 0 ? Found.Result.PART : Found.Result.WHOLE, attributes, body);
  }
}
