package org.martlet.e2e;

import java.util.Comparator;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.parallel.ResourceLock;

/// First the classes with an [Order], then those with a lock, then the rest. JUnit's two threads
/// take classes from opposite ends, so one of them runs all with a lock, and neither waits for one.
public final class ClassOrder implements ClassOrderer {
  /// The lock for the machine's network interfaces. Chromium gives up its requests whenever one
  /// comes or goes.
  public static final String INTERFACES = "network interfaces";

  @Override
  public void orderClasses(ClassOrdererContext context) {
    context.getClassDescriptors().sort(Comparator.comparingInt(ClassOrder::place));
  }

  private static int place(ClassDescriptor test) {
    boolean hasLock = !test.findRepeatableAnnotations(ResourceLock.class).isEmpty();
    return test.findAnnotation(Order.class)
        .map(Order::value)
        .orElse(Order.DEFAULT - (hasLock ? 1 : 0));
  }
}
