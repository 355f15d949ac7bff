package org.martlet.jobs;

import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.VersionId;

/// Listings whose pages have two entries. Objects have 10 bytes, or 10 MB with `big` in their
/// names. Those with `ancient` were written long ago.
class MemoryCatalog implements Catalog {
  final NavigableSet<String> stored = new ConcurrentSkipListSet<>();
  final Map<String, RuntimeException> faults = new ConcurrentHashMap<>();
  final AtomicInteger rowsRead = new AtomicInteger();

  private List<String> below(String prefix, String after) {
    return stored.stream()
        .filter(path -> path.startsWith(prefix))
        .map(path -> path.substring(prefix.length()).split("/")[0])
        .filter(name -> name.compareTo(after) > 0)
        .distinct()
        .limit(2)
        .toList();
  }

  void fail(String name) {
    Optional.ofNullable(faults.get(name))
        .ifPresent(
            fault -> {
              throw fault;
            });
  }

  @Override
  public List<String> accounts(String after) {
    return below("", after);
  }

  @Override
  public List<String> containers(String account, String after) {
    fail(account);
    return below(account + "/", after);
  }

  @Override
  public List<Entry> versions(Progress.Position after) {
    return entries(after, below(after.account() + "/" + after.container() + "/", after.name()));
  }

  @Override
  public List<Entry> versionsOfName(Progress.Position after) {
    String path = String.join("/", after.account(), after.container(), after.name());
    boolean isNext = after.version().isEmpty() && stored.contains(path);
    return entries(after, isNext ? List.of(after.name()) : List.of());
  }

  private List<Entry> entries(Progress.Position after, List<String> names) {
    rowsRead.addAndGet(names.size());
    return names.stream()
        .map(
            name ->
                new Entry(
                    ObjectPath.object(after.account(), after.container(), name),
                    VersionId.NULL,
                    name.contains("big") ? 10_000_000 : 10,
                    name.contains("ancient") ? 1000 : Long.MAX_VALUE,
                    true))
        .toList();
  }

  @Override
  public Optional<String> archive(ObjectPath bucket) {
    return Optional.of("old");
  }
}
