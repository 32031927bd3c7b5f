/** Keys of the browser's local storage. This file has no imports, since `boot.ts` must stay small. */

export const accountsKey = "rookery-accounts"
/** In the session storage, which belongs to one tab. */
export const tabAccountKey = "rookery-tab-account"
export const themeKey = "rookery-theme"
export const textSizeKey = "rookery-text-size"
export const motionKey = "rookery-motion"
export const languageKey = "rookery-language"
/** One for each account: the id follows. */
export const placeKey = "rookery-place"
/** The id of the account that has not seen its first steps yet. */
export const postponedKey = "rookery-first-steps"
export const visitsKey = "rookery-visits"
/** One for each account that has sent a comment: the id follows. */
export const commentOfferKey = "rookery-comment-offer"
