/** What an app tells one of its accounts, such as "Your order has shipped". It is a notification of its own kind. */

export const kind = "app.message"

/** In characters. */
export const textMax = 500

/** In bytes. With the rest of a push message, a link stays below the 4 kB that push services take. */
export const urlMax = 1_000

/** An account keeps so many of the newest, so that a faulty app cannot fill the database. */
export const perAccountMax = 500
