// @ts-check
// The dialogs that make a user, and that change a user's role, groups and password.
import { useState } from 'preact/hooks';
import { Refusal, who } from '../api.js';
import { Change, CopyField, Dialog } from '../dialogs.js';
import { html } from '../html.js';
import { Field } from '../page/controls.js';
import { json } from '../page/json.js';
import { useLoaded } from '../page/loaded.js';
import { shown } from '../words.js';
import {
  accountOf, accountsOf, attachedTo, namedGroups, newGroup, OPERATOR, OWNER, policiesOf, READER, regroup, userPath,
} from './directory.js';
import { Picker, Tick, Warnings } from './parts.js';

/** @import {Directory, Me, User} from './directory.js' */

const IN_ACCOUNT = [['', 'Member', 'May do what policies and ACLs allow.'],
  [OWNER, 'Owner', 'Has all its buckets and policies.']];
const IN_CLUSTER = [['', 'None'], [READER, 'Read-only operator', 'Reads all accounts and the audit log.'],
  [OPERATOR, 'Operator', 'Manages all accounts, users and disks.']];

/** The server refuses new rights for a user with access keys, until the operator agrees. Only then is that asked. */
export function useKeptKeys() {
  const [isAsked, ask] = useState(false), [keeps, set] = useState(false);
  return {
    field: isAsked && html`<${Tick} title="Give the existing access keys these rights, too" checked=${keeps}
      about="Whoever holds one of them gets the rights." onChange=${() => set(!keeps)} />`,
    /** @param {string} of the user @param {(keeps: boolean) => Promise<any>} change */
    async send(of, change) {
      try {
        return await change(keeps);
      } catch (fault) {
        if (keeps || !(fault instanceof Refusal) || fault.status !== 409) throw fault;
        if (!(await json('GET', 'keys?' + new URLSearchParams({ of }))).keys.length) throw fault;
        ask(true);
        throw new Error(`There are access keys for ${shown(of)}. Tick the box above, or revoke them first.`,
          { cause: fault });
      }
    },
  };
}

/** @param {{legend: string, roles: string[][], groups: string[], set: (groups: string[]) => void}} props */
function Roles({ legend, roles, groups, set }) {
  const [chosen] = roles.findLast(([role]) => groups.includes(role)) ?? [''];
  const others = groups.filter(group => roles.every(([role]) => role !== group));
  return html`<fieldset><legend>${legend}</legend>${roles.map(([role, title, about]) => html`
    <${Tick} type="radio" name=${legend} title=${title} about=${about} checked=${role === chosen}
      onChange=${() => set(role ? [...others, role] : others)} />`)}</fieldset>`;
}

/** @param {Directory} all @param {string[]} first */
function useGroups(all, first) {
  const [groups, set] = useState(first), [typed, type] = useState('');
  const options = namedGroups({ ...all, users: [...all.users, { user: '', groups }] }).map(name => {
    const policies = attachedTo(all, 'groups', name).join(', ');
    return { name, about: policies && 'Policies: ' + policies };
  });
  const inAccount = html`<${Roles} legend="Role in the account" roles=${IN_ACCOUNT} groups=${groups} set=${set} />`;
  return {
    chosen: () => (typed ? [...new Set([...groups, newGroup(all, typed)])] : groups),
    fields: all.me.role !== 'operator' ? inAccount : html`<div class="abreast">${inAccount}
        <${Roles} legend="Role in the cluster" roles=${IN_CLUSTER} groups=${groups} set=${set} /></div>
      <${Picker} legend="Groups" options=${options} chosen=${groups} set=${set} />
      <${Field} label="New group (optional)" value=${typed} set=${type} />`,
  };
}

/** @param {{close: Function, me: Me, users: User[]}} props */
export function NewUser({ close, me, users }) {
  const [typed, type] = useState(me.account), [name, setName] = useState(''), [disabled, disable] = useState(false);
  // Swift's URLs have the account with a prefix.
  const account = typed.trim().slice(typed.trim().startsWith(me.account_prefix) ? me.account_prefix.length : 0);
  const user = `${account}:${name.trim()}`;
  const accounts = accountsOf(me, users), isKnown = accounts.includes(account);
  const policies = useLoaded(async () => (isKnown ? policiesOf(account) : []), [account]).value ?? [];
  const groups = useGroups({ me, account, policies, users: users.filter(one => accountOf(one.user) === account) }, []);
  const keys = useKeptKeys();
  const send = () => {
    if ((account + name).includes(':')) throw new Error('Write the account and the name without a colon.');
    if (users.some(one => one.user === user)) throw new Error(`There is a user ${shown(user)} already.`);
    const wanted = { user, groups: groups.chosen(), disabled };
    return keys.send(user, keeps => json('POST', 'users', { ...wanted, keep_access_keys: keeps }));
  };
  return html`<${Change} title="New user" act="Create" close=${close} send=${send}>
    <div class="abreast"><${Field} label="Name" value=${name} set=${setName} required />
      ${me.role === 'operator'
        && html`<${Field} label="Account" value=${typed} set=${type} list="accounts" required />`}</div>
    <datalist id="accounts">${accounts.map(one => html`<option value=${one} />`)}</datalist>
    <p>${account && name
    ? html`Signs in as <b>${shown(user)}</b>.${!isKnown && ' The account has no users yet, so it may need an owner.'}`
    : me.role === 'operator' && 'An account has the buckets of a team. Choose one, or name a new one.'}</p>
    ${groups.fields}<${Tick} title="Disabled" about="The user is refused until you enable it." checked=${disabled}
      onChange=${() => disable(!disabled)} />${keys.field}<//>`;
}

/** @param {{close: Function, all: Directory, user: User}} props */
export function RoleAndGroups({ close, all, user }) {
  const groups = useGroups(all, user.groups), keys = useKeptKeys();
  const send = () => keys.send(user.user, keeps => regroup(user.user, user.groups, groups.chosen(), keeps));
  return html`<${Change} title=${`Role and groups of ${shown(user.user)}`} act="Save" close=${close} send=${send}>
    ${user.user === all.me.user && html`<p><b>This is you.</b> Only somebody else can give a role back.</p>`}
    ${groups.fields}${keys.field}<//>`;
}

/** @param {{close: Function, login: string}} props */
export function NewKey({ close, login }) {
  const [key, set] = useState(''), isOwn = login === who()?.user;
  return html`<${Change} title=${`New password for ${shown(login)}`} act="Replace the password" close=${close}
    send=${() => json('POST', userPath(login) + '/key', key ? { key } : {})}>
    <p>The old password stops working, and so do its sessions and tokens. Access keys stay. If one has the
      user’s name as its id and the old password as its secret, it gets the new one.</p>
    ${isOwn && html`<p><b>This is you.</b> You will be signed out, so choose the password yourself and note it.</p>`}
    <${Field} label=${isOwn ? 'Password' : 'Password (empty for a random one)'} required=${isOwn}
      value=${key} set=${set} /><//>`;
}

/** @param {{close: () => void, made: {user: string, key: string, warnings?: string[]}}} props */
export const MadeKey = ({ close, made }) => html`
  <${Dialog} title=${`The password of ${shown(made.user)}`} close=${close} onSubmit=${close}>
    <p><b>Nobody can see this password again.</b> Copy it now, and give it to the user.</p>
    <${CopyField} text=${made.key} name="Password" />
    <p>It is for this console and for Swift clients. S3 clients such as aws need an access key: the user can make one
      after signing in, or you on the user’s page.</p>
    <${Warnings} warnings=${made.warnings} /><div class="end"><button>Done</button></div><//>`;
