package org.martlet.cli.options;

import java.time.Duration;
import org.martlet.common.config.DurationText;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Converters for options that hold a number. Those for time also take a duration with its unit.
public final class Numbers {
  private Numbers() {}

  /// `90` or `1min30s`. A part of a second counts as a whole one.
  public static final class WholeSeconds implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String text) {
      double seconds = in(Duration.ofSeconds(1), text);
      if (Math.abs(seconds) > Integer.MAX_VALUE) {
        throw new TypeConversionException(text + " is too long");
      }
      return (int) (seconds < 0 ? Math.floor(seconds) : Math.ceil(seconds));
    }
  }

  /// `0.5` or `500ms`.
  public static final class Seconds implements ITypeConverter<Double> {
    @Override
    public Double convert(String text) {
      return in(Duration.ofSeconds(1), text);
    }
  }

  /// `48` or `2d`.
  public static final class Hours implements ITypeConverter<Double> {
    @Override
    public Double convert(String text) {
      return in(Duration.ofHours(1), text);
    }
  }

  /// `1000`, or `1,000` as Martlet prints it.
  public static final class Count implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      try {
        return Long.valueOf(ungrouped(text));
      } catch (NumberFormatException e) {
        throw new TypeConversionException("'" + text + "' is not a whole number");
      }
    }
  }

  /// Removes the commas between thousands.
  public static String ungrouped(String text) {
    return text.matches("\\d{1,3}(,\\d{3}){1,6}") ? text.replace(",", "") : text;
  }

  private static double in(Duration unit, String text) {
    if (text.matches("[+-]?(\\d+\\.?\\d*|\\.\\d+)([eE][+-]?\\d+)?")) {
      return Double.parseDouble(text);
    }
    try {
      Duration given = DurationText.parse(text);
      return (given.toSeconds() + given.toMillisPart() / 1e3) / unit.toSeconds();
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(String.valueOf(e.getMessage()));
    }
  }
}
