package org.martlet.cli.where;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.Words;
import org.martlet.control.where.ObjectSearch;
import org.martlet.control.where.WhereReport;
import org.martlet.ringbuilder.cli.Paint;

/// The output of `martlet where`: the verdict comes first.
record WhereSheet(WhereReport report, Paint paint) {

  String text() {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < report.verdict().size(); i++) {
      String indent = i == 0 ? "" : "  ";
      String line = Sheet.wrapped(indent, report.verdict().get(i), indent + "  ").stripTrailing();
      String coloured = report.healthy() ? paint.green(line) : paint.yellow(line);
      text.append(i == 0 ? coloured : line).append('\n');
    }
    if (report.notFound()) {
      return text.toString();
    }
    Sheet sheet = new Sheet();
    Map<String, String> rows = new LinkedHashMap<>();
    rows.put("hash", report.hash());
    rows.put("policy", report.policy() == null ? "" : Integer.toString(report.policy()));
    rows.put(
        "partition",
        report.partition() + " of ring " + report.ring() + ", version " + report.ringVersion());
    Optional.ofNullable(ObjectSearch.winner(report.copies()))
        .map(WhereReport.Copy::form)
        .map(WhereReport.Form::storageClass)
        .ifPresent(name -> rows.put("storage class", name));
    Optional.ofNullable(report.content())
        .map(WhereReport.Content::size)
        .ifPresent(
            size -> rows.put("size", size + " bytes; the replicas are those of its manifest"));
    WhereReport.Body body = report.body();
    if (body != null) {
      rows.put(
          "body",
          "%s in policy %d, partition %d of ring %s"
              .formatted(body.id(), body.policy(), body.partition(), body.ring()));
    }
    sheet.section(Sheet.shown(report.path())).rows(rows);
    if (!report.copies().isEmpty()) {
      sheet.section("Replicas").table(copies());
    }
    if (body != null) {
      sheet.section("Fragments").table(fragments(body));
    }
    if (!report.listings().isEmpty()) {
      sheet.section("Replicas").table(listings());
    }
    if (!report.rows().isEmpty()) {
      sheet.section("Listed").table(rows());
    }
    return text.append('\n').append(sheet).toString();
  }

  private static List<String> place(WhereReport.Place place) {
    return List.of(
        place.role(), place.node(), place.device(), "r" + place.region() + "z" + place.zone());
  }

  private List<List<String>> copies() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        List.of(
            "role",
            "node",
            "device",
            "zone",
            "state",
            "newest",
            "checked",
            "data",
            "metadata",
            "size",
            "ETag",
            "kept"));
    for (WhereReport.Copy copy : report.copies()) {
      List<String> row = new ArrayList<>(place(copy.place()));
      WhereReport.Clocks clocks = copy.clocks();
      row.add(copy.state().equals("unknown") ? "NO ANSWER" : copy.state());
      row.add(clocks == null ? "-" : copy.newest() ? "newest" : "OLDER");
      row.add(copy.sound() == null ? "-" : copy.sound() ? "sound" : "DAMAGED");
      row.add(clocks == null ? "-" : clocks.data());
      row.add(
          clocks == null ? "-" : clocks.metadata().equals(clocks.data()) ? "=" : clocks.metadata());
      row.add(copy.size() == null ? "-" : Long.toString(copy.size()));
      row.add(Objects.requireNonNullElse(copy.etag(), "-"));
      row.add(Objects.requireNonNullElse(copy.kept(), "-"));
      rows.add(row);
    }
    return rows;
  }

  private static List<List<String>> fragments(WhereReport.Body body) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("role", "node", "device", "zone", "fragment", "checked", "size", "kept"));
    for (WhereReport.Fragment one : body.fragments()) {
      List<String> row = new ArrayList<>(place(one.place()));
      row.add(one.fault() != null ? "NO ANSWER" : Objects.toString(one.index(), "absent"));
      row.add(one.index() == null ? "-" : one.verified() ? "sound" : "DAMAGED");
      row.add(one.index() == null ? "-" : Long.toString(body.fragmentBytes()));
      row.add(Objects.requireNonNullElse(one.kept(), "-"));
      rows.add(row);
    }
    return rows;
  }

  private List<List<String>> listings() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        List.of(
            "role", "node", "device", "zone", "state", "buckets", "objects", "bytes", "put",
            "deleted", "changed", "agrees"));
    for (WhereReport.Listing listing : report.listings()) {
      List<String> row = new ArrayList<>(place(listing.place()));
      boolean known = listing.state().equals("live");
      row.add(listing.state().equals("unknown") ? "NO ANSWER" : listing.state());
      row.add(listing.containers() == null || !known ? "-" : Words.count(listing.containers()));
      row.add(known ? Words.count(listing.objects()) : "-");
      row.add(known ? Words.count(listing.bytes()) : "-");
      row.add(Objects.requireNonNullElse(listing.put(), "-"));
      row.add(Objects.requireNonNullElse(listing.deleted(), "-"));
      row.add(Objects.requireNonNullElse(listing.changed(), "-"));
      row.add(listing.agrees() ? "yes" : "-");
      rows.add(row);
    }
    return rows;
  }

  private List<List<String>> rows() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("role", "node", "device", "zone", "listed", "size", "ETag", "objects", ""));
    for (WhereReport.Row found : report.rows()) {
      List<String> row = new ArrayList<>(place(found.place()));
      row.add(found.listed() == null ? "NO ANSWER" : found.listed() ? "yes" : "no");
      row.add(found.size() == null ? "-" : Long.toString(found.size()));
      row.add(Objects.requireNonNullElse(found.etag(), "-"));
      row.add(found.objects() == null ? "-" : Long.toString(found.objects()));
      row.add(found.listed() == null ? "-" : found.agrees() ? "agrees" : "DIFFERS");
      rows.add(row);
    }
    return rows;
  }
}
