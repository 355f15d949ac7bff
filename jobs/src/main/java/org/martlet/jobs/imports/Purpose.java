package org.martlet.jobs.imports;

import com.fasterxml.jackson.annotation.JsonProperty;

/// What a pass does with each name.
public enum Purpose {
  /// Copies what the listing here lacks, and checks the result.
  @JsonProperty("copy")
  COPY,
  /// The same, but does not trust the listing. It follows a verification that has found something.
  @JsonProperty("repair")
  REPAIR,
  /// What a copy becomes if no bucket is open. In a bucket whose import has ended, every copy only
  /// brings the bytes that earlier ones lack: the tombstones of deleted objects may be gone.
  @JsonProperty("repair_ended")
  REPAIR_ENDED,
  /// Compares all attributes, looks for each part, and reads a sample of the bytes.
  @JsonProperty("verify")
  VERIFY,
  @JsonProperty("verify_bytes")
  VERIFY_BYTES,
  /// No bucket is open. The pass only removes the records of earlier ones.
  @JsonProperty("end")
  END;

  public boolean copies() {
    return this == COPY || this == REPAIR || this == REPAIR_ENDED;
  }

  public boolean verifies() {
    return this == VERIFY || this == VERIFY_BYTES;
  }

  /// Whether no bucket was open when the pass began.
  boolean isAfterEnd() {
    return this == END || this == REPAIR_ENDED;
  }
}
