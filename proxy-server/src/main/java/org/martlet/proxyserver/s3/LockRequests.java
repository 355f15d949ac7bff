package org.martlet.proxyserver.s3;

import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.s3.lock.LockDocuments;
import org.martlet.proxyserver.s3.lock.LockFields;
import org.martlet.proxyserver.s3.lock.LockSetting;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.object.ObjectLockConfiguration;
import org.martlet.storageservice.object.RetentionAndLegalHold;

/// Handles requests about object locks.
final class LockRequests {
  private final LockSetting setting;
  private final RetentionAndLegalHold locks;

  LockRequests(LockSetting setting, RetentionAndLegalHold locks) {
    this.setting = setting;
    this.locks = locks;
  }

  Response configuration(S3Request request) throws InterruptedException {
    return setting.get(request.caller(), request.bucket());
  }

  Response configure(S3Request request) throws InterruptedException {

    return setting.set(request.caller(), request.bucket(), request.document());
  }

  Response retention(S3Request request) throws InterruptedException {
    return LockDocuments.retention(read(request)).response();
  }

  Response legalHold(S3Request request) throws InterruptedException {
    return LockDocuments.legalHold(read(request)).response();
  }

  Response retain(S3Request request) throws InterruptedException {
    S3Caller caller = request.caller();
    caller.must(Effect.of(request.operation().action(), request.object()).tentative());
    locks.retain(
        caller,
        request.object(),
        request.versionId(),
        LockDocuments.retention(request.document(), caller.at()),
        LockFields.passesGovernance(request.headers()));
    return Response.empty(200, new Headers());
  }

  Response hold(S3Request request) throws InterruptedException {
    S3Caller caller = request.caller();
    caller.must(Effect.of(request.operation().action(), request.object()).tentative());
    boolean isHeld = LockDocuments.isHeld(request.document());
    locks.hold(caller, request.object(), request.versionId(), isHeld);
    return Response.empty(200, new Headers());
  }

  private Headers read(S3Request request) throws InterruptedException {
    ObjectPath object = request.object();
    Optional<String> version = request.versionId();
    Headers attributes =
        locks.read(request.caller(), request.operation().action(), object, version);
    if (ObjectLockConfiguration.retentionIn(attributes).isEmpty()
        && ObjectLockConfiguration.holdIn(attributes).isEmpty()) {
      setting.mustBeIn(request.bucket());
    }
    return attributes;
  }
}
