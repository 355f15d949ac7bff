/// What the control plane says to operators, and takes from their environment.
@NullMarked
package org.martlet.control.operator;

import org.jspecify.annotations.NullMarked;
