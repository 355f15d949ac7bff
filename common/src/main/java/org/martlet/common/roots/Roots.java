package org.martlet.common.roots;

import java.util.List;
import java.util.SortedMap;
import org.martlet.common.fragment.FragmentDigest;
import org.martlet.common.fragment.FragmentLists;
import org.martlet.common.model.Digest;
import org.martlet.common.replication.DigestTable;

/// The answer to a [RootQuestion]. Empty partitions are left out.
public sealed interface Roots {
  /// The most digests of one answer.
  int MAX_DIGESTS = DigestTable.MAX_ENTRIES;

  /// How many digests it has.
  int size();

  byte[] encode();

  /// @throws IllegalArgumentException if the bytes are no answer to the question
  static Roots decode(RootQuestion question, byte[] bytes) {
    return switch (question.kind()) {
      case RECORDS -> {
        SortedMap<Integer, Digest> digests = DigestTable.decode(bytes);
        digests.keySet().forEach(partition -> checkAsked(question, partition));
        yield new OfRecords(digests);
      }
      case FRAGMENTS -> {
        List<FragmentDigest> digests = FragmentLists.DIGESTS.decode(bytes, MAX_DIGESTS);
        digests.forEach(digest -> checkAsked(question, digest.partition().value()));
        yield new OfFragments(digests);
      }
    };
  }

  private static void checkAsked(RootQuestion question, int partition) {
    if (partition >>> question.partPower() != 0 || question.firstFrom(partition) != partition) {
      throw new IllegalArgumentException("nobody has asked for partition " + partition);
    }
  }

  /// @param digests by partition
  record OfRecords(SortedMap<Integer, Digest> digests) implements Roots {
    @Override
    public int size() {
      return digests.size();
    }

    @Override
    public byte[] encode() {
      return DigestTable.encode(digests);
    }
  }

  record OfFragments(List<FragmentDigest> digests) implements Roots {
    @Override
    public int size() {
      return digests.size();
    }

    @Override
    public byte[] encode() {
      return FragmentLists.DIGESTS.encode(digests);
    }
  }
}
