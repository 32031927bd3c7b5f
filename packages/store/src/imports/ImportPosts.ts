/**
 * Writes an app's earlier posts: all that publishing and the search index store, but nothing that tells anybody. So
 * there is no outbox row, no notification, no transaction id for streams, and no link preview, which would be an update.
 */
import { type AccountId, PostId } from "@rookery/domain/internal/ids/Ids"
import * as ExternalIds from "@rookery/domain/internal/posts/ExternalIds"
import type { PostDraft } from "@rookery/domain/internal/posts/Post"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { float8s, int8s, type Sql, texts } from "../db/Statement.ts"
import { isOpen } from "../posts/AudienceSql.ts"
import type { PublishRow } from "../posts/PostTypes.ts"
import { insertMentionsAndTags } from "../posts/PublishMentionsAndTags.ts"
import { columnsOf } from "../posts/PublishRows.ts"
import * as SearchRows from "../search/SearchRows.ts"
import { freeIds, type ImportingApp, namesOfApp } from "./ImportWrites.ts"

export interface EarlierPost {
  readonly externalId: string
  readonly author: AccountId
  /** In milliseconds since 1970. */
  readonly at: number
  /** The app's id of the post that it replies to, with that post's author if it is known. */
  readonly parent: {
    readonly externalId: string
    readonly author: AccountId | null
    /** Set for a post of another cell. */
    readonly found?: Parent | undefined
  } | undefined
  /** Not a direct post. */
  readonly draft: PostDraft
}

interface Parent {
  readonly author: AccountId
  readonly id: PostId
  readonly conversation: PostId | null
}

interface Keyed extends Parent {
  readonly key: string
}

export interface Found extends Parent {
  readonly externalId: string
}

interface Row extends PublishRow {
  readonly at: number
  readonly parent: Parent | undefined
}

const keyedPosts = (sql: SqlClient.SqlClient, keys: ReadonlyArray<string>) => sql<Keyed>`
  SELECT k.key, k.account AS author, k.post_id AS id, (SELECT conversation FROM posts WHERE id = k.post_id)
  FROM unnest(${texts([...new Set(keys)])}) AS wanted (key)
  CROSS JOIN LATERAL (SELECT * FROM write_keys WHERE key = wanted.key AND key LIKE 'x:%' OFFSET 0) k`

/** Returns this datacenter's posts with these ids of the app. Several authors may have used one id. */
export const find = (
  sql: SqlClient.SqlClient,
  app: ImportingApp,
  externalIds: ReadonlyArray<string>
): Sql<ReadonlyArray<Found>> => {
  const prefix = ExternalIds.requestKey(app.client, "")
  return Effect.map(
    keyedPosts(sql, externalIds.map((id) => prefix + id)),
    (rows) => rows.map(({ key, ...post }) => ({ ...post, externalId: key.slice(prefix.length) }))
  )
}

const threadOf = (parent: Parent | undefined): PostId | null => parent?.conversation ?? parent?.id ?? null

/** Counts every post, as publishing does. A trigger subtracts private ones. */
const insert = (sql: SqlClient.SqlClient, rows: ReadonlyArray<Row>) => {
  const columns = columnsOf(rows)
  return sql`
    WITH accepted AS MATERIALIZED (
      SELECT i.*, a.no FROM unnest(${columns.ids}, ${columns.authors}, ${columns.keys}, ${columns.texts},
        ${columns.spoilers}, ${columns.sensitive}, ${columns.visibility}, ${columns.languages}, ${columns.apps},
        ${columns.parts}, ${int8s(rows.map(({ parent }) => parent?.id ?? null))},
        ${int8s(rows.map(({ parent }) => parent?.author ?? null))}, ${
          int8s(rows.map(({ parent }) => threadOf(parent)))
        },
        ${float8s(rows.map(({ at }) => at))})
      WITH ORDINALITY AS i (id, author, key, text, spoiler, sensitive, visibility, language, app, parts, reply_to,
        reply_to_author, thread, at, ord)
      JOIN authors a ON a.account = i.author
    ), ${insertMentionsAndTags(sql, rows)}, posted AS (
      INSERT INTO posts (id, author, author_no, visibility, sensitive, reply_to, reply_to_author, text, spoiler, language,
        mentions, conversation, app, parts, arrived)
      SELECT id, author, no, visibility, sensitive, reply_to, reply_to_author, text, spoiler, language, n.mentions,
        thread, app, parts::jsonb, NULL
      FROM accepted LEFT JOIN named_of n ON n.post_id = accepted.id
    ), keyed AS (
      INSERT INTO write_keys (account, key, post_id) SELECT author, key, id FROM accepted
    ), counted AS (
      INSERT INTO post_counts AS n (post_id, replies)
      SELECT reply_to, count(*) FROM accepted WHERE reply_to IS NOT NULL GROUP BY 1 ORDER BY 1
      ON CONFLICT (post_id) DO UPDATE SET replies = n.replies + excluded.replies
    )
    UPDATE authors SET statuses = statuses + made.posts, last_status_at = greatest(last_status_at, to_timestamp(made.last / 1000))
    FROM (SELECT author, count(*) AS posts, max(at) FILTER (WHERE ${sql.literal(isOpen())}) AS last
      FROM accepted GROUP BY author) made
    WHERE account = made.author`
}

/** Adds those of the posts to the search index that it lacks. The indexer only looks at recent ids. */
export const index = (sql: SqlClient.SqlClient, ids: ReadonlyArray<PostId>): Sql<void> =>
  sql.withTransaction(Effect.gen(function*() {
    yield* sql`SELECT FROM search_progress FOR UPDATE`
    const rows = yield* SearchRows.rowsOf(sql, ids)
    yield* SearchRows.replace(sql, rows.filter(({ isIndexed }) => !isIndexed))
  }))

export interface Written {
  /** Of all the posts, also those that an earlier import wrote. It may have ended before it indexed them. */
  readonly ids: ReadonlyArray<PostId>
  /** The number of new ones. */
  readonly count: number
}

/**
 * Writes the posts that the app does not have yet. Call it in a transaction, and `index` after that. A reply must
 * come after its post; if that is gone with its account, it stands alone. Only the app's own people are mentioned:
 * a name in an old text does not mean whoever has it on this server.
 */
export const write = Effect.fnUntraced(function*(
  sql: SqlClient.SqlClient,
  app: ImportingApp,
  propose: (millis: number) => bigint,
  posts: ReadonlyArray<EarlierPost>
) {
  const keyOf = ({ externalId }: { readonly externalId: string }) => ExternalIds.requestKey(app.client, externalId)
  // Publishing takes the same locks first, so these authors cannot use a key meanwhile.
  const authors = int8s(posts.map(({ author }) => author))
  yield* sql`SELECT FROM authors WHERE account = ANY(${authors}) ORDER BY account FOR UPDATE`
  const keys = posts.flatMap((post) => post.parent === undefined ? [keyOf(post)] : [keyOf(post), keyOf(post.parent)])
  const known = Map.groupBy(yield* keyedPosts(sql, keys), ({ key }) => key)
  const lookUp = (post: NonNullable<EarlierPost["parent"]>) =>
    known.get(keyOf(post))?.find(({ author }) => author === (post.author ?? author))
  const fresh = posts.filter((post) => lookUp(post) === undefined)
  const earlier = posts.flatMap((post) => lookUp(post)?.id ?? [])
  if (fresh.length === 0) return { ids: earlier, count: 0 } satisfies Written

  const ids = (yield* freeIds(sql, propose, fresh.map(({ at }) => at))).map((id) => PostId.make(id))
  const names = yield* namesOfApp(sql, app, fresh.flatMap(({ draft }) => draft.mentions ?? []))
  const rows = fresh.map((post, i): Row => {
    const [id, key, { author }, parent] = [
      ids[i]!,
      keyOf(post),
      post,
      post.parent && (post.parent.found ?? lookUp(post.parent))
    ]
    known.set(key, [{ key, author, id, conversation: threadOf(parent) }])
    const draft = { ...post.draft, mentions: post.draft.mentions?.filter((name) => names.has(name)) ?? [] }
    return { id, author, at: post.at, parent, draft, requestKey: key, version: undefined, claimMillis: 0 }
  })
  yield* insert(sql, rows)
  yield* sql`DELETE FROM link_jobs WHERE post_id = ANY(${int8s(ids)})`
  return { ids: [...earlier, ...ids], count: rows.length } satisfies Written
})
