/** SQL for the number of an account's followers. */

/**
 * Those of all datacenters. `w` is the account's row in `authors`. For a remote account, `followers_elsewhere` is a copy
 * of its owner's total, which includes the people here.
 */
export const allFollowers = (account: string): string =>
  `CASE WHEN ${account}.remote THEN 0 ELSE w.followers END + w.followers_elsewhere`
