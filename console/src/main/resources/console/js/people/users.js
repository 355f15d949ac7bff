// @ts-check
// The list of users.
import { html, Icon } from '../html.js';
import { Loaded, useLoaded } from '../page/loaded.js';
import { open } from '../page/open.js';
import { Table } from '../page/table.js';
import { shown, when } from '../words.js';
import { accountOf, linkTo, roleOf, seesAll, sorted, usersOf, withoutRoles } from './directory.js';
import { toGroup, toUser } from './links.js';
import { Head, listed, useFound } from './parts.js';
import { MadeKey, NewUser } from './user-forms.js';
import { UserPage } from './user.js';

/** @import {Me, Page, User} from './directory.js' */

/** Both kinds. @param {User} user */
const groupsOf = ({ groups, member_of: ofAccount = [] }) => sorted([...withoutRoles(groups), ...ofAccount]);

/** @param {User} user */
const row = ({ user, groups, member_of, created, valid, disabled }) => [
  html`${toUser(user)}${valid === false && html` <span class="wrong">cannot sign in</span>`}${disabled
    && html` <span class="wrong">disabled</span>`}`,
  roleOf(groups),
  listed(groupsOf({ user, groups, member_of }).map(group => toGroup(group, accountOf(user)))),
  created ? when(new Date(created)) : 'in proxy-server.toml',
];

/** @param {{me: Me}} props */
function List({ me }) {
  const state = useLoaded(() => usersOf(seesAll(me) ? '' : me.account)), users = state.value;
  const { found, field, rest } =
    useFound('Find users', users ?? [], one => [one.user, roleOf(one.groups), ...groupsOf(one)].join(' '));
  const create = async () => {
    const made = await open(NewUser, { me, users: users ?? [] });
    if (!made) return;
    await open(MadeKey, { made });
    location.hash = linkTo('users', made.user);
  };
  return html`<${Head} title=${seesAll(me) ? 'Users' : `Users of ${shown(me.account)}`}>
      Users sign in to this console and to Swift’s API with a password. For S3, a user makes access keys.
      ${me.role === 'reader' && ' As a read-only operator, you cannot change users.'}<//>
    <${Loaded} state=${state} what="users">${() => html`<div class="controls">${field}${me.role !== 'reader'
      && html`<button class="main" onClick=${create}><${Icon} name="plus" />New user</button>`}</div>
      <${Table} label="Users" stacks rows=${found.map(row)}
        columns=${[['User'], ['Role'], ['Groups'], ['Created', 'soft']]} />${rest}
      ${!users?.length && html`<p class="soft">There are no users yet.</p>`}
      ${me.providers.length > 0 && html`<p class="soft">The users of ${me.providers.map(one => one.name).join(', ')} are
        not in this list: only their identity provider knows them.</p>`}`}<//>`;
}

/** @param {Page} props */
export const Users = ({ me, place }) => (place.folder
  ? html`<${UserPage} key=${place.folder} me=${me} login=${place.folder} />`
  : html`<${List} me=${me} />`);
