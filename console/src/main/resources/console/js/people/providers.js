// @ts-check
// The identity providers: whether they work, whom their rules let in, and the end of a user's sessions.
import { useState } from 'preact/hooks';
import { accountName } from '../account.js';
import { html } from '../html.js';
import { Field } from '../page/controls.js';
import { json } from '../page/json.js';
import { Loaded, useAction, useLoaded } from '../page/loaded.js';
import { Table } from '../page/table.js';
import { shown } from '../words.js';
import { accountOf, roleOf, withoutRoles } from './directory.js';
import { toGroup, toPolicy, toUser } from './links.js';
import { Head, listed, Section, Warnings } from './parts.js';
import { endSessions } from './user.js';

/**
 * @import {Provider, Rule} from './directory.js'
 * @typedef {{name: string, works: boolean, detail: string}} State
 * @typedef {{refused?: string, user: string, operator: boolean, owns: string[], groups: string[], policies?: string[],
 *   claims?: object}} Tried
 */

const KINDS = { oidc: 'OpenID Connect', ldap: 'LDAP' };

/** @param {Provider} provider */
const titleOf = ({ name, kind }) => (kind === 'keystone' ? 'Keystone' : `${name} (${KINDS[kind]})`);

/** @param {object} claims */
const claimsText = claims => Object.entries(claims).map(([name, value]) => shown(`${name} = ${value}`)).join('; ');

/** @param {Rule} rule */
const row = ({ claims = {}, role, account, groups, policies }) => [
  claimsText(claims) + (role && `; STS role ${role}`),
  `${roleOf(groups)} in ${shown(account)}`,
  listed(withoutRoles(groups).map(group => toGroup(group, account))),
  listed(policies.map(name => toPolicy(name, account))),
];

/** @param {{tried: Tried}} props */
const Result = ({ tried: { refused, user, operator, owns, groups, policies = [], claims } }) => html`
  <dl class="facts-list">${refused ? html`<dt>Refused</dt><dd class="wrong">${shown(refused)}</dd>` : html`
    <dt>Let in as</dt><dd>${toUser(user)}${operator && ', an operator'}</dd>
    <dt>Owns</dt><dd>${listed(owns.map(accountName), 'no account')}</dd>
    <dt>Groups</dt>
    <dd>${listed(withoutRoles(groups).filter(one => ![user, accountOf(user), ...owns].includes(one)).map(shown))}</dd>
    <dt>Policies</dt><dd>${listed(policies.map(name => toPolicy(name, accountOf(user))), 'none by the rules')}</dd>`}
  ${claims && html`<dt>Claims</dt><dd>${claimsText(claims)}</dd>`}</dl>`;

/** @param {{label: string, act: string, send: (text: string) => unknown}} props further ones go to the input */
function Line({ act, send, ...field }) {
  const [text, set] = useState(''), { run, busy, fault } = useAction();
  /** @param {Event} event */
  const submit = event => { event.preventDefault(); run(() => send(text.trim())); };
  return html`<form class="controls" onSubmit=${submit}><${Field} ...${field} value=${text} set=${set} required />
    <button aria-disabled=${busy}>${act}</button></form>
    ${fault && html`<p class="wrong" role="alert">${fault}</p>`}`;
}

/** @param {{provider: Provider}} props */
function Tools({ provider: { name, kind, rules } }) {
  const [tried, set] = useState(/** @type {Tried | null} */ (null)), isLdap = kind === 'ldap';
  /** @param {string} user */
  const named = user => (user.endsWith('@' + name) ? user : `${user}@${name}`);
  /** @param {string} text */
  const attempt = async text => {
    set(null);
    set((await json('POST', 'identity/check', isLdap ? { user: named(text) } : { token: text })).identity);
  };
  /** Takes a name as the logs have it, too. Any account of a rule stands for all. @param {string} text */
  const end = text => {
    if (kind === 'keystone') return endSessions(text, false);
    const isWhole = text === named(text) && rules.some(rule => rule.account === accountOf(text));
    return endSessions(isWhole ? text : `${rules[0].account}:${named(text)}`, true);
  };
  const whom = { oidc: 'Subject to sign out', ldap: 'User to sign out', keystone: 'User, as in the audit log' }[kind];
  return html`<div class="abreast"><div>
      <${Line} label=${isLdap ? 'User to try' : 'Token to try'} act="Try" send=${attempt} /></div>
      <div>${(rules.length > 0 || kind === 'keystone') && html`
        <${Line} label=${whom} act=${kind === 'keystone' ? 'End temporary keys' : 'End sessions'} send=${end} />`}</div>
    </div><div role="status">${tried && html`<${Result} tried=${tried} />`}</div>`;
}

/** @param {import('./directory.js').Page} props */
export function Providers({ me }) {
  const [round, setRound] = useState(0);
  const state = useLoaded(() => Promise.all([json('GET', 'identity'), json('POST', 'identity/check')]), [round]);
  /** @param {Provider} provider @param {State} [now] */
  const section = (provider, now) => html`
    <${Section} key=${provider.name} title=${titleOf(provider)}>
      ${now && html`<p><b class=${now.works ? 'good' : 'wrong'}>
        ${now.works ? 'Works: ' : 'Fails: '}</b>${shown(now.detail)}</p>`}
      <${Table} label=${`Rules of ${provider.name}`} stacks rows=${provider.rules.map(row)}
        columns=${[['Users with'], ['Become'], ['Groups'], ['Policies']]} />
      ${me.role === 'operator' && html`<${Tools} provider=${provider} />`}<//>`;
  /** @param {[{providers: Provider[]}, {providers: State[], warnings: string[]}]} value */
  const page = ([{ providers }, checked]) => (providers.length
    ? html`<${Warnings} warnings=${checked.warnings} />
      ${providers.map(one => section(one, checked.providers.find(({ name }) => name === one.name)))}`
    : html`<${Section} title="No identity provider is configured"><p>Only local users can sign in. To add one,
      put <span class="mono">[[identity.oidc]]</span>, <span class="mono">[[identity.ldap]]</span> or <span
      class="mono">[keystone]</span> into proxy-server.toml on every proxy. The manual has the steps in
      docs/run/identity-providers.md.</p><//>`);
  return html`<${Head} title="Identity providers">They let in the users of OpenID Connect, LDAP and Keystone. This proxy
      tries each of them now; other proxies may fare differently.<//>
    <div class="controls"><button onClick=${() => setRound(round + 1)}>Check again</button></div>
    <${Loaded} state=${state} what="the providers">${page}<//>`;
}
