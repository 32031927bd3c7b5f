/** An app's own ids, in the form that routes take in place of Rookery's ids. */

/** Names an account by your id. It needs a server key, or the app's switch `public_ids`. */
export const accountRef = (user: string | number): string => `ext:${user}`

/** Names a group by your id. It needs a server key, or the app's switch `public_ids`. */
export const groupRef = (group: string | number): string => `ext:${group}`

/** Names a post by its `external_id`. By default it is the caller's post. Another `author` needs a server key, or `public_ids`. */
export const postRef = (externalId: string | number, author: string | number = ""): string =>
  `ext:${String(author).replaceAll("%", "%25").replaceAll(":", "%3A")}:${externalId}`
