// @ts-check
// Checks the names that somebody enters for an ACL or a policy. The server takes any name, and gives nobody a right.
import { accountName } from '../account.js';
import { shown } from '../words.js';
import { groupsIn, usersOf } from './directory.js';

/**
 * Refuses names that can mean nobody in this account, although they are meant to. Others may be of other accounts or
 * of an identity provider, which an owner cannot look up.
 * @param {string} storageAccount
 * @param {string[]} names
 * @returns {Promise<string>} a doubt about names that can only be of other accounts, or nothing
 */
export async function mustBeGrantees(storageAccount, names) {
  if (!names.length) return '';
  const account = accountName(storageAccount);
  const known = await Promise.all([usersOf(account), groupsIn(account)]).catch(() => null);
  if (!known) return '';
  const [users, groups] = known, logins = users.map(one => one.user);
  for (const name of names) {
    if (name !== account && logins.includes(`${account}:${name}`) && groups.every(one => one.group !== name)) {
      throw new Error(shown(`“${name}” would name an account or a group. For the user, write ${account}:${name}.`));
    }
    if (name.startsWith(account + ':') && !/[@*]/.test(name) && logins.length && !logins.includes(name)) {
      throw new Error(shown(`There is no user ${name}. Correct the name, or create the user first.`));
    }
  }
  const foreign = names.filter(name => !/^\.|[:*]/.test(name) && ![account, storageAccount].includes(name)
    && groups.every(one => one.group !== name));
  return foreign.map(name => shown(`“${name}” is no user or group of ${account}. It gives the rights to everybody in `
    + 'another account or in a cluster group of that name.')).join(' ');
}
