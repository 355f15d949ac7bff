package org.martlet.cli.terminal;

import org.martlet.common.erasure.Scheme;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Reads the value of `--erasure`.
public final class SchemeOption implements ITypeConverter<Scheme> {
  @Override
  public Scheme convert(String text) {
    try {
      return Scheme.parse(text);
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(e.getMessage());
    }
  }
}
