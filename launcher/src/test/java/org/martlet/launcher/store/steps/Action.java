package org.martlet.launcher.store.steps;

import java.io.IOException;
import java.util.function.Function;

/// All steps, with the feature that each needs and how often it is drawn.
enum Action {
  PUT(Role.WRITE, Feature.ALWAYS, 14, stage -> stage.writes::put),
  DELETE(Role.CHANGE, Feature.ALWAYS, 5, stage -> stage.writes::delete),
  COPY(Role.CHANGE, Feature.COPIES, 4, stage -> stage.copies::copy),
  COPY_ONTO_ITSELF(Role.CHANGE, Feature.COPIES, 6, stage -> stage.copies::ontoItself),
  RENAME(Role.CHANGE, Feature.COPIES, 12, stage -> stage.copies::rename),
  PUT_LINKED(Role.WRITE, Feature.SEGMENTS, 8, stage -> stage.writes::putLinked),
  BEGIN_PUT(Role.CHANGE, Feature.SLOW_UPLOADS, 8, stage -> stage.writes::beginPut),
  END_PUT(Role.OTHER, Feature.SLOW_UPLOADS, 5, stage -> stage.writes::endPut),
  PUT_PARTS(Role.WRITE, Feature.MULTIPART, 24, stage -> stage.uploads::whole),
  UPLOAD_PART(Role.CHANGE, Feature.MULTIPART, 5, stage -> stage.uploads::part),
  COMPLETE(Role.WRITE, Feature.MULTIPART, 5, stage -> stage.uploads::complete),
  ABORT(Role.CHANGE, Feature.MULTIPART, 2, stage -> stage.uploads::abort),
  POST(Role.CHANGE, Feature.EXPIRY, 12, stage -> stage.changes::post),
  TAG(Role.CHANGE, Feature.RULES, 5, stage -> stage.changes::tag),
  ACL(Role.CHANGE, Feature.ALWAYS, 1, stage -> stage.changes::acl),
  LOCK(Role.CHANGE, Feature.LOCKS, 6, stage -> stage.changes::lock),
  REMOVE_VERSION(Role.CHANGE, Feature.VERSIONS, 8, stage -> stage.changes::removeVersion),
  MAKE_CURRENT(Role.CHANGE, Feature.VERSIONS, 3, stage -> stage.changes::makeCurrent),
  VERSIONING(Role.CHANGE, Feature.VERSIONS, 2, stage -> stage.buckets::versioning),
  RULE(Role.CHANGE, Feature.RULES, 6, stage -> stage.buckets::rule),
  DELETE_BUCKET(Role.CHANGE, Feature.BUCKETS, 4, stage -> stage.buckets::delete),
  INVENTORY(Role.CHANGE, Feature.BUCKETS, 1, stage -> stage.buckets::inventory),
  ENCRYPT(Role.WORK, Feature.ENCRYPTION, 2, stage -> stage.jobs::encrypt),
  CHANGE_POLICY(Role.WORK, Feature.ERASURE, 2, stage -> stage.jobs::changePolicy),
  MARK(Role.CHANGE, Feature.RESTORE, 3, stage -> stage.jobs::mark),
  RESTORE(Role.WORK, Feature.RESTORE, 8, stage -> stage.jobs::restore),
  IMPORT(Role.WORK, Feature.IMPORT, 7, stage -> stage.imports::advance),
  MIRROR(Role.WORK, Feature.MIRROR, 6, stage -> stage.mirror::check),
  RUN(Role.WORK, Feature.ALWAYS, 22, stage -> stage.services::run),
  SCAN_PARTS(Role.WORK, Feature.MULTIPART, 8, stage -> stage.services::scanParts),
  SCAN_SEGMENTS(Role.WORK, Feature.SEGMENTS, 3, stage -> stage.services::scanSegments),
  /// It is drawn only while the trap holds something.
  GO_ON(Role.OTHER, Feature.TRAPS, 0, stage -> stage.services::goOn),
  WAIT(Role.OTHER, Feature.ALWAYS, 4, stage -> stage.services::leap),
  LIVE(Role.WORK, Feature.WEEKS, 2, stage -> stage.services::live),
  CUT(Role.FAULT, Feature.CUTS, 9, stage -> stage.faults::cut),
  HEAL(Role.FAULT, Feature.CUTS, 1, stage -> stage.faults::heal),
  RECOVER(Role.OTHER, Feature.CUTS, 10, stage -> stage.faults::recover),
  STOP(Role.FAULT, Feature.RESTARTS, 1, stage -> stage.faults::stop),
  START(Role.FAULT, Feature.RESTARTS, 3, stage -> stage.faults::start),
  WIPE(Role.FAULT, Feature.DAMAGE, 2, stage -> stage.faults::wipe),
  FLIP(Role.FAULT, Feature.DAMAGE, 2, stage -> stage.faults::flip),
  LOSE_LISTINGS(Role.FAULT, Feature.LISTINGS, 1, stage -> stage.faults::loseListings),
  LOSE_VERSION(Role.FAULT, Feature.LISTINGS, 1, stage -> new Losses(stage)::loseVersion),
  FSCK(Role.WORK, Feature.LISTINGS, 3, stage -> stage.health::fsck),
  REPAIR(Role.OTHER, Feature.DAMAGE, 1, stage -> stage.health::repair),
  SKEW(Role.FAULT, Feature.SKEW, 3, stage -> stage.faults::skew),
  WRONG_CLOCK(Role.FAULT, Feature.WEEKS, 2, stage -> stage.faults::wrongClock),
  ALL_OFF(Role.FAULT, Feature.WEEKS, 1, stage -> stage.faults::allOff),
  CHANGE_RING(Role.FAULT, Feature.RINGS, 3, stage -> stage.faults::changeRing),
  STATUS(Role.OTHER, Feature.ALWAYS, 1, stage -> stage.health::status),
  DOWNLOAD(Role.WORK, Feature.TRAPS, 3, stage -> stage.comparison::download),
  READ(Role.OTHER, Feature.ALWAYS, 3, stage -> stage.comparison::read),
  /// The [TrialSchedule] draws it.
  TRIAL(Role.OTHER, Feature.ALWAYS, 0, stage -> stage.trials::play),
  /// These two end every seed.
  AGE(Role.OTHER, Feature.ALWAYS, 0, stage -> stage.ending::age),
  DELETE_ALL(Role.OTHER, Feature.ALWAYS, 0, stage -> stage.ending::deleteAll);

  enum Role {
    WRITE,
    CHANGE,
    FAULT,
    WORK,
    OTHER
  }

  interface Play {
    void play(Step step) throws IOException;
  }

  final Role role;
  final Feature feature;
  final int weight;
  final Function<Stage, Play> on;

  Action(Role role, Feature feature, int weight, Function<Stage, Play> on) {
    this.role = role;
    this.feature = feature;
    this.weight = weight;
    this.on = on;
  }
}
