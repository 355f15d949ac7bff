package org.martlet.proxyserver.jobs;

/// A job, or that there is none.
public sealed interface JobAnswer extends MoveRequests.Found permits JobView, JobView.Head {}
