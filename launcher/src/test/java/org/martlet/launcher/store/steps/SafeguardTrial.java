package org.martlet.launcher.store.steps;

import java.io.IOException;

/// Steps that store something under a protection, and then try to destroy it by every route. The
/// [TrialSchedule] puts them between the other steps of a seed.
enum SafeguardTrial {
  COMPLIANCE(Feature.LOCKS, client -> new LockTrials(client).compliance()),
  GOVERNANCE(Feature.LOCKS, client -> new LockTrials(client).governance()),
  LEGAL_HOLD(Feature.LOCKS, client -> new LockTrials(client).legalHold()),
  DEFAULT_RETENTION(Feature.LOCKS, client -> new LockedBucketTrials(client).defaultRetention()),
  LOCKED_BUCKET(Feature.LOCKS, client -> new LockedBucketTrials(client).settingsAndForms()),
  KEYS(Feature.ENCRYPTION, client -> new LockedBucketTrials(client).keys()),
  CONDITIONS(Feature.CONDITIONS, client -> new OverwriteTrials(client).conditions()),
  DIGESTS(Feature.MULTIPART, client -> new OverwriteTrials(client).digests()),
  DENIAL(Feature.BUCKETS, client -> new OverwriteTrials(client).denial()),
  FILLED_BUCKET(Feature.BUCKETS, client -> new VersioningTrials(client).filledBucket()),
  VERSIONING(Feature.VERSIONS, client -> new VersioningTrials(client).versioning()),
  ARCHIVE(Feature.ARCHIVE, client -> new VersioningTrials(client).archive()),
  EXPIRY(Feature.EXPIRY, client -> new LifecycleTrials(client).expiry()),
  CURRENT_OBJECTS(Feature.RULES, client -> new LifecycleTrials(client).currentObjects()),
  NONCURRENT_VERSIONS(Feature.RULES, client -> new LifecycleTrials(client).noncurrentVersions()),
  PAUSED_RULES(Feature.RULES, client -> new LifecycleTrials(client).pausedRules()),
  SEGMENTS(Feature.SEGMENTS, client -> new CollectorTrials(client).segments()),
  PARTS(Feature.MULTIPART, client -> new CollectorTrials(client).parts()),
  FRAGMENTS(Feature.ALWAYS, client -> new CollectorTrials(client).fragments()),
  MIRROR(Feature.MIRROR, client -> new MirrorTrial(client).play()),
  IMPORT(Feature.IMPORT, client -> new ImportTrial(client).play()),
  ABSENT_MACHINE(Feature.ALWAYS, client -> new ClusterTrials(client).absentMachine()),
  OPERATOR(Feature.ALWAYS, client -> new ClusterTrials(client).operator());

  interface Script {
    void play(TrialClient client) throws IOException;
  }

  /// Seeds that are given this feature play it. The cheap or rarely possible ones have `ALWAYS`.
  final Feature feature;

  final Script script;

  SafeguardTrial(Feature feature, Script script) {
    this.feature = feature;
    this.script = script;
  }
}
