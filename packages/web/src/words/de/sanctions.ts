/** Texts about roles, sanctions and appeals. */
export const sanctions = {}
