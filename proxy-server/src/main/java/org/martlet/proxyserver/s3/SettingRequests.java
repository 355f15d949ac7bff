package org.martlet.proxyserver.s3;

import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.s3.encryption.EncryptionOffer;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.inventory.Inventories;
import org.martlet.proxyserver.s3.inventory.InventoryId;
import org.martlet.proxyserver.s3.lifecycle.BucketLifecycle;
import org.martlet.proxyserver.s3.replication.BucketReplication;
import org.martlet.proxyserver.s3.settings.AccessSettings;
import org.martlet.proxyserver.s3.settings.CorsSetting;
import org.martlet.proxyserver.s3.settings.EncryptionSetting;
import org.martlet.proxyserver.s3.settings.OwnershipSetting;
import org.martlet.proxyserver.s3.settings.WebsiteSetting;
import org.martlet.storageservice.container.Containers;

/// Handles requests about a bucket's settings, whose rights are checked.
final class SettingRequests {
  private final AccessSettings access;
  private final BucketLifecycle lifecycle;
  private final CorsSetting cors;
  private final WebsiteSetting website;
  private final OwnershipSetting ownership;
  private final Inventories inventories;
  private final BucketReplication replication;
  private final EncryptionSetting encryption;

  SettingRequests(
      Containers containers,
      BucketLifecycle lifecycle,
      Inventories inventories,
      BucketReplication replication,
      EncryptionOffer encryption) {
    this.access = new AccessSettings(containers);
    this.lifecycle = lifecycle;
    this.cors = new CorsSetting(containers);
    this.website = new WebsiteSetting(containers);
    this.ownership = new OwnershipSetting(containers);
    this.inventories = inventories;
    this.replication = replication;
    this.encryption = new EncryptionSetting(containers, encryption);
  }

  Response policy(S3Request request) throws InterruptedException {
    ObjectPath bucket = request.bucket();
    S3Caller caller = request.caller();
    return switch (request.operation().method()) {
      case GET -> access.policy(caller, bucket);
      case PUT -> access.putPolicy(caller, bucket, request.document());
      case DELETE -> access.deletePolicy(caller, bucket);
      case HEAD, POST -> throw new S3Exception(ErrorCode.METHOD_NOT_ALLOWED);
    };
  }

  Response policyStatus(S3Request request) throws InterruptedException {
    return access.policyStatus(request.caller(), request.bucket());
  }

  Response publicAccessBlock(S3Request request) throws InterruptedException {
    ObjectPath bucket = request.bucket();
    S3Caller caller = request.caller();
    return switch (request.operation().method()) {
      case GET -> access.block(caller, bucket);
      case PUT -> access.putBlock(caller, bucket, request.document());
      case DELETE -> access.deleteBlock(caller, bucket);
      case HEAD, POST -> throw new S3Exception(ErrorCode.METHOD_NOT_ALLOWED);
    };
  }

  Response ownership(S3Request request) throws InterruptedException {
    ObjectPath bucket = request.bucket();
    S3Caller caller = request.caller();
    return switch (request.operation().method()) {
      case GET -> ownership.read(caller, bucket);
      case PUT -> ownership.put(caller, bucket, request.document());
      case DELETE -> ownership.delete(caller, bucket);
      case HEAD, POST -> throw new S3Exception(ErrorCode.METHOD_NOT_ALLOWED);
    };
  }

  Response lifecycle(S3Request request) throws InterruptedException {
    ObjectPath bucket = request.bucket();
    S3Caller caller = request.caller();
    return switch (request.operation().method()) {
      case GET -> lifecycle.read(caller, bucket);
      case PUT -> lifecycle.replace(caller, bucket, request.headers(), request.document());
      case DELETE -> lifecycle.remove(caller, bucket);
      case HEAD, POST -> throw new S3Exception(ErrorCode.METHOD_NOT_ALLOWED);
    };
  }

  Response replication(S3Request request) throws InterruptedException {
    ObjectPath bucket = request.bucket();
    S3Caller caller = request.caller();
    return switch (request.operation().method()) {
      case GET -> replication.read(caller, bucket);
      case PUT -> replication.put(request.context(), caller, bucket, request.document());
      case DELETE -> replication.remove(caller, bucket);
      case HEAD, POST -> throw new S3Exception(ErrorCode.METHOD_NOT_ALLOWED);
    };
  }

  Response inventories(S3Request request) throws InterruptedException {
    return inventories.list(request.caller(), request.bucket());
  }

  Response inventory(S3Request request) throws InterruptedException {
    ObjectPath bucket = request.bucket();
    S3Caller caller = request.caller();
    String id = request.query(InventoryId.class).text();
    return switch (request.operation().method()) {
      case GET -> inventories.get(caller, bucket, id);
      case PUT -> inventories.put(request.context().user(), caller, bucket, id, request.document());
      case DELETE -> inventories.remove(caller, bucket, id);
      case HEAD, POST -> throw new S3Exception(ErrorCode.METHOD_NOT_ALLOWED);
    };
  }

  Response encryption(S3Request request) throws InterruptedException {
    ObjectPath bucket = request.bucket();
    S3Caller caller = request.caller();
    return switch (request.operation().method()) {
      case GET -> encryption.read(caller, bucket);
      case PUT -> encryption.put(caller, bucket, request.document());
      case DELETE -> encryption.delete(caller, bucket);
      case HEAD, POST -> throw new S3Exception(ErrorCode.METHOD_NOT_ALLOWED);
    };
  }

  Response cors(S3Request request) throws InterruptedException {
    ObjectPath bucket = request.bucket();
    S3Caller caller = request.caller();
    return switch (request.operation().method()) {
      case GET -> cors.read(caller, bucket);
      case PUT -> cors.put(caller, bucket, request.document());
      case DELETE -> cors.delete(caller, bucket);
      case HEAD, POST -> throw new S3Exception(ErrorCode.METHOD_NOT_ALLOWED);
    };
  }

  Response website(S3Request request) throws InterruptedException {
    ObjectPath bucket = request.bucket();
    S3Caller caller = request.caller();
    return switch (request.operation().method()) {
      case GET -> website.read(caller, bucket);
      case PUT -> website.put(caller, bucket, request.document());
      case DELETE -> website.delete(caller, bucket);
      case HEAD, POST -> throw new S3Exception(ErrorCode.METHOD_NOT_ALLOWED);
    };
  }
}
