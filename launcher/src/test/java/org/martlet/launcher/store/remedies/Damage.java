package org.martlet.launcher.store.remedies;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.launcher.store.remedies.Cell.Harm;
import org.martlet.launcher.store.remedies.Piece.BlobFile;
import org.martlet.launcher.store.remedies.Piece.LogEntry;

/// Does the damage of a cell to stopped disks, and knows which bytes are left.
final class Damage {
  private static final int BLOCK = 1 << 16;

  /// The beginning of the master key in use, or of the cluster's secret.
  private static final Pattern SECRET = Pattern.compile("(?m)^(default 1 \\w+ |secret = \")");

  final Set<Path> files = new TreeSet<>();

  private final Cell cell;
  private final Set<Form> hit = EnumSet.noneOf(Form.class);

  Damage(Cell cell, List<Path> disks, Map<Piece, Form> pieces) throws IOException {
    this.cell = cell;
    for (int number = 0; number < disks.size(); number++) {
      Path disk = disks.get(number);
      if (!cell.kind().files.isEmpty()) {
        hitFiles(disk);
      }
      for (Map.Entry<Piece, Form> piece : pieces.entrySet()) {
        Form form = piece.getValue();
        if (piece.getKey().file().startsWith(disk)
            && cell.only().orElse(form) == form
            && hitPiece(piece.getKey(), form, number)) {
          hit.add(form);
        }
      }
    }
    assertThat(files).as("the files that are hit").isNotEmpty();
  }

  /// Whether a sound copy of all that the form needs is on the disks, or in the operator's hands.
  boolean leavesReplicaOf(Form form) {
    return !hit.contains(form)
        || cell.topology() == Topology.ONE_OF_THREE
        || isUndoneByRebuild()
        || (cell.kind() == FileKind.VOLUME && cell.harm() == Harm.FLIPPED);
  }

  /// A rebuild of the index finds a file that is back, and corrects one bit in a log entry's header
  /// or name.
  boolean isUndoneByRebuild() {
    return cell.harm() == Harm.AWAY
        || (cell.harm() == Harm.FLIPPED
            && (cell.kind() == FileKind.ENTRY_HEADER || cell.kind() == FileKind.ENTRY_NAME));
  }

  /// Whether neither a log nor an index tells which names the last writes had. Only the listings
  /// do, which `martlet salvage` does not read. It may then write an earlier state, but must say so.
  boolean leavesNoTrace() {
    return cell.stop() == Cell.Stop.CRASH
        && ((cell.kind() == FileKind.ENTRY_HEADER && cell.harm() == Harm.GARBLED)
            || (cell.kind() == FileKind.NEWEST_VOLUME && cell.harm() == Harm.LOST))
        && cell.topology() != Topology.ONE_OF_THREE;
  }

  /// Whether each block of the form is sound on some disk, even if no replica is.
  boolean leavesBlocksOf(Form form) {
    return leavesReplicaOf(form)
        || (cell.topology() == Topology.ALL_OF_THREE
            && cell.harm() == Harm.FLIPPED
            && (cell.kind() == FileKind.BLOB || cell.kind() == FileKind.FRAGMENT));
  }

  /// @param diskNumber each disk is damaged in another block of a blob
  private boolean hitPiece(Piece piece, Form form, int diskNumber) throws IOException {
    return switch (piece) {
      case BlobFile(Path file) ->
          cell.kind() == (form.isCoded() ? FileKind.FRAGMENT : FileKind.BLOB)
              && hitOnce(file, (diskNumber + 1) * BLOCK + 7);
      case LogEntry entry ->
          switch (cell.kind()) {
            case ENTRY_BODY -> entry.bodyLength() > 0 && flip(entry.file(), entry.body());
            case ENTRY_HEADER -> flip(entry.file(), entry.offset() + 30);
            case ENTRY_NAME -> flip(entry.file(), entry.name() + entry.path().length() - 8);
            case VOLUME, NEWEST_VOLUME -> hitOnce(entry.file(), 34);
            default -> false;
          };
    };
  }

  private void hitFiles(Path disk) throws IOException {
    for (Path file : DiskImage.files(disk)) {
      if (disk.relativize(file).toString().matches(cell.kind().files) && isWorthHitting(file)) {
        hitOnce(file, cell.kind().isInHome() ? secretIn(file) : Files.size(file) / 2);
      }
    }
    if (cell.kind() == FileKind.WHOLE_DISK) {
      MoreFiles.deleteDirectoryContents(disk, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }

  /// A database with a damaged manifest would not even open, so only its data gets flipped bits.
  private boolean isWorthHitting(Path file) throws IOException {
    boolean isDatabase = cell.kind() == FileKind.INDEX || cell.kind() == FileKind.LISTINGS;
    return cell.harm() != Harm.FLIPPED
        || (Files.size(file) > 0 && (!isDatabase || file.toString().matches(".*\\.(sst|log)")));
  }

  /// Finds a character of a secret that is still a letter or a digit with its last bit flipped.
  private static long secretIn(Path file) throws IOException {
    String text = Files.readString(file);
    Matcher start = SECRET.matcher(text);
    assertThat(start.find()).as("%s has a secret", file).isTrue();
    int at = start.end();
    while (!text.substring(at, at + 1).matches("[b-yB-Y0-9]")) {
      at++;
    }
    return at;
  }

  private boolean hitOnce(Path file, long offset) throws IOException {
    if (files.add(file)) {
      if (cell.harm() == Harm.FLIPPED) {
        flip(file, offset);
      } else {
        Files.delete(file);
      }
    }
    return true;
  }

  private boolean flip(Path file, long offset) throws IOException {
    files.add(file);
    FileTime modified = Files.getLastModifiedTime(file);
    try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
      for (long at = offset; at < offset + (cell.harm() == Harm.GARBLED ? 8 : 1); at++) {
        bytes.seek(at);
        int sound = bytes.readByte();
        bytes.seek(at);
        bytes.write(sound ^ 1);
      }
    }
    Files.setLastModifiedTime(file, modified);
    return true;
  }
}
