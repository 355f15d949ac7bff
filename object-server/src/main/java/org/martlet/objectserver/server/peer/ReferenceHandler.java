package org.martlet.objectserver.server.peer;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.martlet.common.erasure.BodyId;
import org.martlet.common.fragment.BodyReferences;
import org.martlet.common.fragment.BodyReferences.Answer;
import org.martlet.common.fragment.BodyReferences.Note;
import org.martlet.common.fragment.BodyReferences.Question;
import org.martlet.common.fragment.BodyReferences.Verdict;
import org.martlet.common.fragment.ReferenceLines;
import org.martlet.common.http.Body;
import org.martlet.common.http.Response;
import org.martlet.objectserver.server.device.CommitGate;
import org.martlet.objectserver.server.device.Device;
import org.martlet.objectserver.server.device.Primaries;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.NamedBodies;
import org.martlet.objectserver.store.StoreFault;

/// `/<device>/replication/references` and `…/replaced`: a device's side of [BodyReferences].
public record ReferenceHandler(Primaries primaries, CommitGate gate, WholeBody bodies) {
  CompletableFuture<Response> ask(Device device, Body body) {
    return bodies.read(
        device,
        body,
        ReferenceLines.MAX_BYTES,
        bytes -> {
          List<Question> questions = ReferenceLines.decodeQuestions(bytes);
          Map<ObjectKey, List<Question>> byName =
              questions.stream().collect(Collectors.groupingBy(ReferenceHandler::owner));
          return device.lane().call(() -> answer(device, questions, byName));
        });
  }

  private Response answer(
      Device device, List<Question> questions, Map<ObjectKey, List<Question>> byName)
      throws StoreFault {
    device.checkAnswers();
    Map<Question, Verdict> verdicts = new HashMap<>();
    for (Map.Entry<ObjectKey, List<Question>> name : byName.entrySet()) {
      verdicts.putAll(judge(device, name.getKey(), name.getValue()));
    }
    List<Verdict> inOrder =
        questions.stream().map(one -> verdicts.getOrDefault(one, Verdict.UNSURE)).toList();
    Duration ringAge =
        verdicts.keySet().stream()
            .map(one -> primaries.rings().age(one.recordPolicy()))
            .min(Comparator.naturalOrder())
            .orElse(Duration.ZERO);
    return PeerAnswers.of(
        ReferenceLines.encodeAnswer(new Answer(inOrder, device.store().bodies().since(), ringAge)));
  }

  /// The verdicts that are certain. The gate closes before the search, and the device needs its
  /// vote both before and after it.
  private Map<Question, Verdict> judge(Device device, ObjectKey own, List<Question> questions)
      throws StoreFault {
    device.gaps().closeFilled(own, device.store());
    Set<Question> deniable =
        questions.stream()
            .filter(one -> hasVote(device, own, one) && gate.close(one.body().id(), one.commitBy()))
            .collect(Collectors.toSet());
    Set<BodyId> wanted = questions.stream().map(one -> one.body().id()).collect(Collectors.toSet());
    NamedBodies.Search found = device.store().bodies().search(own, wanted);
    Map<Question, Verdict> verdicts = new HashMap<>();
    for (Question one : questions) {
      if (found.named().contains(one.body().id())) {
        verdicts.put(one, Verdict.NAMED);
      } else if (found.isComplete() && deniable.contains(one) && hasVote(device, own, one)) {
        boolean isNoted =
            found.isAtHome() && device.store().bodies().hasNoted(own, one.body().id());
        verdicts.put(one, isNoted ? Verdict.REPLACED : Verdict.DENIED);
      }
    }
    return verdicts;
  }

  private boolean hasVote(Device device, ObjectKey own, Question question) {
    return primaries.isPrimary(own.policy(), own.hash(), device)
        && primaries.rings().isAtRest(own.policy(), own.hash(), question.primaries())
        && device.store().knowsAll(own.policy())
        && !device.gaps().concern(own);
  }

  CompletableFuture<Response> notes(Device device, ReplicationQuery query) {
    long after = query.number("after", 0, 0, Long.MAX_VALUE);
    int limit = (int) query.number("limit", BodyReferences.MAX_BATCH, 1, BodyReferences.MAX_BATCH);
    return device
        .lane()
        .call(() -> device.store().bodies().notes(after, limit))
        .thenApply(notes -> PeerAnswers.of(ReferenceLines.encodeNotes(notes)));
  }

  CompletableFuture<Response> take(Device device, Body body) {
    return bodies.read(
        device,
        body,
        ReferenceLines.MAX_BYTES,
        bytes -> {
          List<Mutation.Forget> notes =
              ReferenceLines.decodeNotes(bytes).stream().map(ReferenceHandler::forget).toList();
          return device.lane().callAsync(() -> QueueHandler.forget(device, notes));
        });
  }

  private static Mutation.Forget forget(Note note) {
    ObjectKey own = ObjectKey.whole(note.body().recordPolicy(), note.hash());
    ObjectKey key = own.noteOf(note.body().id());
    return new Mutation.Forget(key, Mutation.Forget.Reason.DROPPED, note.sequence());
  }

  private static ObjectKey owner(Question question) {
    return ObjectKey.whole(question.recordPolicy(), question.body().hash());
  }
}
