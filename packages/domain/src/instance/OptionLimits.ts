/** The bounds of options that the owner's forms need too. */

/** Below the minimum, a mention and a link leave no room for a sentence. */
export const postCharacters = { min: 100, max: 10_000 } as const

export const fileMegabytesMax = 1_024

export const quotaMegabytesMax = 100_000_000
