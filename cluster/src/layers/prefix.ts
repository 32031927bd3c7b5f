/** Prefix of every key and subject, so that Rookery can share its servers with other programs. */
export const PREFIX = "rookery"
