package org.martlet.proxyserver.s3;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.LoggedTarget;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.UrlForm;
import org.martlet.common.model.ClusterSecret;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.runtime.LoggedTransaction;
import org.martlet.identity.ProviderUnavailable;
import org.martlet.proxyserver.front.CorsConfig;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.front.Rule;
import org.martlet.proxyserver.s3.acl.Grantees;
import org.martlet.proxyserver.s3.encryption.EncryptionOffer;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.operation.S3Operation;
import org.martlet.proxyserver.s3.replication.BucketReplication;
import org.martlet.proxyserver.s3.replication.PeerRequests;
import org.martlet.proxyserver.s3.sign.BodyForm;
import org.martlet.proxyserver.s3.sign.Credential;
import org.martlet.proxyserver.s3.sign.PresignedUrlFields;
import org.martlet.proxyserver.s3.sign.Signatures;
import org.martlet.proxyserver.s3.sign.Signed;
import org.martlet.proxyserver.s3.version.VersionIds;
import org.martlet.storageservice.ObjectLayers;
import org.martlet.storageservice.Uploads;
import org.martlet.storageservice.container.Accounts;
import org.martlet.storageservice.container.BucketNames;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.copy.ForeignIds;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.rights.Authorizer;
import org.martlet.storageservice.scope.ScopeKeys;
import org.martlet.storageservice.seal.CustomerKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Answers requests to Amazon's S3 API. It parses and authenticates each, checks the operator's
/// rules and the rights, and turns failures into errors. [OperationTable] has the operations.
///
/// - Threads: any; blocks.
public final class S3Api implements Filter.Next {
  private static final Logger LOG = LoggerFactory.getLogger(S3Api.class);

  private static final Set<ErrorCode> WRONG_KEYS =
      Set.of(ErrorCode.INVALID_ACCESS_KEY_ID, ErrorCode.SIGNATURE_DOES_NOT_MATCH);

  private final S3Config config;
  private final Signatures signatures;
  private final Authorizer authorizer;
  private final Containers containers;
  private final ForeignIds foreignIds;
  private final BucketAccounts accounts;
  private final EncryptionOffer encryption;
  private final Rules rules;
  private final S3Cors cors;
  private final DocumentMemory documents;
  private final OperationTable operations;
  private final ExecutorService requests;
  private final Runnable wrongKeys;

  /// The services that the operations use.
  ///
  /// @param names finds the account that a bucket's name belongs to
  /// @param rule the operator's rules, which may refuse requests
  /// @param eventReceivers names of the receivers to which buckets may send events
  /// @param wrongKeys hears of each request that is signed with a wrong key
  /// @param requests runs each task on a thread of its own
  public record Services(
      Accounts accounts,
      Containers containers,
      ObjectAccess access,
      ObjectLayers layers,
      Uploads uploads,
      ScopeKeys keys,
      BucketNames names,
      ForeignIds foreignIds,
      BucketReplication replication,
      PeerRequests peers,
      Grantees grantees,
      Rule rule,
      Set<String> eventReceivers,
      Runnable wrongKeys,
      ExecutorService requests) {}

  /// The cluster's limits.
  ///
  /// @param keyBytes the longest key, in UTF-8
  /// @param rows the most rows that servers list at once
  public record Limits(int keyBytes, int rows) {}

  /// @param authorizer decides what the users may do
  /// @param secret the same on every proxy
  public S3Api(
      S3Config config,
      CorsConfig origins,
      Signatures signatures,
      Authorizer authorizer,
      Services services,
      Limits limits,
      ClusterSecret secret) {
    this.config = config;
    this.signatures = signatures;
    this.authorizer = authorizer;
    this.containers = services.containers();
    this.foreignIds = services.foreignIds();
    this.accounts = new BucketAccounts(containers, services.names());
    this.encryption = new EncryptionOffer(services.keys(), config.encryptedDisks());
    this.rules = new Rules(services.rule());
    this.cors = new S3Cors(containers, accounts, signatures, config.domains(), origins);
    this.requests = services.requests();
    this.wrongKeys = services.wrongKeys();
    this.documents = new DocumentMemory(services.layers().heap().pool(128 << 20));
    this.operations = new OperationTable(config, services, limits, secret, encryption, rules);
  }

  @Override
  public Response handle(RequestContext context) {
    return handle(context, Optional.empty());
  }

  /// Answers a request without a signature, whose sender a token has proved.
  ///
  /// @param account that of its bucket
  Response handleIn(String account, RequestContext context) {
    return handle(context, Optional.of(account));
  }

  private Response handle(RequestContext context, Optional<String> named) {
    Response response = answerOrError(context, named);
    cors.show(context, response.headers());
    // Clients log these two, and their makers' support asks for them.
    response.headers().set("x-amz-request-id", context.transactionId());
    response.headers().set("x-amz-id-2", context.transactionId());
    return response;
  }

  /// Whether a request names a bucket that is open to others.
  boolean isOpen(Request request) {
    try {
      return Address.of(request, config.domains()).bucket().filter(accounts::isOpen).isPresent();
    } catch (S3Exception invalid) {
      return false;
    }
  }

  private Response answerOrError(RequestContext context, Optional<String> named) {
    Optional<ObjectPath> about = Optional.empty();
    Optional<String> version = Optional.empty();
    try {
      S3Request given;
      if (named.isPresent()) {
        given = requestIn(named.get(), context);
      } else {
        Address address = Address.of(context.received(), config.domains());
        address.bucket().ifPresent(context.audit()::addresses);
        context.addresses(
            switch (address.scope()) {
              case SERVICE -> UrlForm.Resource.ACCOUNT;
              case BUCKET -> UrlForm.Resource.CONTAINER;
              case OBJECT -> UrlForm.Resource.OBJECT;
            });
        if (context.method().equals("OPTIONS") && address.bucket().isPresent()) {
          return cors.answer(context);
        }
        ForeignApis.refuseListening(context.received(), address);
        Signed signed = signed(context, address);
        if (signed.isAnonymous() && PostObject.isMeant(context.received(), address)) {
          return upload(
              PostObject.read(context, address.bucket().orElseThrow(), signatures), context);
        }
        given = request(context, address, signed);
      }
      about = about(given);
      version = given.versionId();
      about.ifPresent(context::route);
      checkRules(given, about);
      S3Request request = given.resolving(foreignIds);
      checkRights(request, about);
      Optional<CustomerKey> key = request.customerKey();
      return documents.charging(
          context,
          request.operation(),
          request.account(),
          () -> confirmed(request, key, operations.answer(request)));
    } catch (S3Exception problem) {
      if (WRONG_KEYS.contains(problem.code())) {
        wrongKeys.run();
      }
      return error(problem, context);
    } catch (Failure failure) {
      return error(VersionIds.missing(failure, version, meaning(failure, about)), context);
    } catch (ProviderUnavailable logged) {
      return error(
          new S3Exception(ErrorCode.SERVICE_UNAVAILABLE, ProviderUnavailable.FOR_USERS), context);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return error(new S3Exception(ErrorCode.SERVICE_UNAVAILABLE, e), context);
    } catch (IOException | RuntimeException e) {
      return error(unexpected(context, e), context);
    }
  }

  private Response confirmed(S3Request request, Optional<CustomerKey> key, Response answer) {
    if (answer.status() < 300 && request.operation().isOnContent()) {
      encryption.confirm(key, answer.headers());
    }
    return answer;
  }

  private Response error(S3Exception problem, RequestContext context) {
    return ErrorAnswers.of(
        ForeignApis.explained(context.received(), problem), context, config.domains());
  }

  /// Finds out whether the object or its bucket is missing.
  private S3Exception meaning(Failure failure, Optional<ObjectPath> about) {
    try {
      boolean exists =
          failure.kind() == Failure.Kind.MISSING
              && about
                  .filter(path -> containers.info(S3Request.bucketOf(path)).exists())
                  .isPresent();
      return ErrorAnswers.of(failure, about, exists);
    } catch (Failure unknown) {
      return ErrorAnswers.of(unknown, about, false);
    }
  }

  private static S3Exception unexpected(RequestContext context, Exception problem) {
    Optional<HttpFault.Kind> fault = context.clientFault();
    if (fault.isPresent()) {
      return ErrorAnswers.of(fault.get());
    }
    LOG.error(
        "{} {} failed (txn: {})",
        context.method(),
        LoggedTarget.of(context.target()),
        new LoggedTransaction(context.transactionId()),
        problem);
    return new S3Exception(ErrorCode.INTERNAL_ERROR, problem);
  }

  /// Checks a request against the operator's rules. For DeleteObjects, each key is checked as a
  /// request of its own.
  private void checkRules(S3Request request, Optional<ObjectPath> about)
      throws InterruptedException {
    if (request.operation() == S3Operation.REPLICATE_OBJECT) {
      // It counts as the write of an object, whose name only the receiver learns.
      rules.check("PUT", S3Request.object(request.bucket(), "replica"));
    } else if (request.operation() != S3Operation.DELETE_OBJECTS) {
      rules.check(request.context().method(), about.orElse(ObjectPath.account(request.account())));
    }
  }

  /// Checks the right to an operation on an account, or on a bucket and its settings.
  private static void checkRights(S3Request request, Optional<ObjectPath> about) {
    if (request.operation().isJudgedFirst()) {
      ObjectPath path = about.orElseGet(() -> ObjectPath.account(request.account()));
      Effect effect = Effect.of(request.operation().action(), path);
      // An ACL, an inventory or a new bucket is judged again when its document has been read.
      boolean isEarly =
          effect.action() == Action.PUT_BUCKET_ACL
              || effect.action() == Action.CREATE_BUCKET
              || request.operation() == S3Operation.PUT_BUCKET_INVENTORY_CONFIGURATION;
      request.caller().must(isEarly ? effect.tentative() : effect);
    }
  }

  private Signed signed(RequestContext context, Address address) {
    return signatures.verify(
        context.received(),
        address.isInHost() ? address.bucket() : Optional.empty(),
        context.start());
  }

  /// Stores a form's file as if the form's signer had sent a PutObject.
  private Response upload(PostObject form, RequestContext context)
      throws IOException, InterruptedException {
    authenticate(context, form.who());
    RequestContext put = form.asPut(context, requests);
    S3Request request = request(put, form.address(), form.signed());
    ObjectPath object = request.object();
    context.route(object);
    put.route(object);
    try {
      rules.check("PUT", object);
      Response stored = confirmed(request, request.customerKey(), operations.putObject(request));
      return form.answer(stored, context.scheme() + "://" + context.headers().getOr("Host", ""));
    } catch (Failure failure) {
      if (form.problem().isPresent()) {
        throw form.problem().get();
      }
      throw context
          .clientFault()
          .<RuntimeException>map(ErrorAnswers::of)
          .orElse(meaning(failure, Optional.of(object)));
    } finally {
      put.policy().ifPresent(context::concerns);
    }
  }

  /// Sets the caller's rights. A key may have fewer rights than its user.
  private void authenticate(RequestContext context, Optional<Credential> who) {
    context.authenticated(who.map(Credential::principal).orElse(null), authorizer);
    who.ifPresent(key -> context.audit().signedWith(key.accessKeyId()));
  }

  private S3Request request(RequestContext context, Address address, Signed signed) {
    Optional<Credential> who = signed.who();
    authenticate(context, who);
    if (signed.inUrl()) {
      PresignedUrlFields.of(context.received()).forEach(context.headers()::set);
    }
    QueryString query = QueryString.parse(context.received().rawQuery());
    S3Operation operation =
        S3Operation.of(context.method(), address.scope(), query, context.headers())
            .orElseThrow(
                () ->
                    who.isEmpty()
                        ? new S3Exception(ErrorCode.ACCESS_DENIED)
                        : S3Operation.missing(context.method(), address.scope(), query));
    S3Arguments arguments = S3Arguments.parse(operation, query, context.headers());
    if (who.isEmpty()) {
      Anonymous.check(arguments);
    }
    Optional<String> own = who.map(Credential::account);
    return new S3Request(
        context,
        address,
        arguments,
        signed,
        accounts.of(own, context, address, operation),
        source -> accounts.ofSource(own, context, source),
        containers::known);
  }

  private S3Request requestIn(String account, RequestContext context) {
    Address address = Address.of(context.received(), List.of());
    QueryString query = QueryString.parse(context.received().rawQuery());
    S3Operation operation =
        S3Operation.of(context.method(), address.scope(), query, context.headers())
            .orElseThrow(() -> S3Operation.missing(context.method(), address.scope(), query));
    return new S3Request(
        context,
        address,
        S3Arguments.parse(operation, query, context.headers()),
        new Signed(Optional.empty(), BodyForm.UNSIGNED, "", Optional.empty(), false, false),
        address.bucket().map(bucket -> accounts.named(context, account, bucket)).orElse(account),
        source -> accounts.named(context, account, source),
        containers::known);
  }

  private static Optional<ObjectPath> about(S3Request request) {
    if (request.address().bucket().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(request.address().key().isPresent() ? request.object() : request.bucket());
  }
}
