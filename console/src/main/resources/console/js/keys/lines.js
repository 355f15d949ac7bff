// @ts-check
// The lines that connect a program: for bash and zsh, or for Python.
import { quoted } from '../page/shell.js';
import { shown } from '../words.js';

/**
 * @typedef {object} Facts
 * @property {string} url of the S3 API
 * @property {string} region
 * @property {string} id
 * @property {string} secret
 * @property {string} bucket may be empty
 * @property {boolean} createsBuckets whether the key may do that
 * @property {string} authority a file of certificates to trust; may be empty
 */

/** @param {Record<string, string>} variables those without a value are left out */
const exported = variables =>
  Object.entries(variables).filter(([, value]) => value).map(([name, value]) => `export ${name}=${quoted(value)}`);

/** @param {Facts} facts */
const credentials = ({ id, secret, region }) => [
  ...exported({ AWS_ACCESS_KEY_ID: id, AWS_SECRET_ACCESS_KEY: secret, AWS_DEFAULT_REGION: region }),
  'unset AWS_SESSION_TOKEN',
];

/** @param {string} text */
const python = text => shown(JSON.stringify(text));

/** @type {Record<string, {about: string, lines: (facts: Facts) => string[]}>} */
export const S3_PROGRAMS = {
  aws: {
    about: 'Paste this into bash or zsh. It holds for that terminal. The last line prints nothing for an empty list.',
    lines: facts => [
      ...credentials(facts),
      ...exported({ AWS_ENDPOINT_URL: facts.url, AWS_CA_BUNDLE: facts.authority }),
      'aws --endpoint-url "$AWS_ENDPOINT_URL" s3 ls' + (facts.bucket && ' ' + quoted('s3://' + facts.bucket)),
    ],
  },
  rclone: {
    about: 'Paste this into bash or zsh. It saves the remote “martlet”, in place of an earlier one of that name.',
    lines: ({ url, region, id, secret, bucket, createsBuckets, authority }) => [
      // Older versions fail with this variable, which the lines for aws set.
      ...authority ? ['unset AWS_CA_BUNDLE'] : [],
      // Without this option, rclone tries to create the bucket before an upload.
      `rclone config create martlet s3 provider=Other ${bucket || !createsBuckets ? 'no_check_bucket=true ' : ''}\\`,
      `  endpoint=${quoted(url)} region=${quoted(region)} \\`,
      `  access_key_id=${quoted(id)} \\`,
      `  secret_access_key=${quoted(secret)} > /dev/null`,
      ...exported({ RCLONE_CA_CERT: authority }),
      `rclone lsf ${quoted('martlet:' + bucket)}`,
    ],
  },
  restic: {
    about: 'Paste this into bash or zsh. It creates a repository, and asks for a new password to encrypt it.',
    lines: facts => [
      ...credentials(facts),
      ...exported({ RESTIC_REPOSITORY: `s3:${facts.url}/${facts.bucket || 'backups'}/restic` }),
      'restic init' + (facts.authority && ' --cacert ' + quoted(facts.authority)),
    ],
  },
  boto3: {
    about: 'Paste this into Python. Keep the secret out of version control.',
    lines: ({ url, region, id, secret, bucket, authority }) => [
      'import boto3',
      's3 = boto3.client(',
      '    "s3",',
      ...Object.entries({
        endpoint_url: url, region_name: region, aws_access_key_id: id, aws_secret_access_key: secret, verify: authority,
      }).filter(([, value]) => value).map(([name, value]) => `    ${name}=${python(value)},`),
      ')',
      bucket
        ? `print([one["Key"] for one in s3.list_objects_v2(Bucket=${python(bucket)}).get("Contents", [])])`
        : 'print([one["Name"] for one in s3.list_buckets()["Buckets"]])',
    ],
  },
};

/**
 * `read` is in the last line, because it would take a further pasted line for the key.
 * @param {{auth: string, login: string, bucket: string, authority: string}} facts
 */
export const swiftLines = ({ auth, login, bucket, authority }) => [
  ...exported({ ST_AUTH: auth, ST_USER: login, OS_CACERT: authority }),
  "printf 'Key or password: '; IFS= read -rs ST_KEY; echo; export ST_KEY; swift list"
    + (bucket && ' ' + quoted(bucket)),
];
