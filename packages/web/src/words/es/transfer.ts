/** Texts about importing and downloading one's data. */
export const transfer = {}
