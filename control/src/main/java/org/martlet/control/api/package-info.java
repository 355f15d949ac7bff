/// What the web console may ask of the control plane.
@NullMarked
package org.martlet.control.api;

import org.jspecify.annotations.NullMarked;
