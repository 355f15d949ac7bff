package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What Helm makes of the chart, without a Kubernetes: `helm/test` needs one. `.ci/run`
/// installs Helm.
class HelmChartIT {
  private static final Path HOME = MartletProcess.home();
  private static final Path HELM =
      Path.of(System.getProperty("user.home"), ".cache/martlet-clients/helm/bin/helm");
  private static final String DECLARED =
      "users[0].name=photos:ann,keys[0].user=photos:ann,keys[0].existingSecret=photos-s3,"
          + "buckets[0].account=photos,buckets[0].name=pictures";

  @Test
  void theChartPassesTheLinter() {
    succeeds(helm("lint", "replicas=3," + DECLARED, "--strict"));
  }

  @Test
  void growingAndDeclaringRestartNoPod() {
    String one = succeeds(helm("template", "replicas=1", "-s", "templates/servers.yaml"));
    String four =
        succeeds(helm("template", "replicas=4," + DECLARED, "-s", "templates/servers.yaml"));
    assertThat(four).isEqualTo(one.replace("replicas: 1", "replicas: 4"));
    assertThat(one).contains("{name: MARTLET_MEMORY, value: 2Gi}");
  }

  @ParameterizedTest
  @CsvSource({"replicas=3, 86400", "stopWaitSeconds=2000000, 2000000", "stopWaitSeconds=0, 0"})
  void aPodAsksBeforeItStops(String values, int seconds) {
    assertThat(succeeds(helm("template", values, "-s", "templates/servers.yaml")))
        .contains(
            "martlet cluster may-stop --wait --reserve",
            "$SECONDS -lt " + seconds + " ]",
            "terminationGracePeriodSeconds: " + (seconds + 120),
            "/ready?member");
  }

  @Test
  void theFirstPodLearnsHowManyOthersMustBeNew() {
    assertThat(succeeds(helm("template", "replicas=5,podsAreRemoved=false")))
        .contains("replicas: \"5\"", "{name: REPLICAS,", "--or-join=");
  }

  @Test
  void onlyASizeGivesPodsAFastDrive() {
    assertThat(succeeds(helm("template", "fast=null"))).doesNotContain("/mnt/fast");
    assertThat(succeeds(helm("template", "fast.size=5Gi,fast.storageClass=nvme")))
        .contains(
            "- --fast=/mnt/fast",
            "{name: fast, mountPath: /mnt/fast}",
            "metadata: {name: fast}",
            "\"nvme\"");
    assertThat(succeeds(helm("template", "fast.size=5Gi,fast.drain=true")))
        .contains("- --no-fast", "{name: fast, mountPath: /mnt/fast}");
  }

  /// Otherwise SELinux lets only one of them use the claim that they share.
  @Test
  void theJobAndThePodsHaveOneSelinuxLevelUnlessOpenShiftAssignsIt() {
    List<String> levels = levels("replicas=3");
    assertThat(levels).hasSize(2).containsOnly(levels.getFirst());
    assertThat(levels.getFirst()).matches("s0:c\\d+,c\\d+");
    assertThat(levels("podSecurityContext.seLinuxOptions.level=s0:c7"))
        .containsExactly("s0:c7", "s0:c7");
    assertThat(levels("podSecurityContext.runAsUser=null")).isEmpty();
  }

  private List<String> levels(String values) {
    return Pattern.compile("\"seLinuxOptions\":\\{\"level\":\"([^\"]*)\"")
        .matcher(succeeds(helm("template", values)))
        .results()
        .map(found -> found.group(1))
        .toList();
  }

  @Test
  void theJobReadsKeysFromTheirSecrets() {
    assertThat(succeeds(helm("template", "replicas=3," + DECLARED)))
        .contains(
            "\"secret_file\": \"/secrets/photos-s3/AWS_SECRET_ACCESS_KEY\"",
            "mountPath: /secrets/photos-s3,",
            "\"name\": \"pictures\"",
            "--machines 3")
        .doesNotContain("kind: Secret");
  }

  @Test
  void onlyTheServersGetATokenAndOnlyOnRequest() {
    String mounted = "automountServiceAccountToken: true";
    assertThat(succeeds(helm("template", DECLARED))).doesNotContain(mounted);
    assertThat(succeeds(helm("template", "mountServiceAccountToken=true," + DECLARED)))
        .containsOnlyOnce(mounted);
  }

  @Test
  void whatAClusterRequiresReachesThePods() {
    String values =
        "serviceAccountName=storage,priorityClassName=high,podLabels.team=blue,"
            + "extraVolumes[0].name=ca,extraVolumes[0].secret.secretName=ldap,"
            + "extraVolumeMounts[0].name=ca,extraVolumeMounts[0].mountPath=/ca,"
            + "topologySpreadConstraints[0].topologyKey=zone,"
            + "affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].topologyKey=rack";
    String[] ofAllPods = {
      "serviceAccountName: \"storage\"", "priorityClassName: \"high\"", "team: blue"
    };
    assertThat(succeeds(helm("template", values, "-s", "templates/apply.yaml")))
        .contains(ofAllPods);
    assertThat(succeeds(helm("template", values, "-s", "templates/servers.yaml")))
        .contains(ofAllPods)
        .contains("\"secretName\":\"ldap\"", "\"mountPath\":\"/ca\"")
        .containsPattern("affinity: .*\"rack\".*\"kubernetes.io/hostname\"")
        .containsPattern("component\":\"server\".*\"topologyKey\":\"zone\"");
  }

  @Test
  void aPodGetsItsZoneFromALabelOrAList() {
    assertThat(succeeds(helm("template", "zones=null"))).doesNotContain("--zone");
    assertThat(succeeds(helm("template", "zones.label=topology.kubernetes.io/zone")))
        .contains("--zone=${ZONE:?", "metadata.labels['topology.kubernetes.io/zone']");
    assertThat(succeeds(helm("template", "replicas=3,zones.ofPods={a,b,a}")))
        .contains("zones=(a b a)", "--zone=${zones[");
  }

  @Test
  void andSoItGetsItsRegion() {
    assertThat(succeeds(helm("template", "regions=null"))).doesNotContain("--region");
    assertThat(succeeds(helm("template", "regions.label=topology.kubernetes.io/region")))
        .contains(
            "--region=${REGION:?", "name: REGION,", "labels['topology.kubernetes.io/region']");
    assertThat(succeeds(helm("template", "replicas=3,regions.ofPods={a,b,c},zones.label=rack")))
        .contains("regions=(a b c)", "--region=${regions[${POD##*-}]}", "--zone=${ZONE:?");
    assertThat(helm("template", "replicas=3,regions.ofPods={a,b}").output())
        .contains("regions.ofPods has 2 names for 3 pods");
    assertThat(helm("template", "regions.ofPods={a b}").exitCode()).isNotZero();
  }

  @Test
  void openShiftCanChooseTheUser() {
    String values =
        "podSecurityContext.runAsUser=null,podSecurityContext.runAsGroup=null,"
            + "podSecurityContext.fsGroup=null";
    assertThat(succeeds(helm("template", values)))
        .contains("\"runAsNonRoot\":true")
        .doesNotContain("10001");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "existingSecret=                 | existingSecret is missing",
        "replicas=2                      | choose 1, or 3 and more",
        "replicas=4,podsAreRemoved=3     | podsAreRemoved confirms 3 pods",
        "replicas=3,podsAreRemoved=4     | podsAreRemoved confirms 4 pods",
        "replica=3                       | replica",
        "replicas=3,zones.ofPods={a,b}   | 2 names for 3 pods",
        "zones.ofPods={a},zones.label=z  | choose one",
        "zones.ofPods={a b}              | ofPods",
        "podLabels.app\\.kubernetes\\.io/name=x | by which the chart finds its pods",
        "memory=512Mi                    | at least 1Gi",
        "users[0].name=a:b,users[0].key=x | would go into a ConfigMap"
      })
  void valuesThatCannotWorkAreRefused(String values, String reason) {
    MartletProcess.Finished refused = helm("template", values);
    assertThat(refused.exitCode()).isNotZero();
    assertThat(refused.output()).contains(reason);
  }

  private static MartletProcess.Finished helm(String command, String values, String... more) {
    assumeTrue(Files.isExecutable(HELM), "helm is not installed");
    List<String> words = new ArrayList<>(List.of(HELM.toString(), command, "helm/martlet"));
    words.addAll(List.of("--set", "existingSecret=martlet", "--set", values));
    words.addAll(List.of("--kube-version", "1.30.0"));
    words.addAll(List.of(more));
    return MartletProcess.run(words, HOME);
  }

  private static String succeeds(MartletProcess.Finished finished) {
    assertThat(finished.exitCode()).as(finished.output()).isZero();
    return finished.output();
  }
}
