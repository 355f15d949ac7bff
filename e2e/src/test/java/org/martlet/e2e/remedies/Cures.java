package org.martlet.e2e.remedies;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.martlet.control.status.Problem;

/// The problems whose remedies a test carries out. It fails unless it has met each of them.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@interface Cures {
  Problem[] value();
}
