package org.martlet.launcher.notices;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.io.Resources;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.martlet.control.operator.UserMistake;
import org.martlet.launcher.notices.BillOfMaterials.Library;

/// The third-party notices: a list of all jars, and each of their licence texts once.
final class Notices {
  private static final Pattern LEGAL_FILE =
      Pattern.compile("(?i)(.*/)?([\\w-]*-)?(licen[cs]e|notice|copying|ofl)[^/]*(?<!\\.class)");

  /// Martlet's own licence, whose text lies beside the notices.
  private static final String APACHE = "Apache-2.0";

  private static final String HEAD =
      """
      Third-party notices of Martlet

      Martlet is under the Apache License 2.0, whose text is in the file LICENSE. It comes with the
      jars that are listed below. Their licence texts and notices follow the list. The tarball and
      the Debian package leave out parts of some jars that Martlet does not use. The jar of the
      console contains Preact, which Jason Miller has published under the MIT License.

      Packages and images also contain a Java runtime, which is under the GNU General Public License
      2.0 with the Classpath Exception. Its licences are in its directory "legal", and its file
      "release" names its version and its sources. The programs of an image's operating system have
      their licences in /usr/share/doc.

      """;

  private Notices() {}

  /// @param jars the directory of the libraries and of `martlet.jar`
  /// @throws UserMistake if the notices would not cover a jar
  static String text(List<Library> libraries, Path jars) throws IOException {
    checkAllAreListed(libraries, jars);
    StringBuilder notices = new StringBuilder(HEAD);
    SetMultimap<String, String> jarsByText = LinkedHashMultimap.create();
    for (Library library : libraries.stream().sorted(Comparator.comparing(Library::jar)).toList()) {
      List<String> texts = texts(library, jars.resolve(library.jar()));
      if (texts.isEmpty() && !library.licences().contains(APACHE)) {
        throw new UserMistake(
            "%s has no text of its licence %s; add %s.txt to the resources of %s"
                .formatted(
                    library.jar(),
                    library.licences(),
                    library.group(),
                    Notices.class.getPackageName()));
      }
      texts.forEach(text -> jarsByText.put(text, library.jar()));
      String licences = String.join(", ", library.licences());
      notices.append("%s: %s %s".formatted(library.jar(), licences, library.website()).strip());
      notices.append('\n');
    }
    String rule = "=".repeat(100);
    for (String text : jarsByText.keySet()) {
      String names = String.join("\n", jarsByText.get(text));
      notices.append(String.join("\n", "", rule, names, rule, "", text, ""));
    }
    return notices.toString();
  }

  private static void checkAllAreListed(List<Library> libraries, Path jars) throws IOException {
    List<String> listed = libraries.stream().map(Library::jar).toList();
    try (Stream<Path> files = Files.list(jars)) {
      List<String> others =
          files
              .map(file -> file.getFileName().toString())
              .filter(name -> !name.equals("martlet.jar") && !listed.contains(name))
              .sorted()
              .toList();
      if (!others.isEmpty()) {
        throw new UserMistake(
            "%s has files that are no part of this build; remove them: %s"
                .formatted(jars, String.join(" ", others)));
      }
    }
  }

  private static List<String> texts(Library library, Path jar) throws IOException {
    List<String> texts = new ArrayList<>();
    URL supplement = Notices.class.getResource(library.group() + ".txt");
    if (supplement != null) {
      texts.add(Resources.toString(supplement, UTF_8));
    }
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        if (LEGAL_FILE.matcher(entry.getName()).matches()) {
          try (InputStream in = zip.getInputStream(entry)) {
            texts.add(new String(in.readAllBytes(), UTF_8));
          }
        }
      }
    }
    return texts.stream().map(text -> text.replace("\r\n", "\n").strip()).toList();
  }
}
