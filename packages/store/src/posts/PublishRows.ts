/** Rows to publish as columns, and the rules for replying and reposting. */
import type { AppId } from "@rookery/domain/ids/Ids"
import type { PartsBlob } from "@rookery/domain/posts/PartsBlob"
import { visibilityNumber } from "@rookery/domain/posts/Post"
import { bools, int2s, int4s, int8s, storable, texts } from "../db/Statement.ts"
import { blockedText } from "../relations/RelationRules.ts"
import { groupOf, isFollowersOnly, isInAudience, isInGroup, isMessage, isOpen } from "./AudienceSql.ts"
import type { PublishRow } from "./PostTypes.ts"

/** Converts rows to columns. A repost has no text and is not a reply. */
export const columnsOf = (rows: ReadonlyArray<PublishRow>) => ({
  ids: int8s(rows.map((row) => row.id)),
  authors: int8s(rows.map((row) => row.author)),
  versions: int8s(rows.map((row) => row.version === undefined ? null : BigInt(row.version))),
  keys: texts(rows.map((row) => storable(row.requestKey))),
  texts: texts(rows.map((row) => textOf(row))),
  spoilers: texts(rows.map((row) => storable(row.draft.spoiler))),
  sensitive: bools(rows.map((row) => row.draft.sensitive)),
  visibility: int2s(rows.map((row) => visibilityNumber(row.draft.visibility))),
  languages: texts(rows.map((row) => row.draft.language)),
  replies: int8s(rows.map((row) => row.draft.repostOf === null ? row.draft.replyTo : null)),
  reposts: int8s(rows.map((row) => row.draft.repostOf)),
  apps: int8s(rows.map(appOf)),
  parts: texts(rows.map((row) => partsOf(row) ?? null)),
  claims: int4s(rows.map((row) => row.claimMillis))
})

/** A repost has no app, as in Mastodon. */
export const appOf = ({ draft }: PublishRow): AppId | null => draft.repostOf === null ? draft.app ?? null : null

export const partsOf = ({ draft }: PublishRow): PartsBlob | undefined =>
  draft.repostOf === null ? draft.parts : undefined

export const textOf = (row: PublishRow): string => row.draft.repostOf === null ? storable(row.draft.text) : ""

/**
 * Conditions for replies and reposts. `t` is the post that the request names. `p` is the post that counts: the original
 * if `t` is a repost. People may reply to posts that they can see (domain/posts/VisibilityRules.ts). They may repost
 * public posts, and their own unless direct. With a join on `posts`, the planner may start with the authors and read
 * all their posts.
 */
export const target = `
  JOIN post_by_id(c.named) t ON t.deleted_at IS NULL
  CROSS JOIN LATERAL (
    SELECT t.* WHERE t.repost_of IS NULL
    UNION ALL SELECT * FROM post_by_id(t.repost_of) WHERE t.repost_of IS NOT NULL AND deleted_at IS NULL OFFSET 0
  ) p
  CROSS JOIN LATERAL (SELECT FROM authors WHERE account = p.author AND NOT disabled OFFSET 0) o`

/** A ban is the group's block. */
export const unblocked = `NOT ${blockedText("c.author", "p.author")} AND (NOT ${isInGroup("p")} OR NOT ${
  blockedText("c.author", groupOf("p"))
})`

export const mayRepost = `((${isOpen("p")} OR (${isFollowersOnly("p")} AND p.author = c.author)) AND ${unblocked})`

export const mayReply = `(${isInAudience("c.author", "p")} AND ${unblocked})`

/**
 * The account that the reply `c` answers. As in Mastodon, a reply to one's own reply to Eve answers Eve. Every reader of
 * the reply learns this account, so it is not taken from a parent that they may not read.
 */
export const answeredAuthor = `CASE WHEN p.author = c.author AND (${isOpen("p")}
    OR (p.visibility = c.visibility AND NOT ${isMessage("p")} AND NOT ${isMessage("c")}))
  THEN coalesce(p.reply_to_author, p.author) ELSE p.author END`
