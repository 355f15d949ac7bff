/// The HTTP client of servers and commands. [NettyHttpClient] keeps connections to each endpoint
/// ([EndpointPool]), and explains in plain words why a server cannot be reached.
/// [ForeignClient] is for servers at URLs, such as identity providers and receivers of events.
@NullMarked
package org.martlet.common.http.client;

import org.jspecify.annotations.NullMarked;
