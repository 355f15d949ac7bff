package org.martlet.bench;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.martlet.common.erasure.Codecs;
import org.martlet.common.erasure.ReedSolomon;
import org.martlet.common.erasure.Scheme;

/// Compares the Reed-Solomon code with ISA-L's, in turn, by the CPU time of one thread. It needs
/// `libisal.so.2`. Martlet gets heap and direct buffers in each call.
@SuppressWarnings("restricted")
public final class ErasureLoad {
  private static final int ROUNDS = 7;
  private static final long ROUND_NANOS = 40_000_000;

  private final Arena arena = Arena.global();
  private final SymbolLookup isal = SymbolLookup.libraryLookup("libisal.so.2", arena);

  private interface Step {
    void run() throws Throwable;
  }

  private ErasureLoad() {}

  public static void main(String[] arguments) throws Throwable {
    ErasureLoad load = new ErasureLoad();
    try (Codecs codecs = Codecs.fastest()) {
      long began = System.nanoTime();
      List<ReedSolomon> codes =
          Stream.of("2+2", "4+2", "8+3", "10+4").map(Scheme::parse).map(codecs::of).toList();
      for (int i = 0; i < 1200 && !codecs.usesVectors(); i++) {
        Thread.sleep(50);
      }
      System.out.printf(
          "vectors: %s after %.1f s; GB of the body per second:%n",
          codecs.usesVectors(), (System.nanoTime() - began) / 1e9);
      for (ReedSolomon code : codes) {
        load.compare(code, code.scheme().parity());
        load.compare(code, 1);
      }
    }
  }

  /// Encoding and decoding differ only in their factors, so this computes parity for both.
  private void compare(ReedSolomon code, int outputs) throws Throwable {
    Scheme scheme = code.scheme();
    int[] present = IntStream.range(0, scheme.data()).toArray();
    int[] wanted = IntStream.range(scheme.data(), scheme.data() + outputs).toArray();
    ByteBuffer[] in = units(scheme.data(), true);
    ByteBuffer[] out = units(outputs, true);
    ByteBuffer[] theirs = units(outputs, false);
    ReedSolomon.Decoder fastest = code.decoder(present, wanted);
    ReedSolomon.Decoder scalar = Codecs.scalar().of(scheme).decoder(present, wanted);
    List<Step> steps =
        List.of(
            () -> scalar.decode(in, out, Scheme.UNIT),
            () -> fastest.decode(in, out, Scheme.UNIT),
            isal(units(scheme.data(), false), theirs));
    double[][] rates = new double[steps.size()][ROUNDS];
    for (int round = 0; round < ROUNDS; round++) {
      for (int i = 0; i < steps.size(); i++) {
        rates[i][round] = perNano(steps.get(i)) * scheme.stripeSize();
      }
    }
    if (!Arrays.equals(out, theirs)) {
      throw new IllegalStateException("the parity of " + scheme + " differs from ISA-L's");
    }
    Arrays.stream(rates).forEach(Arrays::sort);
    System.out.printf(
        "%5s, %d computed: scalar %4.1f, Martlet %4.1f, ISA-L %4.1f%n",
        scheme, outputs, rates[0][ROUNDS / 2], rates[1][ROUNDS / 2], rates[2][ROUNDS / 2]);
  }

  private static double perNano(Step step) throws Throwable {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long began = threads.getCurrentThreadCpuTime();
    for (int steps = 16; ; steps += 16) {
      for (int i = 0; i < 16; i++) {
        step.run();
      }
      long took = threads.getCurrentThreadCpuTime() - began;
      if (took >= ROUND_NANOS) {
        return (double) steps / took;
      }
    }
  }

  /// With the same random bytes each time.
  private ByteBuffer[] units(int count, boolean mixed) {
    ByteBuffer[] units = new ByteBuffer[count];
    for (int i = 0; i < count; i++) {
      byte[] bytes = new byte[Scheme.UNIT];
      new Random(i).nextBytes(bytes);
      units[i] =
          mixed && i % 2 == 0
              ? ByteBuffer.wrap(bytes)
              : arena.allocate(bytes.length, 64).asByteBuffer().put(0, bytes);
    }
    return units;
  }

  private Step isal(ByteBuffer[] in, ByteBuffer[] out) throws Throwable {
    int k = in.length;
    int m = out.length;
    MemorySegment matrix = arena.allocate((long) (k + m) * k);
    MemorySegment tables = arena.allocate(32L * k * m, 64);
    function("gf_gen_cauchy1_matrix", ADDRESS, JAVA_INT, JAVA_INT).invokeExact(matrix, k + m, k);
    function("ec_init_tables", JAVA_INT, JAVA_INT, ADDRESS, ADDRESS)
        .invokeExact(k, m, matrix.asSlice((long) k * k), tables);
    MethodHandle encode =
        function("ec_encode_data", JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, ADDRESS, ADDRESS);
    MemorySegment from = addresses(in);
    MemorySegment to = addresses(out);
    return () -> {
      encode.invokeExact(Scheme.UNIT, k, m, tables, from, to);
    };
  }

  private MethodHandle function(String name, MemoryLayout... parameters) {
    return Linker.nativeLinker()
        .downcallHandle(isal.findOrThrow(name), FunctionDescriptor.ofVoid(parameters));
  }

  private MemorySegment addresses(ByteBuffer[] units) {
    MemorySegment addresses = arena.allocate(ADDRESS, units.length);
    for (int i = 0; i < units.length; i++) {
      addresses.setAtIndex(ADDRESS, i, MemorySegment.ofBuffer(units[i]));
    }
    return addresses;
  }
}
