package org.martlet.launcher.notices;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `martlet notices`, which the packages and the image run as they are built.
@Command(
    name = "notices",
    mixinStandardHelpOptions = true,
    description = "Write the licences of the libraries, and a bill of materials.",
    footer = {"", "martlet notices /tmp/martlet-notices"})
public final class NoticesCommand implements Callable<Integer> {
  @Parameters(
      paramLabel = "DIR",
      description = "Gets THIRD-PARTY-NOTICES.txt and martlet.cdx.json (CycloneDX).")
  private Path directory = Path.of("");

  @Override
  public Integer call() throws IOException {
    // The script runs martlet.jar, which lies among the others.
    Path jars = Path.of(System.getProperty("java.class.path")).toAbsolutePath().resolveSibling("");
    BillOfMaterials bill = BillOfMaterials.ofThisBuild();
    String notices = Notices.text(bill.libraries(), jars);
    Files.createDirectories(directory);
    Files.writeString(directory.resolve("THIRD-PARTY-NOTICES.txt"), notices);
    Files.writeString(
        directory.resolve("martlet.cdx.json"),
        bill.complete(System.getProperty("java.vendor"), Runtime.version().toString()));
    return 0;
  }
}
