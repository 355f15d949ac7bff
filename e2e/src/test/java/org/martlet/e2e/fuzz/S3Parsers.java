package org.martlet.e2e.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.martlet.e2e.fuzz.ExtremeInputs.ofJsonContent;
import static org.martlet.e2e.fuzz.ExtremeInputs.ofXmlContent;
import static org.martlet.e2e.fuzz.ExtremeInputs.ofXmlSyntax;
import static org.martlet.e2e.fuzz.ExtremeInputs.repeated;

import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.martlet.common.model.Sha256;
import org.martlet.e2e.fuzz.ExtremeInputs.Input;
import org.martlet.remote.s3.PeerRequest;

/// The parsers behind the S3 API's port: its documents, forms and headers, STS, IAM, and MinIO's
/// admin API. The bucket `plain` has the object `o`, and so has `locked`, with Object Lock.
final class S3Parsers {
  /// The id and the secret of an access key that may administer.
  static final String ADMIN_KEY = "ADMINISTRATORKEY";

  private static final int DOCUMENT = 2 << 20;
  private static final int HEADER = 16_000;
  private static final String TAG = "<Tag><Key>k#</Key><Value>v</Value></Tag>";
  private static final String ACL =
      """
      <AccessControlPolicy><AccessControlList><Grant><Grantee><ID>test:tester#</ID></Grantee>\
      <Permission>READ</Permission></Grant></AccessControlList></AccessControlPolicy>""";
  private static final String STATEMENT =
      """
      "Effect":"Deny","Action":"s3:GetObject","Resource":"arn:aws:s3:::locked/x",\
      "Condition":{"StringLike":{"aws:Referer":"x"},"NumericEquals":{"aws:EpochTime":1}}""";
  private static final String POLICY = "{\"Version\":\"2012-10-17\",\"Statement\":[{%s}]}";
  private static final String USER_POLICY = POLICY.formatted(STATEMENT);

  /// The operation, its request, the class that parses it, the example's status, and the example.
  private static final String XML_DOCUMENTS =
      """
      CreateBucket | PUT /made | Buckets | 200 | <CreateBucketConfiguration>\
      <LocationConstraint>us-east-1</LocationConstraint><Tags>TAG</Tags></CreateBucketConfiguration>
      DeleteObjects | POST /plain?delete | DeleteObjects | 200 | <Delete><Quiet>false</Quiet>\
      <Object><Key>k#</Key><VersionId>none</VersionId></Object></Delete>
      CompleteMultipartUpload | POST /plain/o?uploadId=UPLOAD | PartList | 400 |\
       <CompleteMultipartUpload><Part><PartNumber>#</PartNumber><ETag>e</ETag></Part>\
      </CompleteMultipartUpload>
      PutObjectTagging | PUT /plain/o?tagging | TagRules | 200 |\
       <Tagging><TagSet>TAG</TagSet></Tagging>
      PutBucketTagging | PUT /plain?tagging | TagRules | 204 |\
       <Tagging><TagSet>TAG</TagSet></Tagging>
      PutObjectAcl | PUT /plain/o?acl | AclDocument | 400 | GRANTS
      PutBucketAcl | PUT /plain?acl | AclDocument | 400 | GRANTS
      PutObjectLockConfiguration | PUT /locked?object-lock | LockSetting | 200 |\
       <ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rule>\
      <DefaultRetention><Mode>GOVERNANCE</Mode><Days>1</Days></DefaultRetention></Rule>\
      </ObjectLockConfiguration>
      PutObjectRetention | PUT /locked/o?retention | LockDocuments | 200 | <Retention>\
      <Mode>GOVERNANCE</Mode><RetainUntilDate>2099-01-01T00:00:00Z</RetainUntilDate></Retention>
      PutObjectLegalHold | PUT /locked/o?legal-hold | LockDocuments | 200 |\
       <LegalHold><Status>ON</Status></LegalHold>
      PutBucketVersioning | PUT /locked?versioning | VersioningSetting | 200 |\
       <VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>
      PutPublicAccessBlock | PUT /locked?publicAccessBlock | AccessSettings | 200 |\
       <PublicAccessBlockConfiguration><BlockPublicAcls>true</BlockPublicAcls>\
      </PublicAccessBlockConfiguration>
      PutBucketOwnershipControls | PUT /locked?ownershipControls | OwnershipSetting | 200 |\
       <OwnershipControls><Rule><ObjectOwnership>ObjectWriter</ObjectOwnership></Rule>\
      </OwnershipControls>
      PutBucketCors | PUT /plain?cors | CorsSetting | 200 | <CORSConfiguration><CORSRule><ID>i</ID>\
      <AllowedOrigin>o#</AllowedOrigin><AllowedMethod>GET</AllowedMethod>\
      <AllowedHeader>h#</AllowedHeader><MaxAgeSeconds>1</MaxAgeSeconds></CORSRule>\
      </CORSConfiguration>
      PutBucketWebsite | PUT /locked?website | WebsiteSetting | 200 | <WebsiteConfiguration>\
      <IndexDocument><Suffix>i</Suffix></IndexDocument><ErrorDocument><Key>e</Key></ErrorDocument>\
      </WebsiteConfiguration>
      PutBucketEncryption | PUT /locked?encryption | EncryptionSetting | 200 |\
       <ServerSideEncryptionConfiguration><Rule><ApplyServerSideEncryptionByDefault>\
      <SSEAlgorithm>AES256</SSEAlgorithm></ApplyServerSideEncryptionByDefault></Rule>\
      </ServerSideEncryptionConfiguration>
      PutBucketLifecycleConfiguration | PUT /plain?lifecycle | RuleReader | 200 |\
       <LifecycleConfiguration><Rule><ID>r#</ID><Status>Enabled</Status><Filter><And>\
      <Prefix>p</Prefix>TAG</And></Filter><Expiration><Days>9</Days></Expiration></Rule>\
      </LifecycleConfiguration>
      PutBucketInventoryConfiguration | PUT /plain?inventory&id=i | InventoryReader | 200 |\
       <InventoryConfiguration><Id>i</Id><IsEnabled>false</IsEnabled><Destination>\
      <S3BucketDestination><Bucket>arn:aws:s3:::plain</Bucket><Format>CSV</Format>\
      <Prefix>p</Prefix></S3BucketDestination></Destination><Schedule><Frequency>Daily</Frequency>\
      </Schedule><IncludedObjectVersions>All</IncludedObjectVersions></InventoryConfiguration>
      PutBucketNotificationConfiguration | PUT /plain?notification | NotificationDocument | 400 |\
       <NotificationConfiguration><QueueConfiguration><Id>n#</Id><Queue>arn:aws:sqs:::none</Queue>\
      <Event>s3:ObjectCreated:*</Event><Filter><S3Key><FilterRule><Name>prefix</Name>\
      <Value>p#/</Value></FilterRule></S3Key></Filter></QueueConfiguration>\
      </NotificationConfiguration>
      PutBucketLogging | PUT /plain?logging | Settings | 200 |\
       <BucketLoggingStatus> </BucketLoggingStatus>
      PutBucketRequestPayment | PUT /plain?requestPayment | Settings | 200 |\
       <RequestPaymentConfiguration><Payer>BucketOwner</Payer></RequestPaymentConfiguration>
      PutBucketReplication | PUT /locked?replication | ReplicationReader | 400 |\
       <ReplicationConfiguration><Role>none</Role><Rule><ID>r#</ID><Priority>#</Priority>\
      <Status>Enabled</Status><Filter><And><Prefix>p</Prefix>TAG</And></Filter><Destination>\
      <Bucket>arn:aws:s3:::plain</Bucket></Destination></Rule></ReplicationConfiguration>
      """;

  private final S3Signer signer = new S3Signer();
  private final String upload;
  private final Dice dice;

  /// @param upload the id of an open upload to `plain/o`
  S3Parsers(String upload, Dice dice) {
    this.upload = upload;
    this.dice = dice;
  }

  /// @param line the method and the target, without percent-encoding
  static Shot signed(S3Signer signer, String line, Map<String, String> fields, String body) {
    String[] words = line.split("[ ?&]");
    Map<String, String> query = new HashMap<>();
    Stream.of(words)
        .skip(2)
        .map(pair -> (pair + "=").split("=", -1))
        .forEach(pair -> query.put(pair[0], pair[1]));
    return signer.header(
        words[0], words[1], query, fields, S3Signer.Form.HASHED, body.getBytes(ISO_8859_1));
  }

  private Shot document(String line, String body) {
    String checksum = S3Signer.crc32(body.getBytes(ISO_8859_1));
    return signed(signer, line, Map.of("x-amz-checksum-crc32", checksum), body);
  }

  List<RequestParser> all() {
    List<RequestParser> all = new ArrayList<>();
    XML_DOCUMENTS.lines().forEach(line -> all.add(xml(line.split(" \\| "))));
    all.addAll(List.of(bucketPolicy(), mirrorMessage(), form(), postPolicy(), chunks()));
    all.addAll(calls());
    all.addAll(headers());
    return all;
  }

  private RequestParser xml(String[] cells) {
    String example = cells[4].replace("TAG", TAG).replace("GRANTS", ACL);
    boolean isDeletion = cells[0].equals("DeleteObjects");
    int size = isDeletion || cells[0].equals("CompleteMultipartUpload") ? 7_168_000 : DOCUMENT;
    List<Input> inputs = new ArrayList<>(ofXmlContent(example, size, dice));
    // All documents share one reader, so the largest one gets all of these inputs.
    List<Input> syntax = ofXmlSyntax(example, size);
    inputs.addAll(isDeletion ? syntax : List.of(dice.of(syntax)));
    String line = cells[1].replace("UPLOAD", upload);
    return new RequestParser(
        cells[0],
        cells[2],
        text -> document(line, text),
        example,
        Integer.parseInt(cells[3]),
        inputs);
  }

  private RequestParser bucketPolicy() {
    String example = POLICY.formatted("\"Principal\":\"*\"," + STATEMENT);
    List<Input> inputs = new ArrayList<>(ofJsonContent(example, 20 << 10));
    inputs.addAll(ExtremeInputs.ofJsonStructure("", "", DOCUMENT));
    return new RequestParser(
        "PutBucketPolicy",
        "PolicySyntax",
        text -> document("PUT /locked?policy", text),
        example,
        204,
        inputs);
  }

  private RequestParser mirrorMessage() {
    String example =
        """
        {"mirror":"0123456789abcdef","account":"a","bucket":"b","ask":{"more":1,"to":"release"}}""";
    Function<String, Shot> request =
        text -> {
          String frame =
              PeerRequest.PROTOCOL
                  + " "
                  + text.length()
                  + " "
                  + Sha256.hex(text.getBytes(ISO_8859_1));
          return signed(
              signer, "POST /locked?replica", Map.of("x-amz-martlet-message", frame), text);
        };
    return new RequestParser(
        "ReplicateObject", "PeerRequests", request, example, 200, ofJsonContent(example, 1 << 20));
  }

  static String part(String name, String value) {
    return "--edge\r\nContent-Disposition: form-data; name=\"%s\"\r\n\r\n%s\r\n"
        .formatted(name, value);
  }

  static Shot form(String path, String body) {
    return new Shot("POST " + path)
        .with("Content-Type", "multipart/form-data; boundary=edge")
        .body(body);
  }

  /// Forms of S3 and of Swift share their reader.
  static List<Input> ofForms(String end) {
    int size = 1 << 20;
    String head = "--edge\r\nContent-Disposition: form-data";
    return List.of(
        repeated(size, "", part("f#", ""), end),
        repeated(size, "", part("", ""), end),
        repeated(size, "", "\r\n", end),
        repeated(size, "--edge\r\n", "h#:\r\n", "\r\n\r\n" + end),
        repeated(size, "", head + ";a=\"\\\"\"".repeat(2000) + "\r\n\r\n\r\n", end),
        repeated(size, head + "; name=a\r\n\r\n", "\r\n--edg", "\r\n" + end));
  }

  private static RequestParser form() {
    String end = part("key", "k") + part("file", "") + "--edge--\r\n";
    return new RequestParser(
        "PostObject", "PostObject", text -> form("/plain", text), end, 403, ofForms(end));
  }

  private RequestParser postPolicy() {
    String example =
        """
        {"expiration":"2099-01-01T00:00:00Z","conditions":[{"bucket":"plain"},\
        ["starts-with","$key",""],["starts-with","$x-amz-algorithm",""],\
        ["starts-with","$x-amz-credential",""],["starts-with","$x-amz-date",""]]}""";
    Function<String, Shot> request =
        text -> {
          StringBuilder body = new StringBuilder(part("key", "k"));
          signer.formFields(base64(text)).forEach((name, value) -> body.append(part(name, value)));
          return form("/plain", body + part("file", "") + "--edge--\r\n");
        };
    return new RequestParser(
        "POST policy", "PostPolicyReader", request, example, 204, ofJsonContent(example, 15_000));
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(ISO_8859_1));
  }

  private RequestParser chunks() {
    int length = 100_000;
    String end = "0\r\nx-amz-checksum-crc32:" + S3Signer.crc32(new byte[length]) + "\r\n\r\n";
    String whole = Integer.toHexString(length) + "\r\n" + "\0".repeat(length) + "\r\n";
    Function<String, Shot> request =
        text ->
            signer
                .header(
                    "PUT",
                    "/plain/chunks",
                    Map.of(),
                    Map.of(),
                    S3Signer.Form.CHUNKS_AND_TRAILER,
                    new byte[length])
                .body(text);
    return new RequestParser(
        "aws-chunked",
        "ObjectWrites",
        request,
        whole + end,
        200,
        List.of(
            repeated(6 * length + end.length(), "", "1\r\n\0\r\n", end),
            repeated(DOCUMENT, "", "1;" + "e".repeat(1000) + "\r\n\0\r\n", end),
            repeated(DOCUMENT, whole + "0\r\n", "t#:v\r\n", "\r\n"),
            repeated(DOCUMENT, whole + end, "\r\n", ""),
            repeated(DOCUMENT, "", "0", end)));
  }

  private List<RequestParser> calls() {
    int form = 96 << 10;
    String list = "Action=ListUsers";
    String jwt = "Action=AssumeRoleWithWebIdentity&WebIdentityToken=";
    String claims = "{\"iss\":\"nobody\",\"exp\":1,\"aud\":\"a\",\"more\":1}";
    Base64.Encoder url = Base64.getUrlEncoder().withoutPadding();
    String group = "{\"group\":\"g\",\"members\":[\"nobody\"],\"isRemove\":true}";
    return List.of(
        new RequestParser(
            "IAM form",
            "QueryEndpoint",
            text -> call("iam", text),
            list,
            200,
            List.of(
                repeated(form, list, "&a#=", ""),
                repeated(form, list + "&", "%ff", "=1"),
                repeated(form, list + "&Tags", ".member.1", "=1"),
                repeated(form, list + "&MaxItems=", "9", ""),
                repeated(form, list + "&Marker=", "a", ""))),
        new RequestParser(
            "session policy",
            "PolicySyntax",
            text -> call("sts", "Action=AssumeRole&Policy=" + URLEncoder.encode(text, ISO_8859_1)),
            USER_POLICY,
            200,
            ofJsonContent(USER_POLICY, 2048)),
        new RequestParser(
            "JWT",
            "Jwts",
            text ->
                call(
                    "sts",
                    jwt
                        + "eyJhbGciOiJSUzI1NiJ9."
                        + url.encodeToString(text.getBytes(ISO_8859_1))
                        + ".AA"),
            claims,
            400,
            ofJsonContent(claims, 14_900)),
        new RequestParser(
            "MinIO's messages",
            "MinioAdminApi MinioJson",
            text -> minio("update-group-members", text),
            group,
            404,
            ofJsonContent(group, 64 << 10)),
        new RequestParser(
            "MinIO's policies",
            "MinioPolicy PolicyDocuments",
            text -> minio("add-canned-policy?name=canned", text),
            USER_POLICY,
            200,
            ofJsonContent(USER_POLICY, 20 << 10)),
        new RequestParser(
            "MinIO's encrypted messages",
            "MinioAdminApi",
            text -> minio("add-user?accessKey=someone", text),
            "\0".repeat(100),
            400,
            List.of(repeated(64 << 10, "", "\0", ""))));
  }

  private static Shot call(String service, String form) {
    Map<String, String> type = Map.of("Content-Type", "application/x-www-form-urlencoded");
    return signed(new S3Signer(service, ADMIN_KEY, ADMIN_KEY), "POST /", type, form);
  }

  private static Shot minio(String route, String body) {
    S3Signer signer = new S3Signer("s3", ADMIN_KEY, ADMIN_KEY);
    return signed(signer, "PUT /minio/admin/v3/" + route, Map.of("User-Agent", "MinIO"), body);
  }

  private List<RequestParser> headers() {
    String get = "GET /plain/o";
    String put = "PUT /plain/h";
    return List.of(
        header(get, "Range", "bytes=0-0", 206, ",0-0", "0", " "),
        header(get, "If-None-Match", "\"a\"", 200, ",\"#\"", ",\"", ", "),
        header(get, "If-Modified-Since", "Sat", 200, "(", " 1"),
        header(put, "Content-Type", "a/b", 200, ";", "; ", "\u00e9"),
        header(put, "x-amz-meta-a", "a", 200, " =?utf-8?b?YQ==?=", " =?a?q?"),
        header(put, "x-amz-tagging", "a=b", 200, "&#=", "&", "%"),
        header(put, "x-amz-grant-read", "id=test:tester", 200, ",id=test:tester", ",id=#", " "),
        header(put, "x-amz-copy-source", "/plain/o", 200, "?", "/", "%2F"),
        new RequestParser(
            "encryption context",
            "EncryptionHeaders",
            text ->
                signed(
                    signer,
                    put,
                    Map.of(
                        "x-amz-server-side-encryption",
                        "aws:kms",
                        "x-amz-server-side-encryption-context",
                        base64(text)),
                    ""),
            "{\"a\":\"b\"}",
            200,
            ofJsonContent("{\"a\":\"b\"}", 1500)),
        new RequestParser(
            "Authorization",
            "",
            text -> new Shot(get).with("Authorization", text),
            "AWS4-HMAC-SHA256 Credential=a",
            400,
            List.of(
                repeated(HEADER, "AWS4-HMAC-SHA256 ", "Credential=", ""),
                repeated(HEADER, "AWS4-HMAC-SHA256 Credential=", "/", ""),
                repeated(HEADER, "AWS ", ":", ""))),
        new RequestParser(
            "query",
            "",
            text -> signed(signer, "GET /plain?" + text, Map.of(), ""),
            "prefix=a",
            200,
            List.of(
                repeated(7000, "a=", "&#=", ""),
                repeated(7000, "prefix=", "a", ""),
                repeated(2500, "delimiter=", "/", ""),
                repeated(7000, "max-keys=", "9", ""))));
  }

  private RequestParser header(
      String line, String name, String example, int status, String... pieces) {
    return new RequestParser(
        name,
        "",
        text -> signed(signer, line, Map.of(name, text), ""),
        example,
        status,
        Stream.of(pieces)
            .flatMap(
                piece -> Stream.of(8192, HEADER).map(size -> repeated(size, example, piece, "0")))
            .toList());
  }
}
