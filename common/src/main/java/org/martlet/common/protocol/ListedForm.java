package org.martlet.common.protocol;

/// What a row says about the stored form of its object.
///
/// - Shape: the end of [ListingRow#etag]: `; foreign_id=ID`, `; storage_class=NAME`, then
///   `; form=RANK`, each only if it has a value.
///
/// @param etag the rest of that field
/// @param storageClass empty for `STANDARD`
/// @param rank orders the forms of one write as devices do; empty for the first form
/// @param foreignId see [Attributes#FOREIGN_ID]; empty for none
public record ListedForm(String etag, String storageClass, String rank, String foreignId) {
  private static final String FOREIGN = "; foreign_id=";
  private static final String CLASS = "; storage_class=";
  private static final String FORM = "; form=";

  /// @param field a [ListingRow#etag]
  public static ListedForm parse(String field) {
    String rank = last(field, FORM);
    String rest = without(field, FORM, rank);
    String storageClass = last(rest, CLASS);
    rest = without(rest, CLASS, storageClass);
    String foreignId = last(rest, FOREIGN);
    return new ListedForm(without(rest, FOREIGN, foreignId), storageClass, rank, foreignId);
  }

  /// The [ListingRow#etag].
  public String field() {
    return with(with(with(etag, FOREIGN, foreignId), CLASS, storageClass), FORM, rank);
  }

  private static String last(String text, String parameter) {
    int at = text.lastIndexOf(';');
    return text.startsWith(parameter, at) ? text.substring(at + parameter.length()) : "";
  }

  private static String with(String text, String parameter, String value) {
    return value.isEmpty() ? text : text + parameter + value;
  }

  private static String without(String text, String parameter, String value) {
    return value.isEmpty() ? text : text.substring(0, text.lastIndexOf(parameter));
  }
}
