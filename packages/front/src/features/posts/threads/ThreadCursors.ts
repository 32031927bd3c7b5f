/** Where a page of a thread begins. As a text: `FROM[-AFTER][.LEADING]`. */
import { PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as TopOrder from "@rookery/domain/replies/TopOrder"

/** A page begins in the branch `from`, behind the reply `after` if there is one. */
export interface Cursor {
  readonly from: bigint
  readonly after?: bigint | undefined
  /** Chosen for the first page, and kept, so that likes and new replies cannot move a reply between pages. */
  readonly leading: ReadonlyArray<PostId>
}

const idBytes = 8

export const lengthMax = 40 + Math.ceil((TopOrder.repliesMax + 1) * idBytes * 4 / 3)

/** The leading replies come after the id of their post, so that another thread refuses them. */
export const encode = (post: PostId, { after, from, leading }: Cursor): string => {
  const place = after === undefined ? `${from}` : `${from}-${after}`
  if (leading.length === 0) return place
  const bytes = Buffer.alloc((leading.length + 1) * idBytes)
  for (const [i, id] of [post, ...leading].entries()) bytes.writeBigInt64BE(id, i * idBytes)
  return `${place}.${bytes.toString("base64url")}`
}

/** Undefined unless `encode` could have written the text. */
export const decode = (post: PostId, text: string): Cursor | undefined => {
  const [place = "", packed = ""] = text.split(".")
  const [from = "", after = ""] = place.split("-")
  const bytes = Buffer.from(packed, "base64url")
  const ids = Array.from({ length: Math.floor(bytes.length / idBytes) }, (_, i) => bytes.readBigInt64BE(i * idBytes))
  const leading = [...new Set(ids)].slice(1, TopOrder.repliesMax + 1).filter((id) => id > 0n).map((id) =>
    PostId.make(id)
  )
  const cursor = { from: Snowflake.parse(from) ?? 0n, after: Snowflake.parse(after), leading }
  return encode(post, cursor) === text ? cursor : undefined
}
