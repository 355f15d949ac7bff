package org.martlet.e2e.chaos;

import java.io.IOException;
import java.net.ConnectException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.history.Condition;
import org.martlet.common.history.History;

/// One request through one API of one proxy. It is sent once.
///
/// @param kind what the report calls it
/// @param number in its round
record Call(Recording recording, String kind, int number, Gateway gateway, Api api) {
  static final byte[] NOTHING = new byte[0];

  enum Api {
    S3,
    SWIFT,
    /// Swift's, without a token.
    ANONYMOUS
  }

  boolean isS3() {
    return api == Api.S3;
  }

  /// What its API has for it.
  <T> T either(T s3, T swift) {
    return isS3() ? s3 : swift;
  }

  Call via(Api other) {
    return new Call(recording, kind, number, gateway, other);
  }

  Call via(Gateway other) {
    return new Call(recording, kind, number, other, api);
  }

  Answer send(String method, String path, String... headers) {
    return send(method, path, NOTHING, headers);
  }

  /// @param path bucket and key, with the query
  Answer send(String method, String path, byte[] body, String... headers) {
    long began = System.nanoTime();
    Answer answer;
    try {
      answer =
          Answer.of(
              switch (api) {
                case S3 -> gateway.s3().send(method, path, body, headers);
                case SWIFT -> gateway.swift().send(method, path, body, headers);
                case ANONYMOUS -> gateway.swift().sendAnonymously(method, path);
              });
    } catch (ConnectException e) {
      answer = Answer.none(Answer.UNSENT);
    } catch (IOException e) {
      answer = Answer.none(Answer.LOST);
    }
    String sent = body.length == 0 ? "" : " " + body.length + " bytes " + Content.etag(body);
    recording.add(this, method + " " + path + " " + List.of(headers) + sent, began, answer);
    return answer;
  }

  History.Read read() {
    return recording.history().read(toString());
  }

  /// @param value null deletes
  History.Change write(String register, @Nullable String value) {
    return value == null
        ? recording.history().delete(toString(), register)
        : recording.history().write(toString(), register, value);
  }

  History.Change writeIf(String register, Condition condition, @Nullable String value) {
    return recording.history().writeIf(toString(), register, condition, value);
  }

  /// Ends changes that either succeed or stay open.
  ///
  /// @return whether they have succeeded
  boolean end(Answer answer, History.Change... changes) {
    return end(answer, List.of(changes));
  }

  boolean end(Answer answer, List<History.Change> changes) {
    boolean done = succeeded(answer);
    for (History.Change change : changes) {
      if (done) {
        change.done();
      } else if (answer.status() == Answer.UNSENT) {
        change.notDone();
      } else {
        change.unknown();
      }
    }
    return done;
  }

  /// Where nothing was there, Swift's API says 404. Nothing is there afterwards either.
  void endDeletion(Answer answer, History.Change... changes) {
    if (answer.status() == 404 && !isS3()) {
      Stream.of(changes).forEach(History.Change::done);
    } else {
      end(answer, changes);
    }
  }

  /// An answer that is neither a success nor open is an anomaly: callers take the refusals that may
  /// be right first.
  boolean succeeded(Answer answer) {
    if (!answer.isSuccess() && !answer.isOpen()) {
      recording
          .findings()
          .anomaly(
              "%s %s answered %d %s"
                  .formatted(this, answer.transaction(), answer.status(), answer.body()));
    }
    return answer.isSuccess();
  }

  @Override
  public String toString() {
    return "#%d proxy%d %s %s".formatted(number, gateway.number(), api, kind);
  }
}
