/** Texts about quotes. */
export const quotes = {}
