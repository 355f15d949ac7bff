package org.martlet.storageservice.copy;

import com.google.common.io.ByteStreams;
import java.io.IOException;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.model.Md5;
import org.martlet.remote.Download;
import org.martlet.remote.Source;
import org.martlet.remote.SourceFault;
import org.martlet.remote.SourceVersion;
import org.martlet.storageservice.container.DigestFailure;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FewAtOnce;

/// Downloads from a source that are stored here.
final class Transfers {
  private static final int AT_ONCE = 4;

  private Transfers() {}

  interface Transfer<T> {
    void run(T part) throws SourceFault, InterruptedException;
  }

  /// Runs those of one object's parts, a few at a time.
  static <T> void each(List<T> parts, Transfer<T> transfer)
      throws SourceFault, InterruptedException {
    try {
      FewAtOnce.each(
          parts,
          AT_ONCE,
          part -> {
            try {
              transfer.run(part);
            } catch (SourceFault fault) {
              throw new CompletionException(fault);
            }
          });
    } catch (CompletionException wrapped) {
      if (wrapped.getCause() instanceof SourceFault fault) {
        throw fault;
      }
      throw wrapped;
    }
  }

  static Download open(Source source, SourceVersion version, ByteRange range) throws SourceFault {
    if (range.length() == 0) {
      return new Download(version, Body.empty());
    }
    Download download = source.open(version.ref(), Optional.of(range));
    // Ceph gives one ETag to all large objects whose manifests name none.
    if (version.isJoined() && !download.version().modified().equals(version.modified())) {
      download.close();
      throw new SourceFault(SourceFault.Kind.CHANGED, "The object has changed during its copy.");
    }
    return download;
  }

  /// Reads some bytes, and stores nothing.
  static String md5(Source source, SourceVersion version, ByteRange range) throws SourceFault {
    MessageDigest md5 = Md5.digest();
    try (Download download = open(source, version, range)) {
      ByteStreams.exhaust(new DigestInputStream(new BlockingBody(download.body()).stream(), md5));
    } catch (IOException e) {
      throw brokenOff(e);
    }
    return HexFormat.of().formatHex(md5.digest());
  }

  /// A write blames a client for what the source has done.
  static Failure inTermsOfSource(Failure failure) throws SourceFault {
    if (failure.kind() == Failure.Kind.CLIENT_GONE
        || failure.kind() == Failure.Kind.CLIENT_TOO_SLOW) {
      throw brokenOff(failure);
    }
    return failure instanceof DigestFailure ? CheckedBody.wrong("ETag") : failure;
  }

  static SourceFault brokenOff(Exception cause) {
    return new SourceFault(
        SourceFault.Kind.UNAVAILABLE, "A download from the source broke off.", cause);
  }
}
