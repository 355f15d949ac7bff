package org.martlet.control.where;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.martlet.common.fsck.FsckFinding.Kind;
import org.martlet.control.operator.Words;
import org.martlet.control.where.WhereReport.Copy;
import org.martlet.control.where.WhereReport.Listing;
import org.martlet.control.where.WhereReport.Row;

/// Explains the findings in words, and says whether anything needs attention.
final class Verdict {
  private final List<String> lines = new ArrayList<>();
  private boolean healthy = true;

  List<String> lines() {
    return List.copyOf(lines);
  }

  boolean healthy() {
    return healthy;
  }

  private void wrong(String line) {
    healthy = false;
    lines.add(line);
  }

  /// No replica of the bucket named its policy, and no device of the policy that was searched
  /// instead has the object.
  void policyGuessed(int asked) {
    wrong(
        "No replica of the bucket named its storage policy, so policy "
            + asked
            + " was searched. The object may be in another one: try --policy-index.");
  }

  /// What is wrong with the body comes before all else.
  void body(BodyVerdict body) {
    if (body.healthy()) {
      lines.addAll(body.lines());
      return;
    }
    wrongFirst(body.lines());
  }

  /// What is wrong with the parts or segments comes before all else.
  void content(WhereReport.Content content) {
    Kind trouble = content.trouble();
    if (trouble == null) {
      lines.add(
          "Its parts or segments are in place and sound: "
              + content.verified()
              + " were verified.");
    } else {
      wrongFirst(
          List.of(
              switch (trouble) {
                case DEGRADED ->
                    "A part or segment lacks a sound replica or fragment, but can be read: repair restores it.";
                case UNCHECKED ->
                    "Its parts or segments could not be checked. Bring back devices that are away.";
                case SEGMENT_MISSING -> "It CANNOT be read: one of its segments does not exist.";
                case PART_LOST -> "It CANNOT be read: one of its parts is lost.";
                case SEGMENT_LOST -> "It CANNOT be read: one of its segments is lost.";
                default -> "It CANNOT be read: its manifest is lost.";
              }));
    }
    if (content.skipped() > 0) {
      lines.add(
          "The time was too short to verify "
              + content.skipped()
              + " more. martlet fsck BUCKET --bytes verifies all.");
    }
  }

  private void wrongFirst(List<String> findings) {
    healthy = false;
    lines.replaceAll(line -> line.replace("; nothing to do.", "."));
    lines.addAll(0, findings);
  }

  /// @param copies judged
  static Verdict ofObject(List<Copy> copies, List<Row> rows) {
    Verdict verdict = new Verdict();
    verdict.object(copies);
    @Nullable Copy winner = ObjectSearch.winner(copies);
    if (winner != null) {
      verdict.rows(
          rows,
          winner.state().equals("live") ? "list it" : "no longer list it, since it is deleted",
          !winner.state().equals("live"));
    } else if (rows.stream().anyMatch(row -> Boolean.TRUE.equals(row.listed()))) {
      verdict.wrong("Its bucket lists it nevertheless.");
    }
    return verdict;
  }

  private void object(List<Copy> copies) {
    @Nullable Copy winner = ObjectSearch.winner(copies);
    long silent = copies.stream().filter(copy -> copy.state().equals("unknown")).count();
    if (winner == null) {
      wrong(
          silent == 0
              ? (copies.size() == 1
                  ? "The only device does not know it."
                  : "None of the " + copies.size() + " devices that were asked knows it.")
              : "None of the devices that answered knows it, but "
                  + silent
                  + " of "
                  + copies.size()
                  + " did not answer and may have it.");
      silentOnes(copies);
      return;
    }
    List<Copy> primaries = copies.stream().filter(copy -> copy.place().isPrimary()).toList();
    long right = primaries.stream().filter(Verdict::isRight).count();
    boolean deleted = winner.state().equals("deleted");
    if (right == primaries.size()) {
      lines.add(
          "%d of %d primaries have the newest state%s; nothing to do."
              .formatted(right, primaries.size(), deleted ? " (deleted)" : ""));
    } else {
      wrong(
          "%d of %d primaries have the newest state%s."
              .formatted(right, primaries.size(), deleted ? " (deleted)" : ""));
      primaries.stream().filter(copy -> !isRight(copy)).forEach(this::primary);
    }
    if (copies.stream().noneMatch(Verdict::isRight)) {
      wrong("NO sound replica of the newest state was found: ask all devices (--all).");
    }
    copies.stream().filter(copy -> !copy.place().isPrimary()).forEach(this::other);
    if (silent > 0 && right == primaries.size()) {
      silentOnes(copies);
    }
  }

  private void silentOnes(List<Copy> copies) {
    copies.stream()
        .filter(copy -> copy.state().equals("unknown"))
        .forEach(copy -> lines.add(copy.place().name() + " does not answer: " + copy.fault()));
  }

  static boolean isRight(Copy copy) {
    return copy.newest() && !Boolean.FALSE.equals(copy.sound());
  }

  private void primary(Copy copy) {
    String name = copy.place().name();
    if (copy.state().equals("unknown")) {
      lines.add(name + " does not answer: " + copy.fault());
    } else if (Boolean.FALSE.equals(copy.sound())) {
      lines.add(
          name
              + " has a damaged replica ("
              + String.join("; ", copy.damage())
              + "): the next read or audit quarantines it, and another replica restores it.");
    } else if (copy.clocks() == null) {
      lines.add(name + " lacks it: the next repair pass copies it there.");
    } else {
      lines.add(
          name
              + " has an older state ("
              + copy.state()
              + ", data "
              + Words.moment(copy.clocks().data())
              + "): the next repair pass brings it up to date.");
    }
  }

  private void other(Copy copy) {
    if (copy.clocks() == null) {
      return;
    }
    String name = copy.place().name() + " (" + copy.place().role() + ")";
    if (Boolean.FALSE.equals(copy.sound())) {
      wrong(name + " has a damaged replica: " + String.join("; ", copy.damage()));
      return;
    }
    lines.add(
        name
            + " has "
            + (copy.newest() ? "the newest state" : "an older state")
            + " although it is not a primary: it will hand it to the primaries, then drop it.");
  }

  private void rows(List<Row> rows, String right, boolean deleted) {
    if (rows.isEmpty()) {
      return;
    }
    long agree = rows.stream().filter(Row::agrees).count();
    String said = "%d of %d replicas of its listing %s".formatted(agree, rows.size(), right);
    if (agree == rows.size()) {
      lines.add(said + ".");
      return;
    }
    wrong(said + ".");
    for (Row row : rows) {
      if (!row.agrees()) {
        String problem = row.fault() == null ? " " + what(row, deleted) : ": " + row.fault();
        lines.add(row.place().name() + problem);
      }
    }
  }

  private static String what(Row row, boolean deleted) {
    Boolean listed = row.listed();
    if (deleted) {
      return "still lists it; the update is sent again until it arrives.";
    }
    if (listed == null || !listed) {
      return "does not list it yet; the update is sent again until it arrives.";
    }
    return "lists it with other values (size %s, ETag %s); replicas bring each other up to date."
        .formatted(row.size(), row.etag());
  }

  /// @param listings judged
  /// @param rows of a container in its account
  static Verdict ofListing(String kind, List<Listing> listings, List<Row> rows) {
    Verdict verdict = new Verdict();
    verdict.listing(kind, listings);
    boolean live =
        listings.stream().anyMatch(found -> found.agrees() && found.state().equals("live"));
    if (listings.stream().anyMatch(Listing::agrees)) {
      verdict.rows(rows, live ? "list it" : "no longer list it, since it is deleted", !live);
    }
    return verdict;
  }

  private void listing(String kind, List<Listing> listings) {
    if (listings.stream().noneMatch(Listing::agrees)) {
      wrong(
          "Of the "
              + listings.size()
              + " devices that were asked, none that answered has the "
              + kind
              + ".");
    }
    List<Listing> primaries = listings.stream().filter(found -> found.place().isPrimary()).toList();
    long agree = primaries.stream().filter(Listing::agrees).count();
    if (agree == primaries.size()) {
      lines.add("%d of %d primaries agree; nothing to do.".formatted(agree, primaries.size()));
      if (primaries.stream().map(Verdict::counts).distinct().count() > 1) {
        lines.add(
            "Their counts differ for the moment: buckets report to each of them at different"
                + " times. They agree again within a minute.");
      }
    } else if (listings.stream().anyMatch(Listing::agrees)) {
      wrong("%d of %d primaries have the last change.".formatted(agree, primaries.size()));
    }
    for (Listing found : primaries) {
      if (!found.agrees() && listings.stream().anyMatch(Listing::agrees)) {
        lines.add(found.place().name() + " " + why(found));
      }
    }
    listings.stream()
        .filter(found -> !found.place().isPrimary())
        .filter(found -> found.state().equals("live") || found.state().equals("deleted"))
        .forEach(
            found ->
                lines.add(
                    found.place().name()
                        + " ("
                        + found.place().role()
                        + ") has it although it is not a primary: it will hand it to the primaries,"
                        + " then drop it."));
  }

  private static String counts(Listing listing) {
    return listing.containers() + " " + listing.objects() + " " + listing.bytes();
  }

  private static String why(Listing listing) {
    return switch (listing.state()) {
      case "unknown" -> "does not answer: " + listing.fault();
      case "absent" -> "lacks it: the next repair pass copies it there.";
      default -> "differs: replication, or an update on its way, will bring it up to date.";
    };
  }
}
