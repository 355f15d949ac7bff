package org.martlet.control.status;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.BodyReferences;
import org.martlet.common.fragment.BodyReferences.Note;
import org.martlet.common.fragment.ReferenceLines;
import org.martlet.common.http.Endpoint;
import org.martlet.control.status.StorageNodes.Question;

/// Finds out from the devices' notes how many bytes of fragments wait for the sweeper. No listing
/// has their bodies any more.
///
/// - Bound: it begins no request after [#PATIENCE], or with [#MAX_BODIES] counted.
/// - Threads: one; blocks.
final class ReplacedBodies {
  private static final Duration PATIENCE = Duration.ofSeconds(2);
  private static final int MAX_BODIES = 200_000;

  private ReplacedBodies() {}

  /// A device with records.
  record Device(Endpoint server, String name) {
    private Question notesAfter(long sequence) {
      return new Question(
          server,
          "/%s/replication/replaced?after=%s&limit=%s"
              .formatted(name, sequence, BodyReferences.MAX_BATCH));
    }
  }

  /// The bytes of all their fragments. Each replica of a record has a note, and a body counts once.
  ///
  /// @param server the body of its response; empty if there is none
  static long bytes(List<Device> devices, Function<Question, byte[]> server) {
    long end = System.nanoTime() + PATIENCE.toNanos();
    Set<BodyName> counted = new HashSet<>();
    Map<Device, Long> positions = new HashMap<>();
    devices.forEach(device -> positions.put(device, 0L));
    double bytes = 0;
    while (!positions.isEmpty()) {
      for (Map.Entry<Device, Long> next : Map.copyOf(positions).entrySet()) {
        Device device = next.getKey();
        if (counted.size() >= MAX_BODIES || System.nanoTime() - end >= 0) {
          return Math.round(bytes);
        }
        positions.remove(device);
        List<Note> notes = notes(server.apply(device.notesAfter(next.getValue())));
        for (Note note : notes) {
          if (counted.add(new BodyName(note.hash(), note.body().id()))) {
            bytes += note.body().size() * note.body().scheme().overhead();
          }
        }
        if (notes.size() == BodyReferences.MAX_BATCH) {
          positions.put(device, notes.getLast().sequence());
        }
      }
    }
    return Math.round(bytes);
  }

  private static List<Note> notes(byte[] response) {
    try {
      return ReferenceLines.decodeNotes(response);
    } catch (IllegalArgumentException notUnderstood) {
      return List.of();
    }
  }
}
