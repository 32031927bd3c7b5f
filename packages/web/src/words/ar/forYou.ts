/** Texts about the ranked timeline. */
export const forYou = {}
