/** Texts about push notifications. */
export const push = {}
