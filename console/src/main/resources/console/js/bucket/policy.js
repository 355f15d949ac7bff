// @ts-check
// The bucket policy, and what it would mean before it is saved.
import { useId, useState } from 'preact/hooks';
import { who } from '../api.js';
import { html } from '../html.js';
import { json } from '../page/json.js';
import { useAction } from '../page/loaded.js';
import { mustBeGrantees } from '../people/grantees.js';
import { PolicyEditor } from '../policy/editor.js';
import { ARN, policyOf, WRITE } from '../policy/write.js';
import { s3 } from '../s3/client.js';
import { count, shown } from '../words.js';
import { binder, Field } from './controls.js';
import { ACTIONS, Grantees, nullIfForbidden, rightsOf, summaryOf } from './grantees.js';

/** @import { Summary } from './grantees.js' */
/** @import { Setting } from './section.js' */
/** @import { Bucket } from './stored.js' */

const READ = 's3:GetObject';

/** @param {Bucket} target */
function templates({ account, bucket }) {
  const arn = ARN + bucket, files = `${arn}/*`, both = [arn, files];
  const tenant = account.slice(account.indexOf('_') + 1), user = { AWS: `${tenant}:USER` };
  const read = [READ, 's3:ListBucket'];
  /** @type {[string, string, string, unknown, unknown, unknown, unknown?][]} */
  const statements = [
    ['Everybody reads', 'PublicRead', 'Allow', '*', READ, files],
    ['Everybody reads one folder', 'PublicFolder', 'Allow', '*', READ, `${arn}/public/*`],
    ['One user reads', 'Reader', 'Allow', user, read, both],
    ['One user reads and writes', 'Writer', 'Allow', user, [...read, ...WRITE], both],
    ['Nobody deletes', 'NoDeletion', 'Deny', '*', ['s3:DeleteObject', 's3:DeleteObjectVersion'], files],
    ['Only from one network', 'Network', 'Deny', '*', 's3:*', both,
      { NotIpAddress: { 'aws:SourceIp': '192.0.2.0/24' } }],
    ['Only with HTTPS', 'Https', 'Deny', '*', 's3:*', both, { Bool: { 'aws:SecureTransport': 'false' } }],
  ];
  return statements.map(([name, Sid, Effect, Principal, Action, Resource, Condition]) =>
    ({ name, text: policyOf({ Sid, Effect, Principal, Action, Resource, Condition }) }));
}

/**
 * @param {Bucket} target
 * @param {string} policy
 * @param {{as: string, action: string, key?: string, facts?: string}} request
 * @returns {Promise<{allowed: boolean, rule: string}>}
 */
function explain({ account, bucket }, policy, { as, action, key = '', facts = '' }) {
  const query = new URLSearchParams([
    ['storage_account', account], ['path', `/${bucket}/${/bucket|configuration/i.test(action) ? '' : key}`],
    ['as', as.trim() || '*'], ['do', action.trim() || READ], ...(facts.match(/\S+/g) ?? []).map(fact => ['with', fact]),
  ]);
  return json('POST', `access?${query}`, { policy });
}

/**
 * What has less effect than it seems to. If the request fails, no warning is shown.
 * @param {Bucket} target
 * @param {string} policy
 * @returns {Promise<string[]>}
 */
function warningsOf({ account, bucket }, policy) {
  const query = new URLSearchParams({ account: account.slice(account.indexOf('_') + 1) });
  return json('POST', `policy-warnings?${query}`, { policy, bucket }).then(answer => answer.warnings, () => []);
}

/**
 * Refuses new principals that can mean nobody, such as the placeholder of a template.
 * @type {(bucket: Bucket, summary: Summary, stored: string) => Promise<void>}
 */
async function mustNameUsers(bucket, { grantees }, stored) {
  const before = (await summaryOf(bucket, stored)).grantees.map(one => one.name);
  const names = grantees.filter(one => one.kind === 'named' && !before.includes(one.name)).map(one => one.name);
  const placeholder = names.find(name => name.endsWith(':USER'));
  if (placeholder) throw new Error(`Put the name of a user in place of USER in ${shown(placeholder)}.`);
  await mustBeGrantees(bucket.account, names);
}

/** @param {{bucket: Bucket, text: string}} props */
function TryRequest({ bucket, text }) {
  const [request, set] = useState({ as: '', action: '', key: 'example.txt', facts: '' });
  const [result, setResult] = useState({ request, text, words: '' });
  const { run, busy, fault } = useAction();
  const bind = binder(request, set), actions = useId();
  const ask = () => run(async () => {
    const { allowed, rule } = await explain(bucket, text, request);
    setResult({ request, text, words: `${allowed ? 'Allowed' : 'Denied'}: ${shown(rule)}.` });
  });
  /** @param {KeyboardEvent} event Enter would save the policy */
  const onKeyDown = event => {
    if (event.key !== 'Enter') return;
    event.preventDefault();
    ask();
  };
  return html`<fieldset class="boxed" onKeyDown=${onKeyDown}><legend>Try a request against the text above</legend>
    <div class="side-by-side">
      <${Field} label="User or access key" hint="account:user. Empty: somebody without a key." ...${bind('as')} />
      <${Field} label="Action" list=${actions} placeholder=${READ} ...${bind('action')} />
      <${Field} label="File" ...${bind('key')} />
      <${Field} label="Values for conditions" hint="As in aws:SourceIp=192.0.2.7" ...${bind('facts')} /></div>
    <datalist id=${actions}>${Object.keys(ACTIONS).map(action => html`<option value=${action} />`)}</datalist>
    <div class="end left"><button type="button" aria-disabled=${busy} onClick=${ask}>Try the request</button>
      <b role="status">${result.request === request && result.text === text && result.words}</b></div>
    ${fault && html`<p class="wrong" role="alert">${fault}</p>`}</fieldset>`;
}

/** @type {Setting<string>} */
export const policy = {
  title: 'Bucket policy',
  about: 'Allows and denies by user, action, name or address, in both APIs. A denial binds the owners too, but they '
    + 'can always change the policy. Save an empty text to remove it.',
  async read(bucket) {
    return (await s3('GET', { ...bucket, query: 'policy' }, { absent: ['NoSuchBucketPolicy'] }))?.text ?? '';
  },
  summary: text => (text ? count([JSON.parse(text).Statement].flat().length, 'statement') : 'None'),
  showsFault: true,
  Form({ bucket, draft, stored, set, action }) {
    const [checked, setChecked] = useState(
      /** @type {{text: string, of: Bucket, summary: Summary, warnings: string[]} | null} */ (null));
    const check = () => action.run(async () => {
      const summary = await summaryOf(bucket, draft);
      await mustNameUsers(bucket, summary, stored);
      setChecked({ text: draft, of: bucket, summary, warnings: draft.trim() ? await warningsOf(bucket, draft) : [] });
    });
    return html`
      <${PolicyEditor} label="Policy" text=${draft} onInput=${set} fault=${action.fault}
        templates=${templates(bucket)} />
      <div><button type="button" aria-disabled=${action.busy} onClick=${check}>Check who may do what</button>
        <div class="result" aria-live="polite">${checked?.text === draft && checked.of === bucket
          && html`${checked.warnings.map(text => html`<p><b>Warning.</b> ${shown(text)}</p>`)}
            <p>The policy is valid. With it:</p><${Grantees} summary=${checked.summary} />`}</div></div>
      <${TryRequest} bucket=${bucket} text=${draft} />`;
  },
  async warning(bucket, text, stored) {
    const summary = await summaryOf(bucket, text).catch(nullIfForbidden);
    if (!summary) return '';
    await mustNameUsers(bucket, summary, stored);
    const rights = rightsOf(summary.grantees[0]);
    const own = await explain(bucket, text, { as: who().user, action: 's3:ListBucket' }).catch(() => null);
    return [
      summary.public_policy && `This policy is public.${rights && ` Everybody, without a key: ${rights}`}`,
      own?.allowed === false && own.rule.startsWith('policy')
        && `You could no longer list this bucket from here (${shown(own.rule)}), but still change the policy.`,
      ...text.trim() ? (await warningsOf(bucket, text)).map(shown) : [],
    ].filter(Boolean).join(' ');
  },
  write: (bucket, text) => (text.trim()
    ? s3('PUT', { ...bucket, query: 'policy' }, { body: text })
    : s3('DELETE', { ...bucket, query: 'policy' })),
};
