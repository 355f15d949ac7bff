package org.martlet.control.recon;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.disk.RealDisk;

@Tag("slow")
final class DiskUsesTest {
  private static final Duration SHORT = Duration.ofSeconds(5);

  @TempDir private Path root = Path.of("");

  private final AtomicLong nanos = new AtomicLong();

  private DiskUses uses(DiskUses.MountCheck check, Duration patience, String... names) {
    return new DiskUses(root, List.of(names), new RealDisk(), check, nanos::get, patience);
  }

  @Test
  void tellsSizeAndUseOfADiskThatIsThere() throws IOException {
    Files.createDirectory(root.resolve("d1"));
    DiskUse use =
        uses(Files::isDirectory, Duration.ofSeconds(60), "d1").measure().join().getFirst();
    assertThat(use.isWell()).isTrue();
    assertThat(use.total()).isPositive();
    assertThat(use.usage())
        .returns(true, NodeReport.Usage::mounted)
        .returns(use.usable(), NodeReport.Usage::avail);
    assertThat(use.usage().used()).isEqualTo(use.total() - use.usable());
  }

  @Test
  void tellsADiskThatIsNotMountedWithoutFigures() {
    DiskUse use = uses(device -> false, Duration.ofSeconds(60), "d1").measure().join().getFirst();
    assertThat(use.unmounted()).isEqualTo(new DiskUse.Unmounted("d1", false));
    assertThat(use.usage()).isEqualTo(new NodeReport.Usage("d1", false, "", "", ""));
  }

  @Test
  void doesNotTakeTheNameOfARemovedLinkForTheDisksDirectory() {
    DiskUse use = uses(device -> false, Duration.ofSeconds(60), "d1").measure().join().getFirst();
    assertThat(use.place()).isEqualTo(DiskUse.Place.UNKNOWN);
  }

  @Test
  void tellsAFaultInPlaceOfWhetherItIsMounted() {
    DiskUses uses =
        uses(
            device -> {
              throw new IOException("input/output error");
            },
            Duration.ofSeconds(60),
            "d1");
    assertThat(uses.measure().join().getFirst().unmounted())
        .returns("java.io.IOException: input/output error", DiskUse.Unmounted::mounted);
  }

  @Test
  void aDiskThatHangsCostsOneThreadAndNotTheOthersAnswers() {
    CountDownLatch hanging = new CountDownLatch(1);
    AtomicInteger asked = new AtomicInteger();
    DiskUses uses =
        uses(
            device -> {
              if (device.endsWith("bad")) {
                asked.incrementAndGet();
                awaitQuietly(hanging);
              }
              return false;
            },
            SHORT,
            "bad",
            "good");
    List<CompletableFuture<List<DiskUse>>> looks = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      nanos.addAndGet(Duration.ofSeconds(5).toNanos());
      looks.add(uses.measure());
    }
    for (CompletableFuture<List<DiskUse>> look : looks) {
      assertThat(look.join().get(0).fault()).contains("does not answer");
      assertThat(look.join().get(1).fault()).isNull();
    }
    hanging.countDown();
    assertThat(asked).hasValue(1);
  }

  @Test
  void aMeasureIsGoodForASecondHoweverManyAsk() {
    AtomicInteger asked = new AtomicInteger();
    DiskUses uses = uses(device -> asked.incrementAndGet() < 0, Duration.ofSeconds(60), "d1");
    for (int i = 0; i < 10; i++) {
      uses.measure().join();
    }
    assertThat(asked).hasValue(1);
    nanos.addAndGet(Duration.ofSeconds(2).toNanos());
    uses.measure().join();
    assertThat(asked).hasValue(2);
  }

  private static void awaitQuietly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
