/// A process's part of the list of jobs and services: its page, its metrics, and the orders that
/// steer them. `status/JobSurvey` gathers the parts.
@NullMarked
package org.martlet.control.jobs;

import org.jspecify.annotations.NullMarked;
