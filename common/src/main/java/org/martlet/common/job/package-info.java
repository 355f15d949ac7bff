/// How jobs, which have an end, and services, which have none, appear in the operators' one list.
/// The work itself is elsewhere, and `control/jobs` serves and gathers the list.
@NullMarked
package org.martlet.common.job;

import org.jspecify.annotations.NullMarked;
