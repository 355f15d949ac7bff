/// Replaces the cluster's secret or its certificate authority on all machines, in steps between
/// which every machine accepts every other one (ADR 80).
@NullMarked
package org.martlet.control.rotation;

import org.jspecify.annotations.NullMarked;
