/**
 * Repeats what happened to this datacenter's posts since the backup. Others know each post, but have its text only if
 * it is in their cache. Replication must be on, so that they learn the result.
 */
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Narrowing from "@rookery/domain/posts/Narrowing"
import * as Parts from "@rookery/domain/posts/Parts"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import { visibilities } from "@rookery/domain/posts/Post"
import { AccountStore, usernameKey } from "@rookery/store/accounts/AccountStore"
import { inline, int8s } from "@rookery/store/db/Statement"
import { narrow } from "@rookery/store/posts/audience/Narrowing"
import { removeReposts } from "@rookery/store/posts/PostChanges"
import { republish } from "@rookery/store/posts/PostPublish"
import { PostStore } from "@rookery/store/posts/PostStore"
import { Clock, Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { kinds, type ReplicatedPost, type ReplicatedTombstone } from "../messages/ReplicatedChange.ts"
import { insertTombstones, standingOf } from "../postgres/ApplyPosts.ts"
import { references } from "../postgres/ApplyReferences.ts"
import type { ChangeSet } from "../postgres/ChangeSet.ts"
import type { PostContent } from "../posts/PostContent.ts"

/** What became of a post. */
export type Outcome = "postsDeleted" | "postsRecovered" | "postsLost" | "editsRecovered" | "editsLost"

type FetchContents<E> = (posts: ReadonlyArray<ReplicatedPost>) => Effect.Effect<ReadonlyMap<PostId, PostContent>, E>

const repostsPerStep = 1_000

const remove = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, id: PostId) {
  yield* (yield* PostStore).remove(id)
  yield* Effect.repeat(removeReposts(sql, id, repostsPerStep), { while: (removed) => removed > 0 })
})

/** Stores and sends tombstones of posts that have no row here. The triggers send none for new rows. */
const addTombstones = (sql: SqlClient.SqlClient, tombstones: ReadonlyArray<ReplicatedTombstone>) =>
  Effect.andThen(
    insertTombstones(sql, tombstones),
    sql`
    SELECT count(gossip_put(-1::smallint, ${
      inline(kinds.Tombstone)
    }::smallint, id, gossip_tombstone(id, author, deleted_at)))
    FROM posts WHERE id = ANY(${int8s(tombstones.map(({ id }) => id))})`
  )

/**
 * Finds mentioned people by id, since a name in the text may belong to another account by now. A copy without parts
 * does not remove those of the backup: a process that knows no parts may have cached it.
 */
const textOf = Effect.fnUntraced(function*({ mentions, sensitive }: ReplicatedPost, content: PostContent | undefined) {
  const mentioned = mentions.length === 0 ? [] : yield* (yield* AccountStore).byIds(mentions)
  const { language = null, parts, spoiler = "", text = "" } = content ?? {}
  const names = mentioned.map(({ username }) => usernameKey(username))
  return PartsBlob.attach({ text, spoiler, language, sensitive, mentions: names }, parts)
})

/** Makes the post here newer than every copy, so that the others drop the texts in their caches. */
const supersede = (sql: SqlClient.SqlClient, { editedAt, id, version }: ReplicatedPost) =>
  sql`UPDATE posts SET version = greatest(version, ${version}::int) + 1, edited_at = ${
    editedAt === 0 ? null : new Date(editedAt)
  } WHERE id = ${id}`

/** The time of a copy may be rounded up to the next millisecond. */
const lacksEdit = (sql: SqlClient.SqlClient, { editedAt, id }: ReplicatedPost) =>
  Effect.map(
    sql`SELECT FROM posts WHERE id = ${id} AND coalesce(millis_of(edited_at) + 1, 0) < ${BigInt(editedAt)}`,
    (rows) => rows.length > 0
  )

/** Publishes a post again under its id, without pictures. Returns false if that is impossible. */
const publishAgain = Effect.fnUntraced(
  function*(sql: SqlClient.SqlClient, copy: ReplicatedPost, content: PostContent | undefined) {
    const { author, id, replyTo, repostOf } = copy
    const draft = { ...(yield* textOf(copy, content)), replyTo, repostOf, visibility: visibilities[copy.visibility]! }
    if (draft.text === "" && repostOf === null && !Parts.replaceText(content?.parts)) return false
    const row = { id, author, draft, version: undefined, requestKey: `recovered ${id}`, claimMillis: 0 }
    if (!(yield* republish(sql, row, copy))) return false
    yield* references(sql, [copy], [])
    if (copy.version > 1 || copy.pictures) yield* supersede(sql, copy)
    return true
  }
)

const editAgain = Effect.fnUntraced(function*(copy: ReplicatedPost, content: PostContent) {
  const posts = yield* PostStore
  const [post] = yield* posts.byIds([copy.id])
  const media = content.media.filter(({ id }) => post!.media.some((known) => known.id === id)).map((
    { description, id }
  ) => ({ id, description }))
  yield* posts.edit(copy.id, post!.version, { ...(yield* textOf(copy, content)), media, partsBefore: post!.parts })
})

/** Adopts a page of posts and tombstones. Pages must come in the order of ids, so that a repost finds its original. */
export const adoptPosts = Effect.fnUntraced(
  function*<E>(sql: SqlClient.SqlClient, copies: ChangeSet, fetchContents: FetchContents<E>) {
    const { versions, visibilities: stored } = yield* standingOf(sql, copies)
    const outcomes: Array<Outcome> = []
    for (const { id } of copies.Tombstone.filter(({ id }) => (versions.get(id) ?? 0) > 0)) {
      yield* remove(sql, id)
      outcomes.push("postsDeleted")
    }
    const tombstones = copies.Tombstone.filter(({ id }) => !versions.has(id))
    // A narrowing may have reached a copy without its version.
    const newer = copies.Post.filter(({ id, version, visibility }) =>
      versions.get(id) !== 0 && (version > (versions.get(id) ?? 0) || visibility > stored.get(id)!)
    )
    const contents = yield* fetchContents(newer)
    const adopt = Effect.fnUntraced(function*(copy: ReplicatedPost) {
      const content = contents.get(copy.id)
      if (!versions.has(copy.id)) return (yield* publishAgain(sql, copy, content)) ? "postsRecovered" : "postsLost"
      const target = Narrowing.targetOf(copy.visibility)
      const narrowed = target === undefined ? [] : yield* narrow(sql, copy.author, [copy.id], target, true)
      // If the narrowing accounts for the copy's version, nothing else has changed.
      const isCaughtUp = versions.get(copy.id)! + narrowed.length >= copy.version
      if (isCaughtUp && !(yield* lacksEdit(sql, copy))) return undefined
      if (content !== undefined) yield* editAgain(copy, content)
      yield* supersede(sql, copy)
      return content === undefined ? "editsLost" : "editsRecovered"
    })
    for (const copy of newer) {
      const outcome = yield* sql.withTransaction(adopt(copy))
      if (outcome === "postsLost") {
        tombstones.push({
          _tag: "Tombstone",
          id: copy.id,
          author: copy.author,
          deletedAt: yield* Clock.currentTimeMillis
        })
      }
      if (outcome !== undefined) outcomes.push(outcome)
    }
    yield* sql.withTransaction(addTombstones(sql, tombstones))
    return outcomes
  }
)

/** Sets the totals of this datacenter's polls to the votes that exist. */
export const recountPolls = (sql: SqlClient.SqlClient) => sql`
    WITH counted AS MATERIALIZED (
      SELECT q.post_id, (SELECT count(*)::int FROM poll_votes v WHERE v.post_id = q.post_id AND v.ballot = q.ballot) AS voters, ARRAY(
        SELECT (SELECT count(*)::int FROM poll_votes v WHERE v.post_id = q.post_id AND v.ballot = q.ballot AND (v.choices >> (place - 1)) & 1 = 1)
        FROM generate_subscripts(q.options, 1) place ORDER BY place) AS votes
      FROM polls q WHERE NOT is_remote(q.post_id)
    )
    UPDATE polls q SET voters = c.voters, votes = c.votes FROM counted c WHERE q.post_id = c.post_id AND (q.voters, q.votes) <> (c.voters, c.votes)`
