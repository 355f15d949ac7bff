// client.js URL TOKEN - administers a server with the generated Api.js, and holds each response to its schema.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import Ajv from 'ajv';
import { Api } from './Api.js';

const [baseUrl, token] = process.argv.slice(2);
const api = new Api({ baseUrl, baseApiParams: { headers: { 'X-Auth-Token': token, Accept: 'application/json' } } });

// A field that the file does not name is a fault here. And Ajv knows "nullable" only beside "type".
const file = JSON.parse(readFileSync('openapi.json'), (_, it) => {
  if (it?.type === 'object' && it.properties) return { ...it, additionalProperties: false };
  return it?.nullable && it.allOf ? { anyOf: [...it.allOf, { type: 'null' }] } : it;
});
const ajv = new Ajv({ strict: false, validateFormats: false, allErrors: true }).addSchema(file, 'file');
const operations = Object.values(file.paths).flatMap(Object.values);

async function call(id, ...args) {
  const response = await Object.values(api).find((part) => part?.[id])[id](...args).catch((refusal) => refusal);
  const described = response.ok ? operations.find((one) => one.operationId === id).responses[response.status] : file.components.responses.Error;
  const body = response.ok ? response.data : (response.error ?? (await response.json()));
  const name = described.content?.['application/json'].schema.$ref;
  assert(!name || ajv.validate('file' + name, body), `${id}: ${ajv.errorsText()} in ${JSON.stringify(body)}`);
  if (!response.ok) throw Object.assign(new Error(`${id}: ${body.message}`), { code: body.code });
  return body;
}

for (const user of ['shop:ann', 'shop:bob', 'shop:eve']) await call('createUser', { user, groups: ['staff'] });
await assert.rejects(call('createUser', { user: 'shop:ann' }), { code: 'AlreadyExists' });
const first = await call('listUsers', { of: 'shop', limit: 2 });
const second = await call('listUsers', { of: 'shop', limit: 2, after: first.next });
assert.deepEqual([first, second].map((page) => page.users.map((one) => one.user)), [['shop:ann', 'shop:bob'], ['shop:eve']]);

const key = await call('createKey', { user: 'shop:ann', read_only: true });
assert.equal((await call('listKeys', { of: 'shop:ann' })).keys[0].access_key_id, key.access_key_id);

await fetch(baseUrl + '/v1/AUTH_shop/photos', { method: 'PUT', headers: { 'X-Auth-Token': token } });
const shop = { account: 'shop' };
const question = { ...shop, path: '/photos/cat.jpg', as: 'shop:ann', do: 's3:GetObject' };
assert.equal((await call('explainAccess', question)).allowed, false);
const Statement = [{ Effect: 'Allow', Action: 's3:GetObject', Resource: 'arn:aws:s3:::photos/*' }];
await call('putPolicy', 'viewers', { Version: '2012-10-17', Statement }, shop);
await call('attachPolicy', 'viewers', { groups: ['staff'] }, shop);
assert.equal((await call('explainAccess', question)).allowed, true);
await call('summarizeAccess', { ...shop, path: '/photos' });

await call('setBucketQuota', 'AUTH_shop', 'photos', { bytes: 5e9 });
assert.equal((await call('getBucketQuota', 'AUTH_shop', 'photos')).bytes, 5e9);
await call('listBucketUsage', 'AUTH_shop');
await call('findReplicas', { path: '/AUTH_shop/photos' });
await call('getRing', { ring: 'object' });

await call('deleteUser', 'shop:eve');
await assert.rejects(call('getUser', 'shop:eve'), { code: 'NoSuchUser' });

// All else that can be asked without naming anything.
for (const { get } of Object.values(file.paths)) {
  if (get && !get.parameters?.some((one) => one.required)) await call(get.operationId);
}
