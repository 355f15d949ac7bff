package org.martlet.proxyserver.swift.web;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.proxyserver.front.RequestFlags;
import org.martlet.storageservice.container.ContainerInfo;

/// The owner's settings for a container as a website, from `X-Container-Meta-Web-*`; empty if not
/// set.
///
/// @param index the name of a folder's index page
/// @param error the names of error pages, after the status
/// @param errorPage one page for all errors, in place of those
/// @param listings whether folders without an index are listed, as the owner wrote it
/// @param css the listings' style sheet
/// @param label the container's name in listings
/// @param folderType the content type of objects that stand for folders
record WebSite(
    String index,
    String error,
    String errorPage,
    String listings,
    String css,
    String label,
    String folderType) {
  private static final String USUAL_FOLDER_TYPE = "application/directory";

  static WebSite of(ContainerInfo container) {
    String type = value(container, "Directory-Type");
    return new WebSite(
        value(container, "Index"),
        value(container, "Error"),
        text(container.header(ListingAttributes.ERROR_PAGE)),
        value(container, "Listings"),
        value(container, "Listings-CSS"),
        value(container, "Listings-Label"),
        type.isEmpty() ? USUAL_FOLDER_TYPE : type);
  }

  private static String value(ContainerInfo container, String name) {
    return text(container.header("X-Container-Meta-Web-" + name));
  }

  /// Decodes UTF-8 in a header, whose text has one char for each byte.
  private static String text(@Nullable String value) {
    byte[] bytes = (value == null ? "" : value.strip()).getBytes(StandardCharsets.ISO_8859_1);
    return new String(bytes, StandardCharsets.UTF_8);
  }

  /// Whether the website has pages for folders.
  boolean hasFolders() {
    return !index.isEmpty() || !listings.isEmpty();
  }

  /// The name of the page for a status; empty if there is none.
  String pageFor(int status) {
    if (!errorPage.isEmpty()) {
      return errorPage;
    }
    return error.isEmpty() ? "" : status + error;
  }

  boolean isListed() {
    return RequestFlags.isTrue(listings);
  }
}
