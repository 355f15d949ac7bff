// @ts-check
// Users, groups and policies, as the JSON API has them. A group counts in its account, unless it is a cluster
// group: the console gives only those that are roles.
import { list, pathOf } from '../api.js';
import { json } from '../page/json.js';
import { link } from '../place.js';
import { byBytes, shown } from '../words.js';

/**
 * @typedef {{account: string, groups: string[], policies: string[], claims?: object, role?: string}} Rule
 * @typedef {{name: string, kind: 'oidc' | 'ldap' | 'keystone', rules: Rule[]}} Provider
 * @typedef {'operator' | 'reader' | 'owner' | 'user'} Role
 * @typedef {{user: string, account: string, role: Role, owner: boolean, account_prefix: string,
 *   providers: Provider[]}} Me
 * @typedef {{user: string, groups: string[], created?: string, key_created?: string, valid?: boolean,
 *   disabled?: boolean, member_of?: string[]}} User
 * @typedef {{name: string, built_in: boolean, users: string[], groups: string[]}} Policy
 * @typedef {{group: string, members: string[], locks_out?: boolean}} Group
 * @typedef {{me: Me, account: string, users: User[], policies: Policy[], groups?: Group[]}} Directory of one account
 * @typedef {{me: Me, place: import('../page/menu.js').Place}} Page
 * @typedef {{policy: string, kind: 'users' | 'groups', name: string, wanted: boolean}} Attachment
 */

export const OWNER = '.admin', OPERATOR = '.reseller_admin', READER = '.reseller_reader';
const ROLES = new Map([[OPERATOR, 'Operator'], [READER, 'Read-only operator'], [OWNER, 'Owner']]);

/** @param {Me} me */
export const seesAll = me => me.role === 'operator' || me.role === 'reader';
/** @param {string} login */
export const accountOf = login => login.split(':')[0];
/** @param {{me: Me, account: string}} all */
export const managesPolicies = ({ me, account }) => me.role === 'operator' || (me.owner && account === me.account);
/** Such a name has the ids of a project and a user. @param {Me} me @param {string} login */
export const isOfKeystone = (me, login) => me.providers.some(one => one.kind === 'keystone')
  && (/^([0-9a-f]{32,64}|\.keystone):[0-9a-f]{32,64}$/.test(login) || login.endsWith('@keystone'));
/** Others are in proxy-server.toml. @param {User} user */
export const isStored = user => user.created !== undefined;
/** @param {string[]} names */
export const sorted = names => [...new Set(names)].sort(byBytes);
/** @param {string[]} groups */
export const withoutRoles = groups => groups.filter(group => !ROLES.has(group));
/** @param {string[]} groups */
export const roleOf = groups =>
  [...ROLES].filter(([group]) => groups.includes(group)).map(([, words]) => words).join(', ') || 'Member';
/** The names that only one of two lists has. @param {string[]} before @param {string[]} after */
export const changed = (before, after) =>
  sorted([...before, ...after]).filter(name => before.includes(name) !== after.includes(name));

/** @param {string} group @param {string} account */
export function groupTitle(group, account) {
  if (group === account) return `All users of ${shown(account)}`;
  return group === OWNER ? `Owners of ${shown(account)}` : shown(group);
}

/** @param {string} page in the menu @param {string} [name] of a user, group or policy @param {string} [account] */
export const linkTo = (page, name, account) => link({ page: 'users', container: page, folder: name, path: account });
/** @param {string} login */
export const userPath = login => 'users/' + encodeURIComponent(login);
/** @param {string} account @param {string[]} parts */
export const policyPath = (account, ...parts) =>
  `${['policies', ...parts].map(encodeURIComponent).join('/')}?${new URLSearchParams({ account })}`;

/**
 * @param {string} of an account or a user; empty for all
 * @returns {Promise<User[]>}
 */
export async function usersOf(of) {
  const stored = [], configured = [];
  for (let after = ''; after !== undefined;) {
    const page = await json('GET', 'users?' + new URLSearchParams({ of, after }));
    stored.push(...page.users);
    configured.push(...page.configured ?? []);
    after = page.next;
  }
  // If both have a name, the configuration counts.
  const users = new Map([...stored, ...configured].map(one => [one.user, one]));
  return [...users.values()].sort((a, b) => byBytes(a.user, b.user));
}

/** @param {string} account @returns {Promise<Policy[]>} */
export const policiesOf = async account => (await json('GET', policyPath(account))).policies;

/** @param {string} account @param {string[]} parts */
export const groupPath = (account, ...parts) =>
  `${['groups', ...parts].map(encodeURIComponent).join('/')}?${new URLSearchParams({ account })}`;

/** @param {string} account @returns {Promise<Group[]>} */
export async function groupsIn(account) {
  const groups = [];
  for (let after = ''; after !== undefined;) {
    const page = await json('GET', 'groups?' + new URLSearchParams({ account, members: 'true', after }));
    groups.push(...page.groups);
    after = page.next;
  }
  return groups;
}

/** @param {Me} me @param {string} account @returns {Promise<Directory>} */
export async function directoryOf(me, account) {
  const [users, policies, groups] = await Promise.all([usersOf(account), policiesOf(account), groupsIn(account)]);
  return { me, account, users, policies, groups };
}

export const MOST_CONTAINERS = 1000;

/** The first ones, to choose from. @param {Directory} all @returns {Promise<string[]>} */
export async function containersOf({ me, account }) {
  const { rows } = await list(pathOf(me.account_prefix + account), { limit: MOST_CONTAINERS });
  return rows.map((/** @type {{name: string}} */ row) => row.name);
}

/** @param {Me} me @param {User[]} users */
export const accountsOf = (me, users) => sorted([me.account, ...users.map(one => accountOf(one.user)),
  ...me.providers.flatMap(provider => provider.rules).map(rule => rule.account)]);

/** The providers that have such a rule for the account. @param {Directory} all @param {(rule: Rule) => boolean} test */
export const providersWith = ({ me, account }, test) =>
  me.providers.filter(one => one.rules.some(rule => rule.account === account && test(rule))).map(one => one.name);

/** Other names give rights by themselves: those of a role or a user. @param {Directory} all @param {string} name */
export const isPlain = ({ me: { account_prefix: prefix }, account }, name) =>
  name !== account && !/^\.|[:,]/.test(name) && !(prefix && name.startsWith(prefix));

/** The groups that users, rules and policies name. @param {Directory} all */
function namedGroups(all) {
  const { me, account, users, policies } = all;
  const rules = me.providers.flatMap(provider => provider.rules).filter(rule => rule.account === account);
  // An owner can attach a policy to any name, also to the one that owns another account.
  const attached = policies.flatMap(policy => policy.groups).filter(group => isPlain(all, group));
  return withoutRoles(sorted([...attached, ...[...users, ...rules].flatMap(one => one.groups)]))
    .filter(group => group !== account);
}

/** With the two that every account has. @param {Directory} all */
export const groupsOf = all =>
  [...new Set([all.account, OWNER, ...namedGroups(all), ...all.policies.flatMap(policy => policy.groups),
    ...(all.groups ?? []).map(one => one.group)])];

/** A user's cluster groups, and those of the account. @param {Directory} all @param {User} user */
export const memberOf = ({ groups = [] }, user) =>
  [...new Set([...user.groups, ...groups.filter(one => one.members.includes(user.user)).map(one => one.group)])];

/** @param {Directory} all @param {string} group */
export function membersOf(all, group) {
  const members = new Set(all.groups?.find(one => one.group === group)?.members);
  return all.users.filter(one => group === all.account || one.groups.includes(group) || members.has(one.user));
}

/** @param {Directory} all @param {'users' | 'groups'} kind @param {string} name */
export const attachedTo = (all, kind, name) =>
  all.policies.filter(policy => policy[kind].includes(name)).map(policy => policy.name);

/** @param {Directory} all @param {string} text */
export function newGroup(all, text) {
  const name = text.trim();
  if (!isJoinable(all, name)) {
    throw new Error(`“${shown(name)}” cannot name a group. Use up to 128 letters from A to Z, digits and _+=.@-, `
      + 'without spaces or a dot at the beginning, and not the name of an account.');
  }
  return name;
}

/** Whether the server takes members for it. @param {Directory} all @param {string} name */
export const isJoinable = (all, name) => isPlain(all, name) && /^[\w+=@-][\w+=.@-]{0,127}$/.test(name);

/**
 * Puts a user into a group that counts only in this account, or takes the user out of any group of that name.
 * @type {(account: string, group: string, login: string, isMember: boolean) => Promise<unknown>}
 */
export const setMember = (account, group, login, isMember) =>
  json(isMember ? 'PUT' : 'DELETE', groupPath(account, group, 'members', login));

/**
 * Skips what is so already, so that a failed attempt can be repeated.
 * @param {string} account
 * @param {Attachment[]} changes
 * @returns {Promise<{warnings: string[]}>}
 */
export async function attach(account, changes) {
  const policies = await policiesOf(account), warnings = [];
  // New ones first: nobody is without a Deny while it is replaced.
  for (const { policy, kind, name, wanted } of changes.toSorted((a, b) => Number(b.wanted) - Number(a.wanted))) {
    if (policies.some(one => one.name === policy && one[kind].includes(name)) === wanted) continue;
    const answer = await json('POST', policyPath(account, policy, wanted ? 'attach' : 'detach'), { [kind]: [name] });
    warnings.push(...answer.warnings ?? []);
  }
  return { warnings: sorted(warnings) };
}

/**
 * Applies a difference to the groups that a user has now: somebody else may have changed others.
 * @param {string} login
 * @param {string[]} before
 * @param {string[]} after
 * @param {boolean} keepsKeys
 */
export async function regroup(login, before, after, keepsKeys) {
  const [user] = await usersOf(login), now = user?.groups ?? [], moved = changed(before, after);
  const groups = [...now.filter(one => !moved.includes(one)), ...after.filter(one => moved.includes(one))];
  if (!changed(now, groups).length) return {};
  return json('PUT', userPath(login) + '/groups', { groups, keep_access_keys: keepsKeys });
}
