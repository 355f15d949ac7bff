package org.martlet.objectserver.server.object;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.protocol.CommandCodec;
import org.martlet.common.protocol.DeviceCommand.Put;
import org.martlet.common.protocol.DeviceCommand.Rewrite;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.protocol.Refused;
import org.martlet.common.protocol.Transfer;
import org.martlet.common.protocol.Transfer.Checksums;
import org.martlet.objectserver.outbox.ListingRows;
import org.martlet.objectserver.state.Etag;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.state.ObjectState;

/// The command of a PUT, checked as far as possible without the body.
///
/// @param kept the attributes to store, unless trailers add to them
/// @param expectedBytes of the body, as declared or hinted; -1 if unknown
/// @param coded present if the body is in fragments, and the request has none
record PutRequest(
    ChangeCall call, Put put, ObjectHeaders kept, long expectedBytes, Optional<CodedBody> coded) {
  private static final String TYPE = "Content-Type";

  /// @throws Refused 400 if the attributes are invalid
  static PutRequest of(ChangeCall call, Put put) {
    if (!put.attributes().contains(TYPE) && !put.transfer().hasTrailers()) {
      throw new Refused(400, "No content type");
    }
    if (LedgerMark.isForeign(put.attributes(), call.path(), call.key().policy())) {
      throw new Refused(400, "The ledger of this multipart upload belongs to another object");
    }
    long declared = call.object().server().declaredLength();
    ObjectHeaders kept = ObjectHeaders.ofPut(put.attributes(), new Headers());
    return new PutRequest(
        call,
        put,
        kept,
        declared >= 0 ? declared : put.transfer().lengthHint().orElse(declared),
        Optional.ofNullable(kept.data().get(Attributes.CODED))
            .map(text -> parseCoded(text, call, put)));
  }

  private static CodedBody parseCoded(String text, ChangeCall call, Put put) {
    CodedBody body;
    try {
      body = CodedBody.parse(text);
    } catch (IllegalArgumentException e) {
      throw new Refused(400, Attributes.CODED + " is " + e.getMessage());
    }
    if (body.recordPolicy() != call.key().policy()) {
      throw new Refused(400, "The coded body belongs to a record in policy " + body.recordPolicy());
    }
    if (put.transfer().isPlain()) {
      throw new Refused(400, "A coded record needs the MD5 of its content");
    }
    return body;
  }

  Timestamp timestamp() {
    return call.timestamp();
  }

  /// Present if the body is another form of the stored one.
  Optional<RewriteRequest> rewrite() {
    return call.change().command() instanceof Rewrite rewrite
        ? Optional.of(new RewriteRequest(call, rewrite.state()))
        : Optional.empty();
  }

  Transfer transfer() {
    return put.transfer();
  }

  /// The record of a complete body, if its checksums are the announced ones.
  ///
  /// @param computed the MD5 that this server computed, if the sender has sent no checksums
  /// @throws Refused 400 or 422 if the body is not the announced one; 400 if it cannot be listed
  ObjectRecord record(long size, int crc32c, @Nullable Etag computed, Headers trailers) {
    Etag etag = computed == null ? announced(crc32c, trailers) : computed;
    Optional<String> wanted = transfer().etag();
    if (wanted.isPresent()
        && !Conditions.unquoted(wanted.get().strip()).equalsIgnoreCase(etag.toString())) {
      throw new Refused(422, "The body's MD5 is not the ETag given");
    }
    @Nullable String type = trailers.get(TYPE);
    type = type == null ? put.attributes().get(TYPE) : type;
    if (type == null) {
      throw new Refused(400, "No content type");
    }
    ObjectHeaders all = trailers.isEmpty() ? kept : ObjectHeaders.ofPut(put.attributes(), trailers);
    if (trailers.contains(Attributes.CODED)
        || (coded.isPresent() && size > 0 && !transfer().isKept())) {
      throw new Refused(400, "A coded record names its body in the head, and has no bytes");
    }
    long bodySize = coded.map(CodedBody::size).orElse(size);
    ObjectState state =
        ObjectState.put(timestamp(), etag, bodySize, all.data(), type, all.metadata())
            .with(RegisterKinds.ofPut(put.registers(), timestamp()));
    ObjectRecord record = new ObjectRecord(call.key(), call.path(), state);
    if (call.change().updatesListing()) {
      ListingRows.mustBeListable(record);
    }
    return record;
  }

  /// The sender's MD5, if its CRC-32C is that of the received body.
  private Etag announced(int crc32c, Headers trailers) {
    Checksums announced =
        transfer().checksums().orElseGet(() -> CommandCodec.decodeTrailers(trailers));
    if (announced.crc32c() != crc32c) {
      throw new Refused(422, "The body's CRC-32C is not the one announced");
    }
    return Etag.parse(announced.md5());
  }
}
