/// The requests that start, show and steer jobs.
@NullMarked
package org.martlet.proxyserver.jobs;

import org.jspecify.annotations.NullMarked;
