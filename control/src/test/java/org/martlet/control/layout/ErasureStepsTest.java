package org.martlet.control.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.martlet.control.layout.Layouts.NOW;
import static org.martlet.control.layout.Layouts.TERABYTE;
import static org.martlet.control.layout.Layouts.applied;
import static org.martlet.control.layout.Layouts.at;
import static org.martlet.control.layout.Layouts.machine;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;

class ErasureStepsTest {
  private static final StoragePolicies OF_FILE = StoragePolicies.single(Consistency.STRONG);
  private static final Scheme FOUR_TWO = new Scheme(4, 2);
  private static final Layout THREE = applied(joined("3 3 3"));
  private static final Layout CODED = applied(wish("4+2").in(THREE, OF_FILE));

  /// Machines with so many disks of a terabyte, and small rings that have only the first.
  private static Layout joined(String disks) {
    List<Integer> counts = Stream.of(disks.split(" ")).map(Integer::valueOf).toList();
    Layout layout = Layout.first(equal(1, counts.getFirst()), 6);
    for (int number = 2; number <= counts.size(); number++) {
      layout = layout.with(equal(number, counts.get(number - 1)));
    }
    return layout;
  }

  private static Member equal(int number, int disks) {
    return machine(number, "", IntStream.generate(() -> 1).limit(disks).toArray());
  }

  private static ErasureWish wish(String scheme) {
    return wish(scheme, null, null, false);
  }

  private static ErasureWish wish(String scheme, String name, Integer replicas, boolean keep) {
    return new ErasureWish(
        Scheme.parse(scheme),
        Optional.ofNullable(name),
        Optional.empty(),
        Optional.of(true),
        Optional.ofNullable(replicas),
        keep);
  }

  private static StoragePolicies policies(Layout layout) {
    return AddedPolicy.join(OF_FILE, layout.policies(), Consistency.STRONG);
  }

  private static LayoutRing fragments(Layout layout) {
    return layout.ring("fragments-1").orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "3,",
    "4,2+2",
    "12,8+3",
    "6 6,2+2",
    "1 1 1,",
    "4 2 2,4+2",
    "3 3 3 3,8+3",
    "3 3 3 3 3,3+2",
    "2 2 2 2 2 2,8+3"
  })
  void theOfferFitsTheMachinesAndDisks(String disks, String scheme) {
    assertThat(SchemeOffer.best(joined(disks)).map(offer -> offer.scheme().toString()))
        .isEqualTo(Optional.ofNullable(scheme));
  }

  @Test
  void theOfferNamesItsRoomAndWhatItSurvives() {
    assertThat(SchemeOffer.best(joined("1 1 1 1 1 1")))
        .contains(new SchemeOffer(FOUR_TWO, 4 * TERABYTE, 2));
    assertThat(SchemeOffer.best(joined("6"))).contains(new SchemeOffer(FOUR_TWO, 4 * TERABYTE, 0));
  }

  @ParameterizedTest
  @CsvSource({
    "5,needs 6 disks",
    "6 6,take only 4. Add machines first. A scheme that fits now is 2+2",
    "4 4 1,disks to the small ones"
  })
  void aSchemeThatDoesNotFitIsRefused(String disks, String message) {
    assertThatThrownBy(() -> wish("4+2").in(joined(disks), OF_FILE)).hasMessageContaining(message);
  }

  @Test
  void zonesThatWouldCrowdOneMachineAreRefused() {
    Layout twoZones = joined("3").with(machine(2, "b", 1, 1, 1)).with(machine(3, "b", 1, 1, 1));
    Location b = new Location(Optional.of("b"), Optional.empty());
    Layout moved = b.applyTo(b.applyTo(CODED, at(2)), at(3));

    assertThatThrownBy(() -> wish("4+2").in(twoZones, OF_FILE)).hasMessageContaining("3 fragments");
    assertThatThrownBy(() -> Steps.check(moved, NOW)).hasMessageContaining("3 fragments");
  }

  @Test
  void aLargeMachineGetsNoMoreThanTheParity() {
    Layout large = CODED.with(machine(4, "", 20, 20, 20, 20));

    assertThat(Steps.all(large, NOW))
        .isNotEmpty()
        .allMatch(step -> SchemeFit.mostOnMachine(fragments(step)) == 2);
  }

  @Test
  void aPolicyOpensOnlyAfterAllRecordsHaveTheirReplicas() {
    Layout wished = wish("6+3").in(THREE, OF_FILE);
    List<Layout> steps = Steps.all(wished, NOW);
    Layout closed = steps.get(steps.size() - 2);

    assertThat(closed.objects().replicas()).isEqualTo(5);
    assertThat(policies(closed).byDefault().index()).isZero();
    assertThat(policies(closed).ofClass("STANDARD_IA")).isEmpty();
    assertThat(policies(closed).find("ec-6-3").orElseThrow().deprecated()).isTrue();
    assertThat(policies(steps.getLast()).ofClass("STANDARD_IA"))
        .contains(policies(steps.getLast()).byDefault());
    assertThat(Outage.ofMachine(steps.getLast())).isEqualTo(new Outage(0, 0));
  }

  @Test
  void theOperatorChoosesTheReplicasOfRecordsButNotTooFew() {
    assertThat(wish("4+2", null, 5, true).in(CODED, OF_FILE).rings())
        .extracting(ring -> ring.name() + " " + (int) ring.wantedReplicas())
        .containsExactly("account 5", "container 5", "fragments-1 6", "object 3", "object-1 5");
    assertThatThrownBy(() -> wish("4+2", null, 2, false).in(THREE, OF_FILE))
        .hasMessageContaining("at least 3 replicas");
    assertThatThrownBy(() -> CODED.wanting(2)).hasMessageContaining("at least 3 replicas");
  }

  private static Layout raised(Layout stored, String scheme, boolean firstPolicyIsUnused) {
    Layout wished = wish(scheme).in(stored, OF_FILE);
    return applied(FiveReplicas.raised(stored, wished, () -> firstPolicyIsUnused));
  }

  private static List<String> replicas(Layout layout) {
    return layout.rings().stream().map(ring -> ring.name() + " " + (int) ring.replicas()).toList();
  }

  @ParameterizedTest
  @CsvSource({"1 1 1 1 1,3+2", "2 2 2 2 2 2,4+2", "2 2 2 2 2 2,8+3"})
  void fiveMachinesServeWithADeadDiskAndARestartingMachine(String disks, String scheme) {
    Layout stored = applied(joined(disks));

    assertThat(Outage.ofDiskAndMachine(applied(wish(scheme).in(stored, OF_FILE))))
        .extracting(Outage::withoutMajority)
        .isNotEqualTo(0.0);
    assertThat(Outage.ofDiskAndMachine(raised(stored, scheme, true))).isEqualTo(new Outage(0, 0));
  }

  @Test
  void aMachineWithAllTheParityCannotBeAwayWithADeadDisk() {
    Layout layout = raised(applied(joined("2 2 2 2 2")), "4+2", true);

    assertThat(Outage.ofDiskAndMachine(layout, layout.objects())).isEqualTo(new Outage(0, 0));
    assertThat(Outage.ofDiskAndMachine(layout).withoutMajority()).isPositive();
  }

  @Test
  void replicatedBucketsGetNoFurtherReplicasUnasked() {
    Layout layout = raised(applied(joined("1 1 1 1 1")), "3+2", false);

    assertThat(replicas(layout))
        .containsExactly("account 5", "container 5", "fragments-1 5", "object 3", "object-1 5");
    assertThat(Outage.ofDiskAndMachine(layout).withoutMajority()).isPositive();
    assertThat(replicas(raised(applied(joined("1 1 1 1 1")), "2+1", true)))
        .allMatch(ring -> ring.endsWith(" 3"));
  }

  @Test
  void theFifthMachineRaisesTheReplicasOnceAndThePlanSaysOfWhat() {
    Layout four = CODED.with(equal(4, 3));
    assertThat(FiveReplicas.raised(four, four, () -> true)).isSameAs(four);

    Layout five = four.with(equal(5, 3));
    assertThat(Pending.of(FiveReplicas.raised(five, five, () -> true)).lines())
        .contains(
            "keep 5 replicas of listings",
            "keep 5 replicas of the records and small objects of ec-4-2",
            "keep 5 replicas of users, keys, and all objects in buckets of the first policy");

    Layout six = applied(five).with(equal(6, 3));
    assertThat(FiveReplicas.raised(six, six, () -> true)).isSameAs(six);
  }

  @Test
  void aWishCanBeRepeatedButChangesNoScheme() {
    assertThat(LayoutFormat.same(wish("4+2").in(CODED, OF_FILE), CODED)).isTrue();
    assertThatThrownBy(() -> wish("2+2", "EC-4-2", null, false).in(CODED, OF_FILE))
        .hasMessageContaining("never change");
    assertThatThrownBy(() -> wish("2+2", "policy-0", null, false).in(CODED, OF_FILE))
        .hasMessageContaining("same name");
    assertThat(policies(applied(wish("2+2").in(CODED, OF_FILE))).byDefault().storageClass())
        .contains("EC_2_2");
  }

  @ParameterizedTest
  @EnumSource(names = {"DRAINING", "LOST"})
  void aMachineThatTheSchemeNeedsLeavesOnlyForAnother(Presence presence) {
    Layout leaving = CODED.changing(at(1), one -> one.with(presence));
    assertThatThrownBy(() -> Steps.check(leaving, NOW)).hasMessageContaining("Add machines first");

    Layout replaced = leaving.with(equal(4, 2));
    Steps.check(replaced, NOW);
    assertThat(applied(replaced).members()).hasSize(3);
    assertThat(Outage.ofMachine(applied(replaced))).isEqualTo(new Outage(0, 0));
  }

  @Test
  void afterTheLossOfMostMachinesFragmentsWaitWhileReplicasMove() {
    Layout lost =
        CODED
            .changing(at(1), one -> one.with(Presence.LOST))
            .changing(at(2), one -> one.with(Presence.LOST));
    Layout forced = applied(lost);

    assertThat(Forecast.of(lost, List.of(forced), Map.of()).lost()).isEqualTo(1);
    assertThat(forced.objects().ring().devices()).hasSize(3);
    assertThat(fragments(forced)).isSameAs(fragments(CODED));
    assertThat(Steps.isUrgent(forced)).isFalse();
    assertThat(Pending.of(applied(forced.with(equal(4, 2)).with(equal(5, 2)))).lines()).isEmpty();
  }

  @Test
  void aLoneMachineGrowsOnceEnoughOthersHaveJoined() {
    Layout two = ErasureWish.founding(joined("6"), FOUR_TWO, NOW).with(equal(2, 2));
    assertThatThrownBy(() -> Steps.check(two, NOW)).hasMessageContaining("Add machines first");

    Layout three = two.with(equal(3, 2));
    Steps.check(three, NOW);
    assertThat(Outage.ofMachine(applied(three))).isEqualTo(new Outage(0, 0));
  }

  @Test
  void serversAtOneAddressAreOneMachineAsTheyAreForUploads() {
    Member beside =
        Member.of(
            "10.0.0.2", new Ports(6300, 6301, 6302), Optional.empty(), "", equal(2, 2).disks());

    assertThatThrownBy(() -> wish("4+2").in(joined("2 2").with(beside), OF_FILE))
        .hasMessageContaining("these 2 machines take only 4");
    assertThatThrownBy(() -> Steps.check(CODED.with(beside), NOW))
        .hasMessageContaining("would not survive the loss of one machine");
  }

  @Test
  void aRepeatedWishKeepsTheReplicasThatTheOperatorChose() {
    Layout four = applied(wish("6+3", null, 4, false).in(THREE, OF_FILE));

    assertThat(Pending.of(wish("6+3").in(four, OF_FILE)).lines()).isEmpty();
  }

  @Test
  void aSchemeOfTheFileGetsASecondPolicyOnlyByName() {
    var ofFile =
        new StoragePolicies(
            List.of(
                OF_FILE.byDefault(),
                new StoragePolicy(1, "ec", false, false).withErasure(FOUR_TWO)));

    assertThatThrownBy(() -> wish("4+2").in(THREE, ofFile))
        .hasMessageContaining("the policy ec of cluster.toml");
    assertThat(wish("4+2", "more", null, false).in(THREE, ofFile).policies()).hasSize(1);
  }

  @Test
  void theSuccessorOfADeadMachineRebuildsWithinItsOwnBudget() {
    Layout replaced =
        applied(wish("4+2").in(applied(joined("1 1 1 1 1 1")), OF_FILE))
            .changing(at(1), one -> one.with(Presence.LOST))
            .with(equal(7, 1));

    assertThat(Forecast.of(replaced, Steps.all(replaced, NOW), Map.of("fragments-1", TERABYTE)))
        .isEqualTo(new Forecast(TERABYTE, TERABYTE, 0));
  }
}
