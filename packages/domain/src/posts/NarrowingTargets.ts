/** The audiences that a published post can get, from the widest to the narrowest. The web app loads this without Effect. */
export const targets = ["unlisted", "private", "only_me"] as const
export type Target = (typeof targets)[number]
