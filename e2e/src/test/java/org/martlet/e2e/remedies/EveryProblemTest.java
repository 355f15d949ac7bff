package org.martlet.e2e.remedies;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;
import org.martlet.control.status.Problem;

class EveryProblemTest {
  @Test
  void hasATestThatCarriesOutItsRemedy() {
    Set<Problem> untested = EnumSet.allOf(Problem.class);
    ReflectionSupport.streamAllClassesInPackage(
            Cures.class.getPackageName(), RemedyCase.class::isAssignableFrom, name -> true)
        .flatMap(
            tests ->
                AnnotationSupport.findAnnotatedMethods(
                    tests, Test.class, HierarchyTraversalMode.TOP_DOWN)
                    .stream())
        .forEach(test -> untested.removeAll(List.of(test.getAnnotation(Cures.class).value())));

    assertThat(untested).as("problems that no test of this package names in @Cures").isEmpty();
  }
}
