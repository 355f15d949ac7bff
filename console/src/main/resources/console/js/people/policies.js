// @ts-check
// The identity policies of an account: their list, their documents, and who has them.
import { useState } from 'preact/hooks';
import { note } from '../dialogs.js';
import { html, Icon } from '../html.js';
import { confirmed } from '../page/confirm.js';
import { Field } from '../page/controls.js';
import { json } from '../page/json.js';
import { useLeavingQuestion } from '../page/leaving.js';
import { Loaded, useAction, useLoaded } from '../page/loaded.js';
import { Table } from '../page/table.js';
import { PolicyEditor } from '../policy/editor.js';
import { shown } from '../words.js';
import { BUILT_IN, ChooseHolders } from './attachments.js';
import {
  containersOf, directoryOf, linkTo, managesPolicies, policiesOf, policyPath, providersWith, seesAll, sorted,
} from './directory.js';
import { AccountChoice, chosenAccount, toGroup, toPolicy, toUser } from './links.js';
import { edit, Head, listed, saved, Section, Select, Warnings } from './parts.js';
import { templatesFor } from './templates.js';

/** @import {Directory, Page, Policy} from './directory.js' */

/** In the place of a name, which cannot begin with a hyphen. */
const NEW = '-new';

/** Indents a document of one line, if that changes nothing else. @param {string} text */
function readable(text) {
  const value = JSON.parse(text), bare = (/** @type {string} */ one) => one.replace(/\s/g, '');
  return !text.includes('\n') && bare(JSON.stringify(value)) === bare(text) ? JSON.stringify(value, null, 2) : text;
}

/** @param {Directory} all @param {Policy} policy */
const holders = (all, policy) => [...policy.groups.map(group => toGroup(group, all.account)),
  ...policy.users.map(toUser),
  ...providersWith(all, rule => rule.policies.includes(policy.name)).map(name => `users of ${name} by its rules`)];

/** @param {{all: Directory, name?: string, stored?: string, containers?: string[]}} props no name for a new policy */
function Form({ all, name, stored = '', containers = [] }) {
  const [typed, type] = useState(''), [text, setText] = useState(stored), [chosen, choose] = useState('');
  const [savedText, setSaved] = useState(stored);
  const [known, setKnown] = useState(stored), { run, busy, fault } = useAction();
  useLeavingQuestion();
  const container = chosen || containers[0] || 'my-bucket', templates = templatesFor(container);
  /** A template that is still as it was follows the choice. @param {string} other */
  const move = other => {
    setText(templatesFor(other)[templates.findIndex(one => one.text === text)]?.text ?? text);
    choose(other);
  };
  const save = async () => {
    const policy = name ?? typed.trim();
    if (!name && (await policiesOf(all.account)).some(one => one.name === policy)) {
      throw new Error(`There is a policy ${policy} already. Choose another name.`);
    }
    const path = policyPath(all.account, policy);
    if (name && readable((await json('GET', path)).policy) !== known && !await confirmed({
      title: 'Somebody else has changed this policy',
      text: 'That was after you opened it. Your text would replace theirs.',
      act: 'Replace it',
    })) return;
    const answer = await json('PUT', path, text);
    setKnown(readable(answer.policy));
    setSaved(text);
    saved(answer);
    if (!name) location.hash = linkTo('policies', policy, all.account);
  };
  return html`<form class="stack" data-unsaved=${text === savedText ? undefined : 'Policy document'}
    onSubmit=${(/** @type {Event} */ event) => { event.preventDefault(); run(save); }}>
    ${!name && html`<div class="controls">
      <${Field} label="Name" value=${typed} set=${type} required pattern=".*[^ ].*" />
      ${containers.length > 0 && html`<${Select} label="Bucket for the template" value=${container} set=${move}
        options=${containers.map(one => [one])} />`}</div>`}
    <${PolicyEditor} label="Policy document" text=${text} onInput=${setText} fault=${fault}
      templates=${name ? [] : templates} />
    <div><button class="main" aria-disabled=${busy}>${name ? 'Save policy' : 'Create policy'}</button></div></form>`;
}

/** @param {{all: Directory}} props */
function NewPolicy({ all }) {
  const state = useLoaded(() => containersOf(all).catch(() => []));
  return html`<${Loaded} state=${state} what="buckets">
    ${() => html`<${Form} all=${all} containers=${state.value} />`}<//>`;
}

/** @param {{all: Directory, policy: Policy, reload: () => Promise<void>}} props */
function One({ all, policy, reload }) {
  const { name } = policy, path = policyPath(all.account, name), isOpen = managesPolicies(all) && !policy.built_in;
  const state = useLoaded(async () => readable((await json('GET', path)).policy)), attached = holders(all, policy);
  const remove = async () => {
    const text = 'Access keys that were made with it keep their copy.', send = () => json('DELETE', path);
    if (!await confirmed({ title: `Delete the policy ${name}`, text, act: 'Delete', send })) return;
    note(`${name} is deleted.`);
    location.hash = linkTo('policies', '', all.account);
  };
  return html`<${Section} title="Attached to" act=${managesPolicies(all) && 'Choose users and groups'}
      onAct=${() => edit(ChooseHolders, { all, policy }, reload)}><p>${listed(attached, 'nobody')}</p><//>
    <${Section} title="What it says"><${Loaded} state=${state} what="the document">
      ${(/** @type {string} */ text) => (isOpen
    ? html`<${Form} all=${all} name=${name} stored=${text} />`
    : html`<pre class="mono document">${text.split(/\r?\n/).map(shown).join('\n')}</pre>`)}<//><//>
    ${isOpen && html`<div class="topic">${attached.length
    ? html`<p class="soft">It can be deleted when it is attached to nobody.</p>`
    : html`<div><button class="danger" onClick=${remove}>Delete policy</button></div>`}</div>`}`;
}

/** @param {Directory} all */
function table(all) {
  const missing = sorted(all.me.providers.flatMap(one => one.rules).filter(rule => rule.account === all.account)
    .flatMap(rule => rule.policies)).filter(name => all.policies.every(one => one.name !== name));
  return html`<${Warnings} warnings=${missing.map(name =>
    `A rule of an identity provider names the policy ${name}. Its users can do nothing until it exists.`)} />
    <${Table} label="Policies" columns=${[['Policy'], ['Attached to']]} rows=${all.policies.map(one => [
    html`${toPolicy(one.name, all.account)}${one.built_in && html`<small>Built in. ${BUILT_IN.get(one.name)}</small>`}`,
    listed(holders(all, one), 'nobody')])} />`;
}

/** @param {Page} props */
export function Policies({ me, place }) {
  const account = chosenAccount({ me, place }), name = place.folder, title = `Policies of ${shown(account)}`;
  const state = useLoaded(() => directoryOf(me, account), [account, name]);
  /** @param {Directory} all */
  const page = all => {
    if (name === NEW) return html`<${NewPolicy} all=${all} />`;
    const policy = all.policies.find(one => one.name === name);
    return policy
      ? html`<${One} key=${name} all=${all} policy=${policy} reload=${state.reload} />`
      : html`<p>There is no such policy.</p>`;
  };
  if (name) {
    return html`<${Head} title=${name === NEW ? 'New policy' : shown(name)}
        back=${[linkTo('policies', '', account), title]}>${BUILT_IN.get(name)}<//>
      <${Loaded} state=${state} what="the policy">${page}<//>`;
  }
  return html`<${Head} title=${title}>An identity policy says what users and groups may do, through both APIs.<//>
    <div class="controls">${seesAll(me) && html`<${AccountChoice} me=${me} place=${place} />`}
      ${managesPolicies({ me, account }) && html`<button class="main"
        onClick=${() => location.assign(linkTo('policies', NEW, account))}><${Icon} name="plus" />New policy</button>`}
    </div><${Loaded} state=${state} what="policies">${table}<//>`;
}
