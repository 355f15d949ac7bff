package org.martlet.control.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.control.operator.UserMistake;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the directories of a command line, in which `d{1...4}` stands for four, as at MinIO. A
/// directory that does not exist is created, so no other notation may pass for a name.
public final class DiskPatterns {
  private static final Logger LOG = LoggerFactory.getLogger(DiskPatterns.class);
  private static final int MAX_DISKS = 1_000;
  private static final Pattern RANGE = Pattern.compile("\\{([0-9]{1,6})\\.{2,3}([0-9]{1,6})}");
  private static final Pattern URL = Pattern.compile("(?i)https?:/.*");
  private static final Pattern UNEXPANDED = Pattern.compile("^~|[{}*?\\[$,\u2026]|\\s/");

  private DiskPatterns() {}

  /// @throws UserMistake if one is no directory of this machine, and no range of them
  public static List<Path> expand(List<Path> given) throws IOException {
    List<Path> all = new ArrayList<>();
    for (Path path : given) {
      add(path, all);
    }
    return all;
  }

  private static void add(Path path, List<Path> all) throws IOException {
    String name = path.toString();
    Matcher range = RANGE.matcher(name);
    boolean isRange = !URL.matcher(name).matches() && range.find();
    // Earlier releases took a range for a name, and that directory has the data.
    if (isRange && Disks.isDevice(path)) {
      LOG.warn("{} is one disk with that name, and no range. For more: martlet disk add", name);
    } else if (isRange) {
      int first = Integer.parseInt(range.group(1));
      int last = Integer.parseInt(range.group(2));
      if (first > last) {
        throw new UserMistake(name + ": a range must begin with its smaller number");
      }
      int width = range.group(1).startsWith("0") ? range.group(1).length() : 1;
      for (int i = first; i <= last; i++) {
        String number = "0".repeat(Math.max(0, width - Integer.toString(i).length())) + i;
        add(Path.of(name.substring(0, range.start()) + number + name.substring(range.end())), all);
      }
      return;
    }
    if (!Files.exists(path)) {
      refuseNotation(name);
    }
    all.add(path);
    if (all.size() > MAX_DISKS) {
      throw new UserMistake("these are more than " + MAX_DISKS + " disks: check the ranges");
    }
  }

  private static void refuseNotation(String name) {
    if (URL.matcher(name).matches()) {
      throw new UserMistake(
          "name only the directories of this machine, and no URLs. For several machines: martlet cluster init on the first, and martlet cluster join on the others");
    }
    if (UNEXPANDED.matcher(name).find()) {
      throw new UserMistake(
          "there is no directory \"%s\": give each disk as an argument of its own, or a range such as d{1...4}. If that is really its name, create it first"
              .formatted(name));
    }
  }
}
