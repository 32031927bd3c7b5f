/** Texts about setting up a server, and a new member's first steps. */
export const setup = {}
