package org.martlet.common.fragment;

import java.util.List;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.PolledQueue;
import org.martlet.common.peer.ReplicaFault;

/// Asks a device over HTTP.
public record HttpBodyReferences(DeviceCalls calls) implements BodyReferences {
  @Override
  public Answer ask(List<Question> questions) throws ReplicaFault {
    return calls.post(
        "/replication/references",
        ReferenceLines.encodeQuestions(questions),
        ReferenceLines.MAX_BYTES,
        answer -> ReferenceLines.decodeAnswer(answer.body(), questions.size()));
  }

  @Override
  public List<Note> notes(long after, int limit) throws ReplicaFault {
    return calls.poll(
        PolledQueue.NOTES,
        "GET",
        "/replication/replaced?after=" + after + "&limit=" + limit,
        ReferenceLines.MAX_BYTES,
        answer -> ReferenceLines.decodeNotes(answer.body()));
  }

  @Override
  public void take(List<Note> notes) throws ReplicaFault {
    calls.post("/replication/replaced", ReferenceLines.encodeNotes(notes), 0, answer -> true);
  }
}
