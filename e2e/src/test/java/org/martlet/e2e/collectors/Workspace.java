package org.martlet.e2e.collectors;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.martlet.e2e.collectors.Bucket.Policy;

/// What one writer works with, and what it has stored.
///
/// @param here its account in the cluster whose collectors will run
/// @param there its account at the second site
record Workspace(Account here, Account there, List<Stored> stored) {
  /// Creates a bucket for each storage policy, with and without versioning.
  List<Bucket> buckets() throws IOException {
    return Stream.concat(plainBuckets().stream(), versionedBuckets().stream()).toList();
  }

  List<Bucket> plainBuckets() throws IOException {
    return create("", false);
  }

  List<Bucket> versionedBuckets() throws IOException {
    return create("-versioned", true);
  }

  private List<Bucket> create(String suffix, boolean isVersioned) throws IOException {
    List<Bucket> buckets = new ArrayList<>();
    for (Policy policy : Policy.values()) {
      buckets.add(new Bucket(here, policy.label + suffix, policy, isVersioned).create());
    }
    return buckets;
  }

  void expect(Bucket bucket, Sample sample) {
    stored.add(new Stored(bucket.name(), sample));
  }

  void expectSamples(Bucket bucket) {
    bucket.samples().forEach(sample -> expect(bucket, sample));
  }
}
