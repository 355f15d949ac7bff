package org.martlet.proxyserver.swift.bulk;

import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.zip.ZipException;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.ProducedBody;
import org.martlet.storageservice.container.SharedMemory;

/// Unpacks an archive. Each file becomes an object, one after the other; missing containers are
/// created.
final class Extraction {
  /// Longer names are cut in answers.
  private static final int MAX_SHOWN = 4096;

  /// Longer paths are never valid, whatever the constraints.
  private static final int MAX_PATH = 3 * 5121;

  private static final int MAX_CONTAINER = 3 * 1024;

  private final Callable<TarReader> opener;
  private final InnerRequests requests;
  private final String prefix;
  private final Headers headers;
  private final BulkConfig.Extractions limits;
  private final SharedMemory.Part memory;
  private final Executor executor;

  private final Set<String> containers = new HashSet<>();
  private final List<BulkAnswer.Failed> failed = new ArrayList<>();
  private long created;
  private boolean serversFailed;

  /// @param opener begins to read the archive
  /// @param prefix the beginning of each object's path, percent-encoded; empty, or with a slash at
  ///     its end
  /// @param headers set for every object
  /// @param memory for the names of what fails
  Extraction(
      Callable<TarReader> opener,
      InnerRequests requests,
      String prefix,
      Headers headers,
      BulkConfig.Extractions limits,
      SharedMemory.Part memory,
      Executor executor) {
    this.opener = opener;
    this.requests = requests;
    this.prefix = prefix;
    this.headers = headers;
    this.limits = limits;
    this.memory = memory;
    this.executor = executor;
  }

  BulkAnswer run() throws Exception {
    try {
      extract(opener.call());
    } catch (BulkRefusal refusal) {
      requests.client().failures().answeredInPart(refusal.status(), refusal);
      return answer(refusal.status(), refusal.text());
    } catch (BadArchive e) {
      return answer(400, "Invalid Tar File: " + e.getMessage());
    } catch (EOFException e) {
      return answer(400, "Invalid Tar File: " + BadArchive.cutOff().getMessage());
    } catch (ZipException e) {
      return answer(400, "Invalid Tar File: " + BadArchive.invalidCompression().getMessage());
    } catch (HttpFault e) {
      return answer(e.kind() == HttpFault.Kind.TIMEOUT ? 408 : 499, "");
    }
    if (!failed.isEmpty()) {
      return answer(serversFailed ? 502 : 400, "");
    }
    return created == 0 ? answer(400, "Invalid Tar File: No Valid Files") : answer(201, "");
  }

  static BulkRefusal noMemory() {
    return new BulkRefusal(503, "Too many archives are being extracted now: try again later");
  }

  private BulkAnswer answer(int status, String text) {
    return ofExtraction(created, status, text, failed);
  }

  static BulkAnswer ofExtraction(
      long created, int status, String text, List<BulkAnswer.Failed> failed) {
    LinkedHashMap<String, Object> facts =
        new LinkedHashMap<>(Map.of("Number Files Created", created));
    return new BulkAnswer("extract", facts, status, text, failed);
  }

  private void extract(TarReader archive) throws IOException, InterruptedException, BulkRefusal {
    for (TarEntry entry = archive.next(); entry != null; entry = archive.next()) {
      String path = prefix + encoded(entry.name());
      int slash = path.indexOf('/');
      boolean isObject = slash > 0 && slash < path.length() - 1;
      if (entry.type() == TarEntry.Type.OTHER || !isObject) {
        continue;
      }
      String container = path.substring(0, slash);
      boolean isName = slash <= MAX_CONTAINER && path.length() <= MAX_PATH;
      int provided = isName ? provide(container) : 200;
      int stored = isName ? store(archive, entry, path) : 400;
      if (stored / 100 == 2) {
        created++;
        archive.fileStored();
      } else {
        // A user who may neither see nor create the container may still be allowed to write to it.
        fail(requests.account() + "/" + container, provided);
        fail(path, stored);
      }
      if (failed.size() >= limits.maxFailed()) {
        return;
      }
    }
  }

  /// Encodes a name without `./` and slashes at its beginning, since the prefix already ends with a
  /// slash.
  private static String encoded(String name) {
    String inside = name.startsWith("./") ? name.substring(2) : name;
    int start = 0;
    while (start < inside.length() && inside.charAt(start) == '/') {
      start++;
    }
    return PercentCoding.encodeLatin1(inside.substring(start), "/");
  }

  private int store(TarReader archive, TarEntry entry, String path)
      throws IOException, InterruptedException {
    if (entry.type() == TarEntry.Type.SPARSE) {
      return 501;
    }
    Headers all = headers.copy();
    try {
      PaxFields.headers(entry.fields()).forEach(all::set);
    } catch (IllegalArgumentException e) {
      return 400;
    }
    all.set("Content-Length", entry.size());
    EntrySource source = new EntrySource(archive);
    Body body =
        entry.size() == 0 ? Body.empty() : ProducedBody.ofLength(entry.size(), source, executor);
    int status = requests.send("PUT", path, all, body);
    body.close();
    source.checkIntact();
    return status;
  }

  /// Creates a container if it is missing.
  ///
  /// @return the status of that; a success if the container exists
  private int provide(String container) throws InterruptedException, BulkRefusal {
    if (containers.contains(container)) {
      return 200;
    }
    if (containers.size() >= limits.maxContainers()) {
      throw new BulkRefusal(
          400, "More than " + limits.maxContainers() + " containers to create from tar.");
    }
    containers.add(container);
    int head = requests.send("HEAD", container, new Headers(), Body.empty());
    int status =
        head / 100 == 2 ? head : requests.send("PUT", container, new Headers(), Body.empty());
    if (status == 401) {
      throw new BulkRefusal(401, "");
    }
    return status;
  }

  /// Records a failed operation; ignores successes.
  private void fail(String name, int status) throws BulkRefusal {
    if (status == 401) {
      throw new BulkRefusal(401, "");
    }
    if (status / 100 != 2) {
      String shown = name.substring(0, Math.min(MAX_SHOWN, name.length()));
      // The name is in memory three times: here, and in the answer as text and as bytes.
      if (!memory.take(3L * shown.length())) {
        throw noMemory();
      }
      failed.add(BulkAnswer.Failed.of(shown, status));
      serversFailed |= status / 100 == 5 && status != 501;
    }
  }
}
