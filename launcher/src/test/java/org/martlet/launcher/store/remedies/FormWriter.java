package org.martlet.launcher.store.remedies;

import com.google.common.primitives.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.martlet.launcher.store.steps.OpenSite;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;

/// Stores the forms as a client does, and notes what reads must give.
final class FormWriter {
  /// An upload with one part.
  record OpenUpload(String id, String etag, byte[] part) {
    String target() {
      return Form.OPEN_UPLOAD.path() + "?uploadId=" + id;
    }

    Call sendPart() {
      return Call.s3("PUT", target() + "&partNumber=1").body(part);
    }

    Call complete() {
      return Call.s3("POST", target())
          .document(
              "<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>%s</ETag></Part></CompleteMultipartUpload>",
              etag);
    }
  }

  private static final int SMALL = 900;
  private static final int BLOB = 270_000;

  /// Each of its two data fragments is a blob.
  private static final int CODED = 600_000;

  private static final String NOTE = "x-amz-meta-note";
  private static final String EARLIER = "earlier";
  private static final String LATER = "later";

  final List<Expectation> expectations = new ArrayList<>();

  private final OpenSite site;
  private final Random random = new Random(1);
  private byte[] unchanged;
  private OpenUpload upload;

  FormWriter(OpenSite site) {
    this.site = site;
  }

  OpenUpload upload() {
    return upload;
  }

  void storeEarlierState(Form form) {
    byte[] body = bytes(form == Form.CHANGED ? BLOB : SMALL);
    // The first encrypted object also makes the account's scope key.
    Answer answer = site.must(put(form).with(NOTE, EARLIER).body(body).checked());
    if (!form.bucket().equals(Form.FILES)) {
      expectations.add(
          new Expectation(form, form.path(), answer.versionId(), Optional.of(body), EARLIER));
    }
    if (form == Form.CHANGED) {
      unchanged = body;
    }
    if (form == Form.OPEN_UPLOAD) {
      expectations.add(
          new Expectation(form, form.path(), Optional.empty(), Optional.of(body), EARLIER));
    }
  }

  void store(Form form) {
    switch (form) {
      case SMALL, ENCRYPTED -> storeBody(form, put(form), SMALL);
      case BLOB, ENCRYPTED_BLOB, VERSIONED -> storeBody(form, put(form), BLOB);
      case CODED -> storeBody(form, put(form).with("x-amz-storage-class", "STANDARD_IA"), CODED);
      case LOCKED -> storeBody(form, put(form).with("x-amz-object-lock-legal-hold", "ON"), SMALL);
      case DELETED, DELETE_MARKER -> {
        site.must(Call.s3("DELETE", form.path()));
        expectations.add(
            new Expectation(form, form.path(), Optional.empty(), Optional.empty(), ""));
      }
      case CHANGED -> {
        site.must(Call.swift("POST", form.path()).with("X-Object-Meta-Note", LATER));
        expect(form, unchanged);
      }
      case MULTIPART -> storeParts(form, Map.of(NOTE, LATER), bytes(5 << 20), bytes(SMALL));
      case CODED_MULTIPART ->
          storeParts(form, Map.of(NOTE, LATER, "x-amz-storage-class", "STANDARD_IA"), bytes(CODED));
      case OPEN_UPLOAD -> beginUpload();
      case STATIC_LARGE, DYNAMIC_LARGE -> storeSegments(form);
    }
  }

  private static Call put(Form form) {
    Call call = Call.s3("PUT", form.path());
    return form == Form.ENCRYPTED || form == Form.ENCRYPTED_BLOB
        ? call.with("x-amz-server-side-encryption", "AES256")
        : call;
  }

  private void storeBody(Form form, Call call, int size) {
    byte[] body = bytes(size);
    site.must(call.with(NOTE, LATER).body(body).checked());
    expect(form, body);
  }

  private void storeParts(Form form, Map<String, String> headers, byte[]... parts) {
    site.upload(form.path(), headers, Map.of(), parts);
    expect(form, Bytes.concat(parts));
  }

  private void beginUpload() {
    String id =
        Answer.element(
            site.must(Call.s3("POST", Form.OPEN_UPLOAD.path() + "?uploads")).text(), "UploadId");
    OpenUpload begun = new OpenUpload(id, "", bytes(BLOB));
    upload =
        new OpenUpload(id, site.must(begun.sendPart()).header("etag").orElseThrow(), begun.part());
  }

  /// The segments lie beside their manifest, with its key as their prefix.
  private void storeSegments(Form form) {
    String prefix = form.path() + ".segment";
    byte[] first = bytes(BLOB);
    byte[] second = bytes(SMALL);
    site.must(Call.swift("PUT", prefix + 1).body(first));
    site.must(Call.swift("PUT", prefix + 2).body(second));
    Call manifest =
        form == Form.STATIC_LARGE
            ? Call.swift("PUT", form.path() + "?multipart-manifest=put")
                .document("[{'path': '%1$s1'}, {'path': '%1$s2'}]", prefix)
            : Call.swift("PUT", form.path()).with("X-Object-Manifest", prefix.substring(1));
    site.must(manifest.with("X-Object-Meta-Note", LATER));
    expect(form, Bytes.concat(first, second));
  }

  private void expect(Form form, byte[] body) {
    expectations.add(
        new Expectation(form, form.path(), Optional.empty(), Optional.of(body), LATER));
  }

  private byte[] bytes(int size) {
    byte[] bytes = new byte[size];
    random.nextBytes(bytes);
    return bytes;
  }
}
