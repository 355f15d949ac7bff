-- Requests of one kind for wrk, in Swift's API or in S3's: see bench/matrix and bench/compare.
--
--   wrk -s requests.lua CONTAINER-URL -- METHOD BYTES PREFIX NAMES TOKEN
--   wrk -s requests.lua BUCKET-URL    -- METHOD BYTES PREFIX NAMES ACCESS-KEY SECRET-KEY [SESSION-TOKEN]
--
-- Reads go to PREFIX-1 to PREFIX-NAMES at random. For writes, each thread has NAMES names of its own, which it uses
-- in turn. If NAMES is 0, each request goes to a new name, and a DELETE with the same PREFIX and as many threads
-- removes what a PUT has written. Bodies are random. The METHOD "LIST" lists 1,000 names that begin with PREFIX.
--
-- Only in S3's API, as its SDKs send them:
--   CHUNKS, TRAILER    a PUT in chunks of 64 KiB: each signed, or with a CRC-32 after the last
--   PART               the parts of the upload of PREFIX whose id is in $UPLOAD_ID
--   RANGE              a GET of one of the first NAMES ranges of PREFIX
--   SSE-PUT, SSE-GET   with a key of the client, which needs HTTPS
--
-- With $COUNT_FAILURES, it reads the responses, and prints the failed ones by status and code.
local ffi = require("ffi")
ffi.cdef [[
  const void *EVP_sha256(void);
  char *SHA256(const char *data, size_t length, char *digest);
  char *HMAC(const void *hash, const char *key, int key_length, const char *data, size_t length, char *mac, void *n);
  unsigned long crc32(unsigned long crc, const char *data, unsigned length);
  int EVP_EncodeBlock(char *text, const void *data, int length);
]]
local digest = ffi.new("char[32]")

local function hmac(key, text)
  return ffi.string(ffi.C.HMAC(ffi.C.EVP_sha256(), key, #key, text, #text, digest, nil), 32)
end

local function hex(bytes)
  return ("%02x"):rep(32):format(bytes:byte(1, 32))
end

local function sha256(text)
  return hex(ffi.string(ffi.C.SHA256(text, #text, digest), 32))
end

local function crc32(text)
  local sum = ffi.new("int32_t[1]", bit.bswap(tonumber(ffi.load("libz.so.1").crc32(0, text, #text))))
  return ffi.string(digest, ffi.C.EVP_EncodeBlock(digest, sum, 4))
end

-- Returns a function that adds signature V4 to the fields of a request, and returns one that signs its chunks.
local function signer(access_key, secret_key, token)
  local now = os.date("!%Y%m%dT%H%M%SZ")
  local scope, key = now:sub(1, 8) .. "/us-east-1/s3/aws4_request", "AWS4" .. secret_key
  for part in scope:gmatch("[^/]+") do key = hmac(key, part) end
  return function(method, path, query, fields)
    local payload = fields["x-amz-content-sha256"] or "UNSIGNED-PAYLOAD"
    fields["x-amz-content-sha256"], fields["x-amz-date"], fields["x-amz-security-token"] = payload, now, token
    local names, lines = { "host" }, ""
    for name in pairs(fields) do names[#names + 1] = name end
    table.sort(names)
    for _, name in ipairs(names) do lines = lines .. name .. ":" .. (fields[name] or wrk.headers["Host"]) .. "\n" end
    local signed = table.concat(names, ";")
    local hash = sha256(table.concat({ method, path, query or "", lines, signed, payload }, "\n"))
    local signature = hex(hmac(key, ("AWS4-HMAC-SHA256\n%s\n%s\n%s"):format(now, scope, hash)))
    fields["Authorization"] = ("AWS4-HMAC-SHA256 Credential=%s/%s, SignedHeaders=%s, Signature=%s")
      :format(access_key, scope, signed, signature)
    return function(chunk)
      local text = table.concat({ "AWS4-HMAC-SHA256-PAYLOAD", now, scope, signature, sha256(""), sha256(chunk) }, "\n")
      signature = hex(hmac(key, text))
      return ";chunk-signature=" .. signature
    end
  end
end

local function chunked(body, extension, trailer)
  local pieces = {}
  for at = 1, #body, 65536 do
    local chunk = body:sub(at, at + 65535)
    pieces[#pieces + 1] = ("%x"):format(#chunk) .. extension(chunk) .. "\r\n" .. chunk .. "\r\n"
  end
  return table.concat(pieces) .. "0" .. extension("") .. "\r\n" .. trailer .. "\r\n"
end

local function fields_of(kind, bytes, name)
  if kind == "RANGE" then return { range = ("bytes=%d-%d"):format((name - 1) * bytes, name * bytes - 1) } end
  if kind:find("^SSE") then
    local sse = "x-amz-server-side-encryption-customer-"
    return { [sse .. "algorithm"] = "AES256", [sse .. "key"] = ("A"):rep(43) .. "=", [sse .. "key-md5"] = "cLyPS3KoaSFGi/joRB3OUQ==" }
  end
  if kind ~= "CHUNKS" and kind ~= "TRAILER" then return {} end
  return {
    ["content-encoding"] = "aws-chunked",
    ["x-amz-decoded-content-length"] = bytes,
    ["x-amz-content-sha256"] = kind == "CHUNKS" and "STREAMING-AWS4-HMAC-SHA256-PAYLOAD" or "STREAMING-UNSIGNED-PAYLOAD-TRAILER",
    ["x-amz-trailer"] = kind == "TRAILER" and "x-amz-checksum-crc32" or nil,
  }
end

local methods = { CHUNKS = "PUT", TRAILER = "PUT", PART = "PUT", ["SSE-PUT"] = "PUT", ["SSE-GET"] = "GET", RANGE = "GET", LIST = "GET" }

local threads = {}

function setup(thread)
  threads[#threads + 1] = thread
  thread:set("number", #threads)
end

failures = {}

if os.getenv("COUNT_FAILURES") then
  function response(status, _, body)
    if status < 300 then return end
    local kind = status .. " " .. (body:match("<Code>(.-)</Code>") or "without a code")
    failures[kind] = (failures[kind] or 0) + 1
  end
end

local next_request

function init(arguments)
  local kind, bytes, prefix, names, user, secret, token = unpack(arguments)
  local method, host = methods[kind] or kind, wrk.headers["Host"]
  local sign = secret and signer(user, secret, token) or function(_, _, _, fields) fields["X-Auth-Token"] = user end
  local body = method == "PUT" and assert(io.open("/dev/urandom", "rb")):read(tonumber(bytes)) or nil
  local function place(name)
    if kind == "LIST" then return wrk.path, (secret and "list-type=2" or "format=json&limit=1000") .. "&prefix=" .. prefix end
    local path = wrk.path .. "/" .. prefix
    if kind == "PART" then return path, "partNumber=" .. name:gsub("-", "") .. "&uploadId=" .. os.getenv("UPLOAD_ID") end
    return kind == "RANGE" and path or path .. "-" .. name
  end
  local function to(name)
    local path, query = place(name)
    local fields, sent = fields_of(kind, bytes, name), body
    local sign_chunk = sign(method, path, query, fields)
    if kind == "CHUNKS" then sent = chunked(body, sign_chunk, "") end
    if kind == "TRAILER" then sent = chunked(body, function() return "" end, "x-amz-checksum-crc32:" .. crc32(body) .. "\r\n") end
    return method, query and path .. "?" .. query or path, fields, sent
  end

  if body and names == "1" then
    wrk.method, wrk.path, wrk.headers, wrk.body = to(number .. "-1")
    wrk.headers["Host"], request = host, nil
    return
  end

  local prepared, sent = {}, 0
  for name = 1, tonumber(names) do prepared[name] = wrk.format(to(body and number .. "-" .. name or name)) end
  math.randomseed(number)
  function next_request()
    sent = sent + 1
    if #prepared == 0 then return wrk.format(to(number .. "-" .. sent)) end
    return prepared[body and sent % #prepared + 1 or math.random(#prepared)]
  end
end

function done(_, latency)
  print(("p99 in ms: %.1f"):format(latency:percentile(99) / 1000))
  local all = {}
  for _, thread in ipairs(threads) do
    for kind, count in pairs(thread:get("failures")) do all[kind] = (all[kind] or 0) + count end
  end
  for kind, count in pairs(all) do print(("failed: %d times %s"):format(count, kind)) end
end

function request()
  return next_request()
end
