package org.martlet.proxyserver;

import java.util.List;
import java.util.Set;
import org.martlet.common.config.ConfigTable;
import org.martlet.common.config.Secret;
import org.martlet.common.http.server.TrustedProxies;
import org.martlet.proxyserver.front.CorsConfig;
import org.martlet.storageservice.container.AccountLimits;

/// The proxy's behaviour towards clients, apart from limits.
///
/// @param accountAutocreate whether the first change to an account creates it
/// @param allowAccountManagement whether clients (reseller admins) may PUT and DELETE accounts
/// @param exposeInfo whether `/info` answers
/// @param adminKey signs requests for the admin section of `/info`; empty for none
/// @param transactionIdSuffix at the end of each transaction id
/// @param accessLog whether to write a line for each request
/// @param revealSensitivePrefix how many characters of a token the access log shows
/// @param cors the web pages from other origins that may use the API in browsers
/// @param quotedEtags whether ETags have quotes, if neither container nor account has a setting
/// @param accountLimits the limits for an account's content
/// @param allowOpenExpired whether `X-Open-Expired` opens expired objects
/// @param proxies the trusted proxies in front of this one, which report the addresses of clients
/// @param crossDomainPolicy rules in `/crossdomain.xml`; empty if there is no such page
public record ClientApiConfig(
    boolean accountAutocreate,
    boolean allowAccountManagement,
    boolean exposeInfo,
    Secret adminKey,
    String transactionIdSuffix,
    boolean accessLog,
    int revealSensitivePrefix,
    CorsConfig cors,
    boolean quotedEtags,
    AccountLimits accountLimits,
    boolean allowOpenExpired,
    TrustedProxies proxies,
    String crossDomainPolicy) {
  private static final String EVERYBODY = "<allow-access-from domain=\"*\" secure=\"false\" />";

  static ClientApiConfig read(ConfigTable table) {
    return new ClientApiConfig(
        table.bool("account_autocreate", true),
        table.bool("allow_account_management", false),
        table.bool("expose_info", true),
        table.secret("admin_key", new Secret("")),
        table.text("trans_id_suffix", ""),
        table.bool("access_log", true),
        table.integer("reveal_sensitive_prefix", 16, 0, 64),
        CorsConfig.read(table),
        table.bool("rfc_compliant_etags", false),
        new AccountLimits(
            table.integer("max_containers_per_account", 0, 0, Integer.MAX_VALUE),
            Set.copyOf(table.texts("max_containers_whitelist", List.of()))),
        table.bool("allow_open_expired", false),
        TrustedProxies.of(table.texts("trusted_proxies", List.of())),
        table.text("cross_domain_policy", EVERYBODY));
  }
}
