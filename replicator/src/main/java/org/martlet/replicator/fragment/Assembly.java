package org.martlet.replicator.fragment;

import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.martlet.common.erasure.Codecs;
import org.martlet.common.erasure.ReedSolomon;
import org.martlet.common.fragment.FragmentFrame;
import org.martlet.common.fragment.FragmentsHere.Described;
import org.martlet.common.fragment.PageParser;

/// One fragment of a page, while its sources arrive: a copy of its only source, or the sum of the
/// shares of k others. Nothing is checked here; the device keeps it only if it has the CRC in the
/// description.
///
/// - Bound: the fragment itself, whatever k is.
/// - Threads: any.
final class Assembly {
  private final Lack lack;
  private final List<Place> sources;
  private final ReedSolomon.@Nullable Decoder decoder;
  private final byte[] bytes;
  private final Set<Integer> arrived = new HashSet<>();
  private @Nullable Described described;

  /// @param sources see [Spread#sources]
  Assembly(Lack lack, List<Place> sources, Codecs codecs) {
    this.lack = lack;
    this.sources = sources;
    int index = lack.name().index();
    int[] present = sources.stream().mapToInt(Place::index).toArray();
    this.decoder =
        present[0] == index
            ? null
            : codecs.of(lack.other().scheme()).decoder(present, new int[] {index});
    this.bytes = new byte[Math.toIntExact(lack.length())];
  }

  Lack lack() {
    return lack;
  }

  List<Place> sources() {
    return sources;
  }

  boolean isCopy() {
    return decoder == null;
  }

  /// Takes the bytes of one of the sources.
  ///
  /// @throws IllegalArgumentException if its frame does not fit the lists
  PageParser.Receiver receiver(Place source, FragmentFrame frame) {
    if (frame.length() != bytes.length || !frame.described().body().hasIndex(lack.name().index())) {
      throw new IllegalArgumentException(frame.name() + " is not what the lists say");
    }
    int column = sources.indexOf(source);
    return new PageParser.Receiver() {
      private int offset;

      @Override
      public void bytes(ByteBuffer piece) {
        add(column, piece, offset);
        offset += piece.remaining();
      }

      @Override
      public void end() {
        ended(column, frame.described());
      }
    };
  }

  private synchronized void add(int column, ByteBuffer piece, int offset) {
    if (decoder == null) {
      piece.get(piece.position(), bytes, offset, piece.remaining());
    } else {
      decoder.addShare(column, piece, bytes, offset);
    }
  }

  private synchronized void ended(int column, Described told) {
    if (described == null || described.equals(told)) {
      described = told;
      arrived.add(column);
    }
  }

  /// Empty unless all sources have come whole, with the same description.
  synchronized Optional<FragmentFrame.Whole> result() {
    return Optional.ofNullable(described)
        .filter(any -> arrived.size() == sources.size())
        .map(told -> new FragmentFrame.Whole(new FragmentFrame(lack.name(), told), bytes));
  }
}
