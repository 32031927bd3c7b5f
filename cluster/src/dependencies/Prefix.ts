import * as Members from "@rookery/store/cluster/Members"

/** Prefix of every key and subject, so that Rookery can share its servers with other programs. */
export const PREFIX = "rookery"

/** Prefix of the tables of members, and of the lock names. Each prefix is one cluster. */
export const MEMBERS_PREFIX = Members.prefix
