package org.martlet.control.machine;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.martlet.common.http.Endpoint;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFile;
import org.martlet.control.layout.Member;

/// The ids of a machine's devices in the object ring. They tell which member of the record it is
/// when its address does not: a record in which it has swapped addresses may reach it before the
/// command that moves it.
///
/// - Shape: `docs/internals/disk-format.md`, "A machine's home".
public record OwnDevices(List<Integer> ids) {
  private static final int MAX_BYTES = 1 << 16;

  /// Those that a home has noted, unless its record has later ones for the same machine.
  ///
  /// @param home or the record on a disk
  public static OwnDevices of(Home home) throws IOException {
    Optional<OwnDevices> noted = read(file(home));
    Optional<Layout> layout = new LayoutFile(home.rings()).read();
    Endpoint own = home.machine().network().storage(RingKind.OBJECT);
    Optional<Member> member = layout.flatMap(known -> known.member(own));
    if (layout.isEmpty() || member.isEmpty()) {
      return noted.orElse(new OwnDevices(List.of()));
    }
    return noted
        .filter(known -> !known.ids.isEmpty() && !known.areAt(layout.get(), own))
        .filter(
            known ->
                layout.get().members().stream()
                    .anyMatch(other -> known.areAt(layout.get(), other.endpoint())))
        .orElseGet(() -> of(layout.get(), member.get()));
  }

  private static OwnDevices of(Layout layout, Member member) {
    return new OwnDevices(
        layout.objects().devicesOf(member).stream().map(one -> one.id().value()).toList());
  }

  /// Whether the record has them at this object server.
  public boolean areAt(Layout layout, Endpoint server) {
    return layout
        .member(server)
        .map(member -> of(layout, member))
        .filter(there -> there.equals(this) || !Collections.disjoint(there.ids, ids))
        .isPresent();
  }

  /// Writes nothing if the home has them already.
  public void noteIn(Home home) throws IOException {
    home.write(file(home), ids.stream().map(String::valueOf).collect(joining(" ", "", "\n")));
  }

  private static Path file(Home home) {
    return home.rings().resolve("own-devices");
  }

  /// Empty if it is missing or damaged.
  private static Optional<OwnDevices> read(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
      String text = new String(in.readNBytes(MAX_BYTES), StandardCharsets.US_ASCII).strip();
      return Optional.of(
          new OwnDevices(Arrays.stream(text.split(" ")).map(Integer::valueOf).toList()));
    } catch (NoSuchFileException | NumberFormatException e) {
      return Optional.empty();
    }
  }
}
