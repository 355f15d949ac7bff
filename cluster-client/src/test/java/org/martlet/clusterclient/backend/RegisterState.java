package org.martlet.clusterclient.backend;

import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.replication.BodyEtag;
import org.martlet.common.replication.DataClock;
import org.martlet.common.replication.RecordClocks;

/// What a [RegisterDevice] has of one name.
///
/// @param content empty for a tombstone, and if there is no record
/// @param posted the clock of the note
record RegisterState(
    Timestamp promised, Timestamp at, Optional<String> content, Timestamp posted, String note) {
  static final RegisterState NONE = written(Timestamp.ZERO, Optional.empty(), "");

  static RegisterState written(Timestamp at, Optional<String> content, String note) {
    return new RegisterState(Timestamp.ZERO, at, content, at, note);
  }

  RegisterState merge(RegisterState other) {
    RegisterState data = other.data().compareTo(data()) > 0 ? other : this;
    int order = other.posted.compareTo(posted);
    RegisterState noted =
        order > 0 || (order == 0 && other.note.compareTo(note) > 0) ? other : this;
    return new RegisterState(
        Timestamp.max(promised, other.promised), data.at, data.content, noted.posted, noted.note);
  }

  RegisterState promising(Timestamp clock) {
    return new RegisterState(clock, at, content, posted, note);
  }

  RegisterState noting(Timestamp clock, String other) {
    return new RegisterState(promised, at, content, clock, other);
  }

  boolean isRecord() {
    return !at.equals(Timestamp.ZERO);
  }

  Timestamp newest() {
    return Timestamp.max(at, posted);
  }

  DataClock data() {
    return content
        .map(text -> new DataClock(at, false, new BodyEtag(1, text.hashCode()), text.length()))
        .orElseGet(() -> DataClock.tombstone(at));
  }

  RecordClocks clocks() {
    return new RecordClocks(data(), at, posted, note.hashCode());
  }

  Headers head() {
    return isRecord()
        ? Headers.of(
            BackendHeaders.STORED_TIMESTAMP,
            newest().internal(),
            BackendHeaders.DATA_TIMESTAMP,
            at.internal())
        : new Headers();
  }

  /// The record on its way to another device, without the promise.
  String frame() {
    return String.join(",", at.internal(), content.orElse(""), posted.internal(), note);
  }

  static RegisterState ofFrame(String frame) {
    String[] fields = frame.split(",", -1);
    Optional<String> content = Optional.of(fields[1]).filter(text -> !text.isEmpty());
    return written(Timestamp.parse(fields[0]), content, "")
        .noting(Timestamp.parse(fields[2]), fields[3]);
  }
}
