package org.martlet.control.status;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.martlet.control.operator.Words;
import org.martlet.control.status.ClusterStatus.PolicyCopies;

/// Says how many copies of the objects are online, and what the next loss would mean.
record CopyWords(List<PolicyCopies> policies) {
  private static final List<String> NUMBERS = List.of("no", "one", "two", "three", "four", "five");
  private static final double LITTLE = 0.001;

  /// The partitions with the fewest copies.
  ///
  /// @param share of the policy's partitions
  private record Fewest(PolicyCopies policy, int copies, double share) {
    static Fewest of(PolicyCopies policy, List<Long> counts) {
      int copies = fewest(counts);
      double all = counts.stream().mapToLong(Long::longValue).sum();
      return new Fewest(policy, copies, counts.get(copies) / all);
    }
  }

  /// The least number of copies that a partition has.
  ///
  /// @param counts how many partitions have 0, 1, 2 … copies
  static int fewest(List<Long> counts) {
    int copies = 0;
    while (copies < counts.size() - 1 && counts.get(copies) == 0) {
      copies++;
    }
    return copies;
  }

  private Optional<Fewest> worst(Function<PolicyCopies, List<Long>> counts) {
    return policies.stream()
        .map(policy -> Fewest.of(policy, counts.apply(policy)))
        .min(
            Comparator.comparingInt(Fewest::copies)
                // One copy of one hides nothing; one of several is a loss.
                .thenComparing(one -> one.policy().online().size() == 2)
                .thenComparing(Comparator.comparingDouble(Fewest::share).reversed()));
  }

  /// How many copies are online.
  String now() {
    Fewest worst = worst(PolicyCopies::online).orElseThrow();
    int most = worst.policy().online().size() - 1;
    if (worst.copies() == 0 && worst.share() == 1) {
      return "No object" + which(worst) + " has a replica online.";
    }
    if (worst.copies() < Math.min(2, most)) {
      return objects(worst)
          + (worst.copies() == 0 ? " no replica online." : " only one replica online.");
    }
    boolean same =
        policies.stream()
            .map(policy -> Fewest.of(policy, policy.online()))
            .allMatch(one -> one.copies() == worst.copies() && one.share() == 1);
    return "Every object has " + copies(worst.copies()) + (same ? " online." : " or more online.");
  }

  /// How many are left if one more machine stops. Empty if none is online now.
  String later() {
    Fewest worst = worst(PolicyCopies::afterStop).orElseThrow();
    String machine = worst.policy().machine();
    if (machine == null) {
      return "";
    }
    if (worst.copies() >= 2) {
      return "If a machine stops, every object still has " + copies(worst.copies()) + " or more.";
    }
    if (worst.copies() == 0 && worst.share() == 1) {
      boolean all =
          policies.stream()
              .map(policy -> Fewest.of(policy, policy.afterStop()))
              .allMatch(
                  one ->
                      one.copies() == 0
                          && one.share() == 1
                          && machine.equals(one.policy().machine()));
      return "All replicas"
          + (all ? "" : which(worst))
          + " that are online are on one machine."
          + afterOneDisk(worst.policy());
    }
    String objects = objects(worst);
    return "If %s stops, %s %s."
        .formatted(
            machine,
            objects.substring(0, 1).toLowerCase(Locale.ROOT) + objects.substring(1),
            worst.copies() == 0 ? "no replica online" : "only one replica left");
  }

  /// Nothing for three replicas or more.
  private static String afterOneDisk(PolicyCopies policy) {
    return switch (policy.online().size() - 1) {
      case 1 -> " With one replica, objects are lost if their disk is.";
      case 2 ->
          " With two, objects survive the loss of a disk, but lack a majority until it is replaced.";
      default -> "";
    };
  }

  private static String copies(int number) {
    String word = number < NUMBERS.size() ? NUMBERS.get(number) : Integer.toString(number);
    return word + (number == 1 ? " replica" : " replicas");
  }

  /// The objects concerned, with a verb: `4.2 % of the objects have`.
  private String objects(Fewest fewest) {
    String which = which(fewest);
    if (fewest.share() == 1) {
      return "Every object" + which + " has";
    }
    String share =
        fewest.share() < LITTLE
            ? "Less than 0.1 %"
            : Words.percent(Math.min(fewest.share(), 0.999));
    return share + " of the objects" + which + " have";
  }

  private String which(Fewest fewest) {
    return policies.size() == 1 ? "" : " in policy " + fewest.policy().name();
  }
}
