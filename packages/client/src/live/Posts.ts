/** Finds and changes posts wherever they are in a list: at its top, in reposts, in quotes and in notifications. */
import type { Status } from "../Api.ts"

export const isStatus = (value: unknown): value is Status =>
  Object.hasOwn(Object(value), "reblog" satisfies keyof Status)

/** Custom fields are the app's, whatever they look like. */
const partsOf = (value: unknown): Array<[string, unknown]> =>
  typeof value === "object" && value !== null ? Object.entries(value).filter(([key]) => key !== "custom") : []

export const showsAny = (value: unknown, ids: ReadonlyArray<string>): boolean =>
  (isStatus(value) && ids.includes(value.id)) || partsOf(value).some(([, part]) => showsAny(part, ids))

/** Changes each copy of a post. All that has not changed stays the same object. */
export const change = <A>(value: A, id: string, update: (post: Status) => Status): A => {
  if (isStatus(value) && value.id === id) return update(value) as A
  let result = value
  for (const [key, part] of partsOf(value)) {
    const changed = change(part, id, update)
    if (changed === part) continue
    result = Object.assign(Array.isArray(result) ? [...result] : { ...result as object }, { [key]: changed }) as A
    // A repost repeats what the reader has done with its original.
    if (key === "reblog") result = withFields(changed as Status, ["favourited", "bookmarked"])(result as Status) as A
  }
  return result
}

/** Takes some fields from `from`. Other fields may differ with the place in which a post is shown. */
export const withFields = (from: Status, keys: ReadonlyArray<keyof Status>) => (post: Status): Status => {
  const kept = Object.entries(post).filter(([key]) => !keys.includes(key as keyof Status))
  return Object.fromEntries([...kept, ...keys.flatMap((key) => key in from ? [[key, from[key]]] : [])]) as Status
}

/** Takes the whole of `from`, unless an edit has overtaken it. */
export const unlessOlder = (from: Status) => (post: Status): Status =>
  (post.edited_at ?? "") <= (from.edited_at ?? "") ? from : post

/** The posts whose counts include this post. */
export const parentsOf = ({ comment_on, in_reply_to_id, quote }: Status): Array<string> =>
  [in_reply_to_id, comment_on, quote && "quoted_status" in quote && quote.quoted_status?.id]
    .filter((id) => typeof id === "string")
