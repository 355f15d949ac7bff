// @ts-check
// One user: role, groups, policies, keys, and what all that allows.
import { note } from '../dialogs.js';
import { html } from '../html.js';
import { KeysOf } from '../keys/list.js';
import { confirmed } from '../page/confirm.js';
import { json } from '../page/json.js';
import { Loaded, messageOf, useLoaded } from '../page/loaded.js';
import { open } from '../page/open.js';
import { Table } from '../page/table.js';
import { shown, when } from '../words.js';
import { ChoosePolicies } from './attachments.js';
import { auditOf } from './audit.js';
import {
  accountOf, groupsIn, isOfKeystone, isStored, linkTo, managesPolicies, memberOf, OPERATOR, OWNER, policiesOf, roleOf,
  seesAll, userPath, usersOf, withoutRoles,
} from './directory.js';
import { InlinePolicies } from './inline.js';
import { stayIn, toGroup, toPolicy } from './links.js';
import { edit, Head, listed, saved, Section } from './parts.js';
import { Rights } from './rights.js';
import { MadeKey, NewKey, RoleAndGroups } from './user-forms.js';

/**
 * @import {Directory, Me, User} from './directory.js'
 * @typedef {{all: Directory, user: User, reload: () => Promise<void>}} Part
 */

/** @param {string} subject @param {boolean} isExternal */
export async function endSessions(subject, isExternal) {
  const what = isExternal ? 'sessions' : 'temporary keys';
  const isDone = await confirmed({
    title: `End the ${what} of ${shown(subject)}`,
    text: isExternal
      ? 'The tokens and keys that Martlet has issued end on all proxies. The user can sign in again, '
        + 'unless you lock the user at the provider.'
      : 'The keys that the user has got from STS end on all proxies. Log-ins and access keys stay.',
    act: `End ${what}`,
    send: () => json('POST', 'identity/revoke', { subject }),
  });
  if (isDone) note(`The ${what} of ${shown(subject)} have ended.`);
}

/** @param {Part} props */
function Facts({ all, user, reload }) {
  const login = user.user;
  const replaceKey = async () => {
    const made = await open(NewKey, { login });
    if (!made) return;
    if (made.key) await open(MadeKey, { made });
    else if (made.warnings) await saved(made);
    else note('The password is replaced.');
    reload();
  };
  const remove = async () => {
    const text = `${login === all.me.user ? 'This is you. ' : ''}The user’s access keys end, too. Files stay.`;
    const send = () => json('DELETE', userPath(login));
    if (!await confirmed({ title: `Remove ${shown(login)}`, text, act: 'Remove', send })) return;
    note(`${shown(login)} is removed.`);
    location.hash = linkTo('users');
  };
  const disable = async () => {
    const text = 'The user’s password, sessions, access keys, temporary keys and presigned URLs stop working at '
      + 'once, until you enable the user.';
    const send = () => json('POST', userPath(login) + '/disable');
    if (!await confirmed({ title: `Disable ${shown(login)}`, text, act: 'Disable', send })) return;
    note(`${shown(login)} is disabled.`);
    reload();
  };
  const enable = async () => {
    const text = 'The user’s password and access keys work again, and so does everything else that has not expired.';
    const send = () => json('POST', userPath(login) + '/enable');
    if (!await confirmed({ title: `Enable ${shown(login)}`, text, act: 'Enable', send })) return;
    note(`${shown(login)} is enabled.`);
    reload();
  };
  return html`${user.disabled && html`<p class="wrong">This user is disabled, with all access keys.</p>`}
    ${user.valid === false && html`<p class="wrong">This user cannot sign in: the entry was changed on a disk,
      or its sealing key is gone. Remove the user, and create it again.</p>`}
    <dl class="facts-list"><dt>Role</dt><dd>${roleOf(user.groups)}</dd>
      <dt>Groups</dt><dd>${listed(withoutRoles(memberOf(all, user)).map(group => toGroup(group, all.account)))}</dd>
      <dt>Password</dt><dd>${user.key_created
    ? `made ${when(new Date(user.key_created))}`
    : 'in proxy-server.toml, with the role and the groups: change them there'}</dd></dl>
    ${managesPolicies(all) && isStored(user) && html`<div class="controls">
      <button onClick=${() => edit(RoleAndGroups, { all, user }, reload)}>Change role and groups</button>
      <button onClick=${replaceKey}>New password</button>
      ${login !== all.me.user && html`<button onClick=${user.disabled ? enable : disable}>
        ${user.disabled ? 'Enable user' : 'Disable user'}</button>`}
      <button class="danger" onClick=${remove}>Remove user</button></div>`}`;
}

/** @param {Part} props */
function PoliciesOf({ all, user, reload }) {
  const name = user.user, groups = memberOf(all, user);
  const owned = all.me.account_prefix + all.account, isOwner = groups.includes(OWNER) || groups.includes(owned);
  const own = [all.account, name, ...groups, ...isOwner ? [OWNER, owned] : []];
  const rows = all.policies.flatMap(policy => {
    const ways = [...policy.users.includes(name) ? ['this user'] : [],
      ...policy.groups.filter(group => own.includes(group)).map(group => toGroup(group, all.account))];
    return ways.length ? [[toPolicy(policy.name, all.account), listed(ways)]] : [];
  });
  return html`<${Section} title="Policies" act=${managesPolicies(all) && 'Choose policies'}
    onAct=${() => edit(ChoosePolicies, { all, kind: 'users', name }, reload)}>
    <${Table} label="Policies" columns=${[['Policy'], ['Attached to']]} rows=${rows} />
    <p class="soft">${!rows.length && 'No policy is attached. '}${groups.includes(OPERATOR)
    ? 'Policies do not bind operators.'
    : isOwner && 'An owner has all rights in the account: only a Deny takes any away.'}</p><//>
    <${InlinePolicies} all=${all} kind="users" name=${name} reload=${reload} />`;
}

/** @param {{me: Me, login: string}} props */
export function UserPage({ me, login }) {
  const account = stayIn(me, accountOf(login));
  const state = useLoaded(async () => {
    // Damaged policies must not keep an operator from removing a user.
    const [users, policies, groups] =
      await Promise.all([usersOf(account), policiesOf(account).catch(messageOf), groupsIn(account).catch(() => [])]);
    return { me, account, users, groups,
      ...Array.isArray(policies) ? { policies } : { policies: [], fault: policies } };
  });
  /** @param {Directory & {fault?: string}} all */
  const page = all => {
    const user = all.users.find(one => one.user === login), manages = managesPolicies(all);
    const part = { all, user: user ?? { user: login, groups: [] }, reload: state.reload };
    const ofKeystone = isOfKeystone(me, login), hasSessions = !user && !ofKeystone;
    if (!user && !ofKeystone && !login.includes('@')) return html`<p>There is no such user.</p>`;
    return html`${user ? html`<${Facts} ...${part} />` : html`<p class="soft">${ofKeystone
      ? 'This is no local user. Keystone gives its users their roles, tokens and EC2 credentials.'
      : `This is no local user. An identity provider gives its users their role, groups and further policies when they
        sign in. Only they can make their access keys.`}</p>`}
      ${all.fault ? html`<p class="wrong" role="alert">${all.fault}</p>` : html`<${PoliciesOf} ...${part} />`}
      ${user && manages && html`<${Section} title="What may this user do?"><${Rights} all=${all} login=${login} /><//>`}
      ${manages && html`<${Section} title="Access keys"><${KeysOf} user=${login} isExternal=${!user} /><//>`}
      <div class="controls topic">${(user ? manages : me.role === 'operator') && html`
        <button onClick=${() => endSessions(login, hasSessions)}>
          End ${hasSessions ? 'sessions' : 'temporary keys'}</button>`}
        ${seesAll(me) && html`<a class="button" href=${auditOf({ user: login })}>Show in the audit log</a>`}</div>`;
  };
  return html`<${Head} title=${shown(login)} back=${[linkTo('users'), 'All users']} />
    <${Loaded} state=${state} what="the user">${page}<//>`;
}
