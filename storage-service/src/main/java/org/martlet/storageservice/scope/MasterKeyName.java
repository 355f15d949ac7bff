package org.martlet.storageservice.scope;

/// Names a master key: `MANAGER/NAME`.
///
/// @param manager a table of `[encryption.managers]`
/// @param key that manager's name for the key
public record MasterKeyName(String manager, String key) {
  /// @throws IllegalArgumentException that does not quote the text: it may be a key itself
  public static MasterKeyName parse(String text) {
    if (!text.matches("[\\w-]{1,64}/\\P{Cntrl}{1,256}")) {
      throw new IllegalArgumentException(
          "a master key must be named as MANAGER/NAME, such as \"file/default\"");
    }
    int slash = text.indexOf('/');
    return new MasterKeyName(text.substring(0, slash), text.substring(slash + 1));
  }

  @Override
  public String toString() {
    return manager + "/" + key;
  }
}
