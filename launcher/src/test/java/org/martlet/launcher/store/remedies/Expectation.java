package org.martlet.launcher.store.remedies;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Salvaged;

/// What a read of one object must give.
///
/// @param path `/BUCKET/KEY`
/// @param version the id of an earlier version, which no damage hits; empty for the current one
/// @param body empty if the object is deleted
/// @param note the value of its metadata
record Expectation(
    Form form, String path, Optional<String> version, Optional<byte[]> body, String note) {
  enum Outcome {
    RIGHT,
    ERROR,
    WRONG
  }

  Call read() {
    return isSwift()
        ? Call.swift("GET", path)
        : Call.s3("GET", path + version.map(id -> "?versionId=" + id).orElse(""));
  }

  private boolean isSwift() {
    return form == Form.STATIC_LARGE || form == Form.DYNAMIC_LARGE;
  }

  Outcome judge(Answer answer) {
    if (answer.status() == 404) {
      return body.isEmpty() ? Outcome.RIGHT : Outcome.WRONG;
    }
    if (!answer.isSuccess()) {
      return Outcome.ERROR;
    }
    String shown = answer.header(isSwift() ? "x-object-meta-note" : "x-amz-meta-note").orElse("");
    return has(answer.body()) && shown.equals(note) ? Outcome.RIGHT : Outcome.WRONG;
  }

  boolean has(byte[] bytes) {
    return body.filter(own -> Arrays.equals(own, bytes)).isPresent();
  }

  Path fileIn(Salvaged salvaged) {
    return version
        .map(id -> salvaged.directory().resolve("versions/AUTH_main" + path + "." + id))
        .orElse(salvaged.current(path));
  }

  @Override
  public String toString() {
    return Cell.word(form) + (version.isPresent() ? " (earlier version)" : "");
  }
}
