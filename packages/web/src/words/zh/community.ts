/** Texts about rules, policies, announcements and custom emoji. */
export const community = {}
