/** The rendering of statuses, for programs that change a prefix without its slots. */

/** @public */
export * from "../src/features/posts/StatusJson.ts"

const likesKey = ',"favourites_count":'

/** @public Replaces the number of likes. Its key precedes all custom fields. */
export const headWithLikes = (head: string, likes: number): string => {
  const from = head.indexOf(likesKey) + likesKey.length
  return `${head.slice(0, from)}${likes}${head.slice(head.indexOf(",", from))}`
}
