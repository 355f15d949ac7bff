// @ts-check
// The groups of an account, with their members and policies.
import { useRef, useState } from 'preact/hooks';
import { Change, note } from '../dialogs.js';
import { html, Icon } from '../html.js';
import { confirmed } from '../page/confirm.js';
import { Field } from '../page/controls.js';
import { json } from '../page/json.js';
import { Loaded, useLoaded } from '../page/loaded.js';
import { Table } from '../page/table.js';
import { count, shown } from '../words.js';
import { ChoosePolicies, usePolicies } from './attachments.js';
import {
  attachedTo, directoryOf, groupPath, groupsOf, groupTitle, isJoinable, isPlain, isStored, linkTo, managesPolicies,
  membersOf, newGroup, OWNER, providersWith, regroup, seesAll, setMember,
} from './directory.js';
import { InlinePolicies } from './inline.js';
import { AccountChoice, chosenAccount, toGroup, toPolicy, toUser } from './links.js';
import { edit, Head, listed, Picker, Section, usePicked } from './parts.js';
import { useKeptKeys } from './user-forms.js';

/**
 * @import {Directory, Page} from './directory.js'
 * @typedef {Directory & {disabled: string[]}} Listed
 */

/** @param {Directory} all @param {string[]} first */
function useMembers(all, first) {
  const { chosen, touched, set } = usePicked(first), keys = useKeptKeys();
  /** @param {string} group */
  const field = group => html`<${Picker} legend="Members" chosen=${chosen} set=${set}
    options=${all.users.map(one => (!isStored(one) && (group === OWNER || one.groups.includes(group))
    ? { name: one.user, disabled: true, about: 'Change it in proxy-server.toml.' }
    : { name: one.user }))} />${keys.field}`;
  /** @param {string} group */
  const send = async group => {
    let answer;
    for (const login of touched) {
      const joins = chosen.includes(login), [before, after] = joins ? [[], [group]] : [[group], []];
      answer = group === OWNER
        ? await keys.send(keeps => regroup(login, before, after, keeps))
        : await setMember(all.account, group, login, joins);
    }
    return answer;
  };
  return { field, send };
}

/** @param {{close: Function, all: Directory}} props */
function NewGroup({ close, all }) {
  const [typed, type] = useState(''), members = useMembers(all, []), policies = usePolicies(all, 'groups', []);
  const made = useRef('');
  const send = async () => {
    const name = newGroup(all, typed);
    if (groupsOf(all).includes(name)) throw new Error(`There is a group ${shown(name)} already.`);
    // After a failure, the button goes on with the group that is there.
    if (made.current !== name) await json('PUT', groupPath(all.account, name));
    made.current = name;
    await members.send(name);
    return policies.send(name);
  };
  return html`<${Change} title=${`New group in ${shown(all.account)}`} act="Create" close=${close} send=${send}>
    <${Field} label="Name" value=${typed} set=${type} required />
    <p>The group counts only in this account.</p>${policies.field}${members.field('')}<//>`;
}

/** @param {{close: Function, all: Directory, name: string}} props */
function ChooseMembers({ close, all, name }) {
  const { field, send } = useMembers(all, membersOf(all, name).map(one => one.user));
  return html`<${Change} title=${`Members: ${groupTitle(name, all.account)}`} act="Save" close=${close}
    send=${() => send(name)}>${field(name)}<//>`;
}

/** @param {Directory} all @param {string} group */
const externals = (all, group) => providersWith(all, rule => group === all.account || rule.groups.includes(group))
  .map(provider => `users of ${provider} by its rules`);
/** @param {Directory} all @param {string} group */
const policies = (all, group) => listed(attachedTo(all, 'groups', group).map(name => toPolicy(name, all.account)));

/** @param {{all: Listed, name: string, reload: () => Promise<void>}} props */
function State({ all, name, reload }) {
  const isDisabled = all.disabled.includes(name), act = isDisabled ? 'Enable' : 'Disable';
  const change = async () => {
    const text = isDisabled
      ? 'Its members get back what ACLs and policies grant to the group.'
      : 'Its members lose at once what ACLs and policies grant to the group. What they deny to it stays denied.';
    const send = () => json('POST', groupPath(all.account, name, act.toLowerCase()));
    if (!await confirmed({ title: `${act} ${shown(name)}`, text, act, send })) return;
    note(`${shown(name)} is ${isDisabled ? 'enabled' : 'disabled'}.`);
    reload();
  };
  const effect = all.groups?.find(one => one.group === name)?.locks_out
    ? 'its members are refused everything' : 'it grants nothing, but its Denys bind';
  return html`${isDisabled && html`<p class="wrong">This group is disabled: ${effect}.</p>`}
    ${all.me.role === 'operator' && (isDisabled || isPlain(all, name))
      && html`<div class="controls"><button onClick=${change}>${act} group</button></div>`}`;
}

/** @type {(all: Directory, name: string, reload: () => Promise<void>) => Promise<void>} */
async function remove(all, name, reload) {
  const members = all.groups?.find(one => one.group === name)?.members ?? [];
  const text = `${members.length ? `Its ${count(members.length, 'member loses', 'members lose')}` : 'It loses'} what its
    policies allow and deny, and its inline policies are deleted. ACLs and bucket policies keep its name.`;
  const send = async () => {
    for (const login of members) await setMember(all.account, name, login, false);
    await json('DELETE', groupPath(all.account, name));
  };
  if (!await confirmed({ title: `Delete the group ${shown(name)}`, text, act: 'Delete', send })) return reload();
  note(`${shown(name)} is deleted.`);
  location.hash = linkTo('groups', '', all.account);
}

/** @param {{all: Listed, name: string, reload: () => Promise<void>}} props */
const Group = ({ all, name, reload }) => html`<${State} all=${all} name=${name} reload=${reload} />
  <${Section} title="Members" onAct=${() => edit(ChooseMembers, { all, name }, reload)}
    act=${managesPolicies(all) && (name === OWNER || isJoinable(all, name)) && all.users.length > 0
      && 'Choose members'}>
    <p>${listed([...membersOf(all, name).map(one => toUser(one.user)), ...externals(all, name)])}</p><//>
  <${Section} title="Policies" act=${managesPolicies(all) && 'Choose policies'}
    onAct=${() => edit(ChoosePolicies, { all, kind: 'groups', name }, reload)}><p>${policies(all, name)}</p><//>
  <${InlinePolicies} all=${all} kind="groups" name=${name} reload=${reload} />
  ${managesPolicies(all) && isPlain(all, name) && all.groups?.some(one => one.group === name)
    && html`<div class="controls topic"><button class="danger" onClick=${() => remove(all, name, reload)}>
      Delete group</button></div>`}`;

/** @param {Listed} all */
const namesOf = all => [...new Set([...groupsOf(all), ...all.disabled])];

/** @param {Listed} all */
const table = all => html`<${Table} label="Groups" columns=${[['Group'], ['Members'], ['Policies']]}
  rows=${namesOf(all).map(name => [
    html`${toGroup(name, all.account)}${all.disabled.includes(name) && html` <span class="wrong">disabled</span>`}`,
    listed([count(membersOf(all, name).length, 'local user'), ...externals(all, name)]), policies(all, name)])} />`;

/** @param {Page} props */
export function Groups({ me, place }) {
  const account = chosenAccount({ me, place }), name = place.folder;
  const state = useLoaded(async () => {
    const [directory, { disabled }] = await Promise.all([directoryOf(me, account), json('GET', groupPath(account))]);
    return { ...directory, disabled };
  }, [account, name]);
  const { value: all, reload } = state;
  if (name) {
    return html`
      <${Head} title=${groupTitle(name, account)}
        back=${[linkTo('groups', '', account), `Groups of ${shown(account)}`]} />
      <${Loaded} state=${state} what="the group">
        ${(/** @type {Listed} */ found) => (namesOf(found).includes(name)
    ? html`<${Group} all=${found} name=${name} reload=${reload} />` : html`<p>There is no such group.</p>`)}<//>`;
  }
  return html`<${Head} title=${`Groups of ${shown(account)}`}>A group gives its policies to its members.<//>
    <div class="controls">${seesAll(me) && html`<${AccountChoice} me=${me} place=${place} />`}
      ${managesPolicies({ me, account }) && html`<button class="main" disabled=${!all}
        onClick=${() => edit(NewGroup, { all }, reload)}><${Icon} name="plus" />New group</button>`}</div>
    <${Loaded} state=${state} what="groups">${table}<//>`;
}
