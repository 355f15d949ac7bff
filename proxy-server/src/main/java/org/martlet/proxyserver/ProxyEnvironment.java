package org.martlet.proxyserver;

import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.martlet.clusterclient.fragment.StripeBuffers;
import org.martlet.common.audit.AuditLog;
import org.martlet.common.audit.AuditSearch;
import org.martlet.common.erasure.Codecs;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.server.ServerTls;
import org.martlet.common.http.wire.EventLoops;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.common.trace.TraceQueues;
import org.martlet.common.trace.Tracer;
import org.martlet.control.api.ClusterFacts;
import org.martlet.storageservice.wiring.ServiceEnvironment;

/// The parts that the process lends to the proxy, and closes after it.
///
/// @param loops for the listening socket
/// @param tls the certificate for clients, if the port uses TLS
/// @param client for requests to storage servers
/// @param clock the present time
/// @param timestamps the only source of timestamps in this process
/// @param codecs for erasure coding
/// @param meters receives the proxy's metrics
/// @param audit receives changes, log-ins and refusals
/// @param auditSearch finds them again, with those of other processes
/// @param cluster its state, and changes of it
/// @param traces receives requests while somebody traces
/// @param tracer polls them, with those of other proxies
/// @param host the name of this machine
/// @param version of this software, for `/info`
/// @param backgroundShare gives the share of their rates that jobs may use, from a count of the
///     clients' requests
/// @param front puts handlers for requests outside the API in front of the API's handler
/// @param gate holds clients while the process starts
/// @param console where browsers are led
public record ProxyEnvironment(
    EventLoops loops,
    Optional<ServerTls> tls,
    HttpClient client,
    InstantSource clock,
    TimestampSource timestamps,
    Codecs codecs,
    MeterRegistry meters,
    AuditLog audit,
    AuditSearch auditSearch,
    TraceQueues traces,
    Tracer tracer,
    ClusterFacts cluster,
    String host,
    String version,
    Function<LongSupplier, DoubleSupplier> backgroundShare,
    UnaryOperator<HttpHandler> front,
    StartGate gate,
    ConsoleLink console) {
  ServiceEnvironment services() {
    return new ServiceEnvironment(
        loops, client, clock, timestamps, codecs, StripeBuffers.direct(loops), meters);
  }
}
