package org.martlet.common.roots;

import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.martlet.common.http.Endpoint;
import org.martlet.common.json.Json;
import org.martlet.common.json.StrictJson;
import org.martlet.common.peer.CallEnvironment;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.ReplicaFault;

/// `POST /devices.roots`: its messages, and how it is sent.
///
/// - Source: docs/internals/protocol/replication.md.
public final class RootRequests {
  /// The most questions of a request.
  public static final int MAX_QUESTIONS = 4096;

  /// The most partitions in the questions of a request, and the most digests of a response.
  public static final int MAX_PARTITIONS = 200_000;

  static final String NAME = "devices.roots";
  static final int MAX_REQUEST_BYTES = 4 << 20;
  private static final int MAX_RESPONSE_BYTES = 8 << 20;

  record Questions(List<RootQuestion> questions) {
    Questions {
      if (questions.size() > MAX_QUESTIONS || questions.stream().anyMatch(Objects::isNull)) {
        throw new IllegalArgumentException("there must be up to " + MAX_QUESTIONS + " questions");
      }
    }
  }

  record Answers(List<Answer> answers) {}

  /// @param to the position of its question
  /// @param roots in Base64
  record Answer(int to, String roots) {
    static Answer of(int to, Roots roots) {
      return new Answer(to, Base64.getEncoder().encodeToString(roots.encode()));
    }
  }

  private RootRequests() {}

  /// Asks a server.
  ///
  /// @return the answers that it has given
  public static Map<RootQuestion, Roots> ask(
      CallEnvironment wire, Endpoint server, List<RootQuestion> questions) throws ReplicaFault {
    return new DeviceCalls(wire, server, NAME)
        .post(
            "",
            Json.bytes(new Questions(questions)),
            MAX_RESPONSE_BYTES,
            response -> read(questions, response.body()));
  }

  /// @throws IllegalArgumentException if it is no response to these questions
  static Map<RootQuestion, Roots> read(List<RootQuestion> questions, byte[] response) {
    Map<RootQuestion, Roots> answers = new HashMap<>();
    for (Answer answer : StrictJson.read(response, Answers.class).answers()) {
      if (answer == null || answer.to() < 0 || answer.to() >= questions.size()) {
        throw new IllegalArgumentException("an answer has no question");
      }
      RootQuestion question = questions.get(answer.to());
      answers.put(question, Roots.decode(question, Base64.getDecoder().decode(answer.roots())));
    }
    return answers;
  }
}
