/** Texts about who may join: invitations, approval, addresses and blocks. */
export const signUp = {}
