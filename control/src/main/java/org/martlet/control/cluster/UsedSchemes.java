package org.martlet.control.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.martlet.common.config.TextFile;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.ring.AtomicFile;
import org.martlet.common.ring.DirectoryOwner;
import org.martlet.common.ring.RingFileException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Remembers the schemes with which servers have run, so that no edit of `cluster.toml` strands
/// the bodies that they have stored.
///
/// - Shape: `schemes.txt` beside the rings, with lines `INDEX K+M` or `INDEX replicated`. The only
///   policy of a cluster has no bodies apart from their records: if it is replicated, it has no
///   line.
public final class UsedSchemes {
  private static final Logger LOG = LoggerFactory.getLogger(UsedSchemes.class);
  private static final String REPLICATED = "replicated";
  private static final Pattern LINE = Pattern.compile("(\\d{1,4}) (\\d+\\+\\d+|replicated)");
  private static final int MAX_BYTES = 1 << 20;

  private final Path file;

  public UsedSchemes(Path ringDirectory) {
    this.file = ringDirectory.resolve("schemes.txt");
  }

  /// @throws RingFileException if a scheme has changed, or is gone
  void check(StoragePolicies policies) throws RingFileException {
    for (String line : text().lines().filter(one -> !one.isBlank()).toList()) {
      Matcher used = LINE.matcher(line.strip());
      if (!used.matches()) {
        throw new RingFileException(
            file,
            "it is damaged: compare the policies in cluster.toml with another copy, and delete this file");
      }
      Optional<String> now = policies.find(Integer.parseInt(used.group(1))).map(UsedSchemes::word);
      if (!now.orElse(REPLICATED).equals(used.group(2))) {
        throw new RingFileException(
            file,
            "the storage policy %s was %s, and is %s now, so its bodies could not be found. Restore it in cluster.toml, or copy layout.json from another machine if martlet cluster added it. For another scheme, add a policy. If this one holds nothing, delete its line in this file"
                .formatted(used.group(1), used.group(2), now.orElse("missing")));
      }
    }
  }

  /// Servers also run where the rings are read-only.
  void note(StoragePolicies policies) {
    String text =
        policies.all().stream()
            .filter(policy -> policy.erasure().isPresent() || policies.all().size() > 1)
            .map(policy -> policy.index() + " " + word(policy) + "\n")
            .collect(Collectors.joining());
    try {
      if (!text.equals(text())) {
        AtomicFile.write(file, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
        DirectoryOwner.own(file);
      }
    } catch (IOException e) {
      LOG.info("cannot write {}, so a changed scheme would not be noticed: {}", file, e.toString());
    }
  }

  /// For a cluster whose first start has failed.
  public void forget() throws IOException {
    Files.deleteIfExists(file);
  }

  private static String word(StoragePolicy policy) {
    return policy.erasure().map(Scheme::toString).orElse(REPLICATED);
  }

  private String text() throws RingFileException {
    try {
      return Files.notExists(file) ? "" : TextFile.read(file, MAX_BYTES);
    } catch (IOException e) {
      throw new RingFileException(file, "cannot be read: " + e.getMessage());
    }
  }
}
