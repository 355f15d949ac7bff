package org.martlet.common.runtime;

import java.util.Properties;
import java.util.stream.LongStream;

/// The seeds that a simulation tries. With the tags `short` and `simulations`, its class runs with
/// a few in the gate, and with all in that suite.
///
/// `-Dsim.seed=N` replays one, `-Dsim.seeds=N` sets their number, and `-Dsim.further=N` adds a
/// whole run that begins at N.
public final class Seeds {
  private Seeds() {}

  /// @param few for the gate; enough for every case that the simulation expects to meet
  public static int count(int few, int all) {
    return Boolean.getBoolean("sim.few") ? few : all;
  }

  public static long[] from(long first, int few, int all) {
    return choose(System.getProperties(), first, count(few, all), all);
  }

  static long[] choose(Properties options, long first, int usual, int all) {
    String one = options.getProperty("sim.seed");
    String many = options.getProperty("sim.seeds", one == null ? Integer.toString(usual) : "1");
    String further = options.getProperty("sim.further");
    return LongStream.concat(
            run(one == null ? first : Long.parseLong(one), Long.parseLong(many)),
            further == null ? LongStream.empty() : run(Long.parseLong(further), all))
        .toArray();
  }

  private static LongStream run(long first, long count) {
    return LongStream.range(first, first + count);
  }
}
