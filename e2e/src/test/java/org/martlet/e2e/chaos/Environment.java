package org.martlet.e2e.chaos;

import java.util.List;

/// What all clients share.
///
/// @param gateways the proxies, of which the first has the right time
record Environment(
    List<Gateway> gateways, Findings findings, Journal journal, GradeBook grades, Tally tally) {}
