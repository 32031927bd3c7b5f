/**
 * The address for writing from a page. It is made from the page's path alone, so it is right before the page has loaded.
 * `Suggested.ts` finds the audience.
 */

/** Pages of a group, of an account, which may be a group, of a post, and of messages. */
const suggesting = ["/groups/@", "/@", "/conversations"]

export const writePath = (from: string, fields: Readonly<Record<string, string>> = {}): string => {
  const query = new URLSearchParams(suggesting.some((start) => from.startsWith(start)) ? { ...fields, from } : fields)
    .toString()
  return query === "" ? "/write" : `/write?${query}`
}
