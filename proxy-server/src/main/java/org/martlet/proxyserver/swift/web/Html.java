package org.martlet.proxyserver.swift.web;

import static org.martlet.common.http.Markup.HTML;

import java.util.Optional;

/// Writes HTML pages with the same structure as Swift's, so that existing style sheets fit.

final class Html {
  private static final String DOCTYPE =
      "<!DOCTYPE HTML PUBLIC \"-//W3C//DTD HTML 4.01 Transitional//EN\""
          + " \"http://www.w3.org/TR/html4/loose.dtd\">\n";

  private static final String STYLE =
      """
        <style type="text/css">
         h1 {font-size: 1em; font-weight: bold;}
         th {text-align: left; padding: 0px 1em 0px 1em;}
         td {padding: 0px 1em 0px 1em;}
         a {text-decoration: none;}
        </style>
      """;

  private Html() {}

  /// The page up to the first entry of a listing.
  ///
  /// @param title not escaped
  /// @param css the URL of its style sheet; empty for the built-in one
  /// @param up the link to the parent folder, if there is one
  static String listingHead(String title, String css, Optional<String> up) {
    String shown = HTML.escape(title);
    String style =
        css.isEmpty()
            ? STYLE
            : "  <link rel=\"stylesheet\" type=\"text/css\" href=\"" + HTML.escape(css) + "\" />\n";
    String head =
        DOCTYPE
            + "<html>\n <head>\n  <title>Listing of "
            + shown
            + "</title>\n"
            + style
            + " </head>\n <body>\n  <h1 id=\"title\">Listing of "
            + shown
            + "</h1>\n"
            + """
              <table id="listing">
               <tr id="heading">
                <th class="colname">Name</th>
                <th class="colsize">Size</th>
                <th class="coldate">Date</th>
               </tr>
            """;
    return head
        + up.map(href -> row("   <tr id=\"parent\" class=\"item\">", href, "../", "", ""))
            .orElse("");
  }

  static String listingEnd() {
    return "  </table>\n </body>\n</html>\n";
  }

  /// @param name the name to show
  static String folder(String href, String name) {
    return row("   <tr class=\"item subdir\">", href, name, "", "");
  }

  /// @param type the content type, for style sheets
  static String object(String href, String name, String type, String size, String date) {
    String classes = HTML.escape(String.join(" type-", type.replace(" ", "").split("/", -1)));
    return row("   <tr class=\"item type-" + classes + "\">", href, name, size, date);
  }

  private static String row(String start, String href, String name, String size, String date) {
    return start
        + "\n    <td class=\"colname\"><a href=\""
        + HTML.escape(href)
        + "\">"
        + HTML.escape(name)
        + "</a></td>\n    <td class=\"colsize\">"
        + (size.isEmpty() ? "&nbsp;" : HTML.escape(size))
        + "</td>\n    <td class=\"coldate\">"
        + (date.isEmpty() ? "&nbsp;" : HTML.escape(date))
        + "</td>\n   </tr>\n";
  }

  /// The page in place of a listing that the owner has not enabled.
  ///
  /// @param index the index page that is missing; empty if none is configured
  static String notListed(String title, String index) {
    String noIndex =
        "<h1>Index File Not Found</h1> <p>The owner of this web site has set "
            + " <b>X-Container-Meta-Web-Index: "
            + HTML.escape(index)
            + "</b>.  However, this file is not found.</p>";
    return DOCTYPE
        + "<html>\n<head>\n<title>Listing of "
        + HTML.escape(title)
        + "</title>\n  <style type=\"text/css\">\n"
        + "   h1 {font-size: 1em; font-weight: bold;}\n   p {font-size: 2}\n  </style>\n</head>\n"
        + "<body>  <h1>Web Listing Disabled</h1>   <p>The owner of this web site has disabled web"
        + " listing.   <p>If you are the owner of this web site, you can enable   web listing by"
        + " setting X-Container-Meta-Web-Listings.</p>"
        + (index.isEmpty() ? "" : noIndex)
        + " </body>\n</html>\n";
  }
}
