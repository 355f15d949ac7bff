/// For each kind of problem that `martlet status` reports, a test causes it on real servers, does
/// what the status says, and ends with a healthy cluster. [RemedyCase] has the rules.
@NullMarked
package org.martlet.e2e.remedies;

import org.jspecify.annotations.NullMarked;
