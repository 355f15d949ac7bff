// @ts-check
// The dialogs that make a user, and that change a user's role, groups and password.
import { useState } from 'preact/hooks';
import { Refusal, who } from '../api.js';
import { Change, CopyField, Dialog } from '../dialogs.js';
import { html } from '../html.js';
import { Field } from '../page/controls.js';
import { json } from '../page/json.js';
import { messageOf, useLoaded } from '../page/loaded.js';
import { managesCluster } from '../page/rights.js';
import { shown } from '../words.js';
import {
  accountsOf, attachedTo, directoryOf, groupsOf, isJoinable, memberOf, newGroup, OPERATOR, OWNER, READER, regroup,
  setMember, userPath, withoutRoles,
} from './directory.js';
import { Picker, Tick, usePicked, Warnings } from './parts.js';

/** @import {Directory, Me, User} from './directory.js' */

/** How the server's refusals name the option that the tick stands for. */
const FLAG = /--keep-access-keys \(keep_access_keys in the API\)|keep_access_keys/;
const IN_ACCOUNT = [['', 'Member', 'May do what policies and ACLs allow.'],
  [OWNER, 'Owner', 'Has all its buckets and policies.']];
const IN_CLUSTER = [['', 'None'], [READER, 'Read-only operator', 'Reads all accounts and the audit log.'],
  [OPERATOR, 'Operator', 'Manages all accounts, users and disks.']];

/**
 * The server refuses new rights for a user whose keys or password others may hold, until the operator agrees. Only then
 * is that asked.
 */
export function useKeptKeys() {
  const [isAsked, ask] = useState(false), [keeps, set] = useState(false);
  return {
    field: isAsked && html`<${Tick} title="Give the existing access keys and password these rights, too"
      checked=${keeps} about="Whoever holds one of them gets the rights." onChange=${() => set(!keeps)} />`,
    /** @param {(keeps: boolean) => Promise<any>} change */
    async send(change) {
      try {
        return await change(keeps);
      } catch (fault) {
        if (!(fault instanceof Refusal) || !FLAG.test(fault.message) || !managesCluster()) throw fault;
        ask(true);
        throw new Error(fault.message.replace(FLAG, 'the box above'), { cause: fault });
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

/**
 * The roles of a user, and the groups of the account.
 * @param {Directory} all
 * @param {User} user
 */
function useGroups(all, user) {
  const first = withoutRoles(memberOf(all, user)), { chosen, touched, set } = usePicked(first);
  const [roles, setRoles] = useState(user.groups), [typed, type] = useState('');
  const options = groupsOf(all).filter(name => isJoinable(all, name) || first.includes(name)).map(name => {
    const policies = attachedTo(all, 'groups', name).join(', ');
    return { name, about: policies && 'Policies: ' + policies };
  });
  const inAccount =
    html`<${Roles} legend="Role in the account" roles=${IN_ACCOUNT} groups=${roles} set=${setRoles} />`;
  const added = () => (typed.trim() ? [newGroup(all, typed)] : []);
  return {
    roles,
    check: added,
    /** @param {string} login */
    async send(login) {
      const wanted = [...chosen, ...added()];
      for (const group of new Set([...touched, ...added()])) {
        const isMember = wanted.includes(group);
        // The account does not manage a cluster group whose name none of its own could have.
        await (isJoinable(all, group) ? setMember(all.account, group, login, isMember)
          : regroup(login, isMember ? [] : [group], isMember ? [group] : [], false));
      }
    },
    fields: html`${all.me.role !== 'operator' ? inAccount : html`<div class="abreast">${inAccount}
        <${Roles} legend="Role in the cluster" roles=${IN_CLUSTER} groups=${roles} set=${setRoles} /></div>`}
      <${Picker} legend="Groups" options=${options} chosen=${chosen} set=${set} />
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
  const directory = useLoaded(async () => (isKnown ? directoryOf(me, account) : undefined), [account]).value;
  const groups = useGroups(directory ?? { me, account, users: [], policies: [] }, { user, groups: [] });
  const keys = useKeptKeys();
  const send = async () => {
    if ((account + name).includes(':')) throw new Error('Write the account and the name without a colon.');
    if (users.some(one => one.user === user)) throw new Error(`There is a user ${shown(user)} already.`);
    groups.check();
    const wanted = { user, groups: groups.roles, disabled };
    const made = await keys.send(keeps => json('POST', 'users', { ...wanted, keep_access_keys: keeps }));
    // The password must be shown, whatever becomes of the groups.
    const failures =
      await groups.send(user).then(() => [], fault => [`The user is not in all the groups: ${messageOf(fault)}`]);
    return { ...made, warnings: [...made.warnings ?? [], ...failures] };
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
  const groups = useGroups(all, user), keys = useKeptKeys();
  const send = async () => {
    // The role comes last, because an owner who gives it up can change nothing afterwards.
    await groups.send(user.user);
    return keys.send(keeps => regroup(user.user, user.groups, groups.roles, keeps));
  };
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
  <${Dialog} title=${`The password of ${shown(made.user)}`} onSubmit=${close}>
    <p><b>Nobody can see this password again.</b> Copy it now, and give it to the user.</p>
    <${CopyField} text=${made.key} name="Password" />
    <p>It is for this console and for Swift clients. S3 clients such as aws need an access key: the user can make one
      after signing in, or you on the user’s page.</p>
    <${Warnings} warnings=${made.warnings} /><div class="end"><button>Done</button></div><//>`;
