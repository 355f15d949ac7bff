package org.martlet.launcher.store.steps;

import java.util.List;

/// Some steps on one name that give a service, a job or a fault something to meet. Steps that are
/// drawn alone mostly find nothing due. `|` parts the options; all other choices are free.
enum Plot {
  EXPIRY(
      Feature.EXPIRY,
      "put expires=5m",
      "post|post|begin-put|put|rename",
      "run service=expirer in=7m " + Plot.HELD),
  DUE_OBJECT(
      Feature.RULES,
      "heal",
      "put|put|put-parts api=s3 in=no tagged=yes trap=no",
      "rule days=1 tagged=yes trap=no",
      "run service=lifecycle in=2d " + Plot.HELD,
      "tag|tag|tag|rename without=1|2|3|no",
      "go-on"),
  ENDED_RULE(
      Feature.RULES,
      "put",
      "rule days=1 tagged=no trap=no",
      "run service=lifecycle in=2d " + Plot.HELD,
      "rule",
      "go-on"),
  DUE_VERSION(
      Feature.RULES,
      "put|put-parts",
      "put|delete",
      "rule noncurrent=1 days=0 newer=0 tagged=no|no|yes",
      "run service=lifecycle in=2d " + Plot.HELD,
      "make-current|remove-version|lock|rule",
      "go-on"),
  LOCKED_VERSION(
      Feature.LOCKS,
      "put|put-parts name=vault/a",
      "lock version=1",
      "remove-version|lock version=1",
      "remove-version version=1",
      "go-on"),
  RESTORE(
      Feature.RESTORE,
      "put",
      "mark",
      "put|delete",
      "restore trap=stall|delay counted-from=object|change after=0|0|1|3",
      "put|delete",
      "go-on"),
  ENCRYPTION(
      Feature.ENCRYPTION,
      "put|put-parts encrypted=no",
      "encrypt trap=stall|delay counted-from=object|change after=0|0|1|3"),
  MOVE(
      Feature.ERASURE,
      "put|put-parts",
      "change-policy trap=stall|delay counted-from=object|change after=0|0|1|3"),
  KEPT_BODY(
      Feature.COPIES,
      "put api=s3 in=no kb=300",
      "copy-onto-itself counted-from=object|change",
      "put|delete|change-policy|encrypt|copy-onto-itself",
      "go-on",
      "run|live|read"),
  FREED_PARTS(
      Feature.MULTIPART,
      "put-parts",
      "rename|copy|put|delete",
      "run service=part-remover counted-from=write|object|delete"),
  SCAN(Feature.MULTIPART, "heal", "put-parts", "scan-parts trap=stall after=0|3"),
  STALE_REPLICA(
      Feature.CUTS,
      "heal",
      "put",
      "put|delete|remove-version|post without=1|2|3",
      "cut|change-ring|stop",
      "run|live|read"),
  LOST_REPLICA(
      Feature.DAMAGE,
      "repair",
      "put|put-parts without=1",
      "put|delete without=1",
      "wipe machine=2 other=3");

  private static final String HELD =
      "alone=no trap=stall|delay|delay counted-from=object|object|change|delete|delete after=0|0|0|1|2";

  final Feature feature;
  final List<String> lines;

  Plot(Feature feature, String... lines) {
    this.feature = feature;
    this.lines = List.of(lines);
  }
}
