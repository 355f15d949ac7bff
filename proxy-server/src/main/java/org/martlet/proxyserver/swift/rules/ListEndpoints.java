package org.martlet.proxyserver.swift.rules;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.martlet.clusterclient.backend.Placement;
import org.martlet.common.config.ConfigTable;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Response;
import org.martlet.common.json.Json;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.ring.RingDevice;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.swift.Router;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.InfoCache;

/// Swift's `list_endpoints`: shows the devices on which an account, container or object belongs,
/// for programs that compute close to the data. Everybody who can reach the proxy may ask.
///
/// - Source: Swift's documentation of its list_endpoints.
public final class ListEndpoints implements Filter {
  private final Config config;
  private final Places places;
  private final InfoCache info;

  /// @param enabled whether it answers
  /// @param path its URL path, with a slash at both ends
  public record Config(boolean enabled, String path) {
    public Config {
      if (!path.startsWith("/") || !path.endsWith("/") || path.length() < 3) {
        throw new IllegalArgumentException(
            "list_endpoints_path begins and ends with a slash, such as /endpoints/");
      }
    }

    public static Config read(ConfigTable table) {
      return new Config(
          table.bool("enabled", false), table.text("list_endpoints_path", "/endpoints/"));
    }
  }

  /// Finds the devices for a path.
  @FunctionalInterface
  public interface Places {
    /// @param policy the storage policy, for an object
    Placement of(ObjectPath path, int policy);
  }

  public ListEndpoints(Config config, Places places, InfoCache info) {
    this.config = config;
    this.places = places;
    this.info = info;
  }

  @Override
  public Response handle(RequestContext request, Next next)
      throws IOException, InterruptedException {
    if (!config.enabled() || !request.rawPath().startsWith(config.path())) {
      return next.handle(request);
    }
    if (!request.method().equals("GET")) {
      throw new ApiException(405, null, Headers.of("Allow", "GET"));
    }
    String rest = request.rawPath().substring(config.path().length());
    boolean isSecond = rest.startsWith("v2/");
    String name = isSecond || rest.startsWith("v1/") ? rest.substring(3) : rest;
    ObjectPath path = Router.parse("/v1/" + name);
    int policy = path.object() == null ? 0 : policy(path);
    List<String> urls = urls(path, places.of(path, policy));
    byte[] json = Json.bytes(isSecond ? second(path, policy, urls) : urls);
    return new Response(200, Headers.of("Content-Type", "application/json"), Body.of(json));
  }

  private int policy(ObjectPath object) {
    try {
      return info.containerOf(object).policy();
    } catch (Failure e) {
      throw new ApiException(503, e);
    }
  }

  private static Map<String, Object> second(ObjectPath path, int policy, List<String> urls) {
    Map<String, Object> answer = new LinkedHashMap<>();
    answer.put(
        "headers",
        path.object() == null ? Map.of() : Map.of(BackendHeaders.POLICY_INDEX, "" + policy));
    answer.put("endpoints", urls);
    return answer;
  }

  private static List<String> urls(ObjectPath path, Placement placement) {
    String below = "/" + placement.partition().value() + PercentCoding.encodePath(path.toString());
    return placement.primaries().stream().map(device -> url(device) + below).toList();
  }

  private static String url(RingDevice device) {
    return "http://" + device.address() + "/" + device.device();
  }
}
