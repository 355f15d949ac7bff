package org.martlet.control.cluster;

import com.google.common.base.Suppliers;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.martlet.common.http.client.ForeignClient;
import org.martlet.common.ring.RingInbox;
import org.martlet.common.ring.RingSeal;
import org.martlet.common.runtime.Failures;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Fetches newer rings from the source that has the newest.
///
/// It first fetches the seals, one line each, from all sources at once. It fetches a ring only if a
/// seal has a later version than the present ring, and tries the next source if that fails. Each
/// failure is logged only once. No source may take longer than a fixed time, whether it does not
/// answer or stops in the middle of an answer.
///
/// - Threads: one calls [#look]; blocks.
public final class RingPuller {
  private static final Logger LOG = LoggerFactory.getLogger(RingPuller.class);
  private static final Duration CONNECT = Duration.ofSeconds(5);
  private static final int MAX_SEAL_BYTES = 4096;
  private static final long NO_VERSION = -1;

  private final List<URI> sources;
  private final Supplier<Map<String, Long>> inForce;
  private final Taker taker;
  private final RingSeal seal;
  private final Patience patience;

  /// Made at its first use: that takes a twentieth of a server's start.
  private final Supplier<ForeignClient> client;

  private final Map<String, String> complaints = new HashMap<>();

  /// How long an answer may take to its last byte.
  record Patience(Duration seal, Duration ring) {
    static final Patience DEFAULT = new Patience(Duration.ofSeconds(10), Duration.ofSeconds(60));
  }

  /// Receives a ring that was fetched.
  private interface Taker {
    void take(String name, byte[] content, String line) throws RingInbox.Refused, IOException;
  }

  /// The result for a ring.
  public enum Result {
    /// The server now has a newer one.
    TAKEN,
    /// No source has a newer one.
    SAME,
    /// No source gave a valid answer, or a newer ring was not accepted.
    FAILED
  }

  /// @param words the version and its source, or the reason for the failure
  public record Look(Result result, String words) {}

  /// @param sources URLs that end in a slash
  /// @param tls the authorities to trust, if they are not those of the Java platform
  public RingPuller(List<URI> sources, RingInbox inbox, RingSeal seal, Optional<SSLContext> tls) {
    this(sources, () -> versions(inbox), inbox::take, seal, Patience.DEFAULT, tls);
  }

  RingPuller(List<URI> sources, RingInbox inbox, RingSeal seal) {
    this(sources, inbox, seal, Optional.empty());
  }

  RingPuller(List<URI> sources, RingInbox inbox, RingSeal seal, Patience patience) {
    this(sources, () -> versions(inbox), inbox::take, seal, patience, Optional.empty());
  }

  private RingPuller(
      List<URI> sources,
      Supplier<Map<String, Long>> inForce,
      Taker taker,
      RingSeal seal,
      Patience patience,
      Optional<SSLContext> tls) {
    this.sources = List.copyOf(sources);
    this.inForce = inForce;
    this.taker = taker;
    this.seal = seal;
    this.patience = patience;
    this.client = Suppliers.memoize(() -> new ForeignClient(tls, CONNECT));
  }

  /// For rings that are missing here, or cannot be read.
  ///
  /// @param files their places, by name
  /// @param tls as above
  public static RingPuller ofFirst(
      List<URI> sources, Map<String, Path> files, RingSeal seal, Optional<SSLContext> tls) {
    Map<String, Long> none = new TreeMap<>();
    files.keySet().forEach(name -> none.put(name, NO_VERSION));
    return new RingPuller(
        sources,
        () -> none,
        (name, content, line) ->
            RingInbox.takeFirst(Objects.requireNonNull(files.get(name), name), content, line, seal),
        seal,
        Patience.DEFAULT,
        tls);
  }

  private static Map<String, Long> versions(RingInbox inbox) {
    Map<String, Long> versions = new TreeMap<>();
    inbox.rings().forEach((name, ring) -> versions.put(name, ring.loaded().ring().version()));
    return versions;
  }

  /// Checks all rings once; the result is by the ring's name. If the thread is interrupted, it
  /// leaves out the rest.
  public Map<String, Look> look() {
    Map<String, Look> looks = new TreeMap<>();
    try {
      for (Map.Entry<String, Long> ring : inForce.get().entrySet()) {
        String name = ring.getKey();
        long version = ring.getValue();
        Look look = new Search(name, version).run();
        looks.put(name, look);
        complain(name, version, look);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return looks;
  }

  private void complain(String name, long version, Look look) {
    if (look.result() != Result.FAILED) {
      complaints.remove(name);
    } else if (!look.words().equals(complaints.put(name, look.words()))) {
      LOG.warn(
          "cannot fetch a newer ring {}, so version {} stays in force: {}",
          name,
          version,
          look.words());
    }
  }

  /// One check for one ring.
  private final class Search {
    private final String name;
    private final String file;
    private final long inForce;
    private final List<Offer> offers = new ArrayList<>();
    private final List<String> notNewer = new ArrayList<>();
    private final List<String> faults = new ArrayList<>();

    private record Offer(URI source, String line, long version) {}

    Search(String name, long inForce) {
      this.name = name;
      this.file = name + ".ring.gz";
      this.inForce = inForce;
    }

    Look run() throws InterruptedException {
      askForSeals();
      offers.sort(Comparator.comparingLong(Offer::version).reversed());
      for (Offer offer : offers) {
        try {
          URI url = offer.source().resolve(file);
          byte[] content = await(url, ask(url, RingInbox.MAX_FILE_BYTES), patience.ring());
          taker.take(name, content, offer.line());
          return new Look(Result.TAKEN, "version " + offer.version() + " from " + offer.source());
        } catch (IOException | RingInbox.Refused e) {
          faults.add(offer.source() + ": " + e.getMessage());
        }
      }
      if (!offers.isEmpty() || notNewer.isEmpty()) {
        return new Look(Result.FAILED, String.join("; ", faults));
      }
      faults.addFirst("no newer ring at " + String.join(", ", notNewer));
      return new Look(Result.SAME, String.join("; ", faults));
    }

    private void askForSeals() throws InterruptedException {
      Map<URI, ForeignClient.Call<byte[]>> asked = new LinkedHashMap<>();
      sources.forEach(
          source -> asked.put(source, ask(source.resolve(file + ".seal"), MAX_SEAL_BYTES)));
      for (URI source : asked.keySet()) {
        try {
          URI url = source.resolve(file + ".seal");
          byte[] answer = await(url, asked.get(source), patience.seal());
          String line = new String(answer, StandardCharsets.UTF_8).strip();
          RingSeal.Sealed sealed = seal.read(line);
          if (!sealed.name().equals(name)) {
            faults.add(source + ": its seal is for the ring " + sealed.name());
          } else if (sealed.version() > inForce) {
            offers.add(new Offer(source, line, sealed.version()));
          } else {
            notNewer.add(source.toString());
          }
        } catch (IOException | IllegalArgumentException e) {
          faults.add(source + ": " + e.getMessage());
        }
      }
    }
  }

  private ForeignClient.Call<byte[]> ask(URI url, int max) {
    return client
        .get()
        .start(HttpRequest.newBuilder(url).build(), HttpResponse.BodyHandlers.ofByteArray(), max);
  }

  private static byte[] await(URI url, ForeignClient.Call<byte[]> asked, Duration patience)
      throws IOException, InterruptedException {
    HttpResponse<byte[]> response;
    try {
      response = asked.await(patience);
    } catch (ForeignClient.Late e) {
      throw new IOException(
          url.getPath() + " did not arrive within " + patience.toSeconds() + " s", e);
    } catch (IOException e) {
      throw new IOException(url.getPath() + ": " + Failures.reason(e), e);
    }
    if (response.statusCode() != 200) {
      throw new IOException("it answers " + response.statusCode() + " for " + url.getPath());
    }
    return response.body();
  }
}
