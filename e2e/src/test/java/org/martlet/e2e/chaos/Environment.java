package org.martlet.e2e.chaos;

/// What all clients share.
///
/// @param encrypts whether they ask for encryption at all
record Environment(
    Balancer proxies,
    Findings findings,
    Journal journal,
    GradeBook grades,
    Tally tally,
    boolean encrypts) {}
