/**
 * Writes an app's earlier posts: all that publishing and the search index store, but nothing that tells anybody. So
 * there is no outbox row, no notification, no transaction id for streams, and no link preview, which would be an update.
 */
import { type AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Audience from "@rookery/domain/posts/Audience"
import * as Comments from "@rookery/domain/posts/Comments"
import * as ExternalIds from "@rookery/domain/posts/ExternalIds"
import * as Parts from "@rookery/domain/posts/Parts"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import { type PostDraft, visibilities } from "@rookery/domain/posts/Post"
import { Effect, Result } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import * as NameSql from "../accounts/NameSql.ts"
import { byAccount } from "../apps/AppAccountSql.ts"
import * as CacheChanges from "../cache/CacheChanges.ts"
import { float8s, int8s, type Sql, texts } from "../db/Statement.ts"
import * as ErasedImports from "../erasure/ErasedImports.ts"
import { attachMedia, lockMedia } from "../media/PublishMedia.ts"
import { commentOn, groupOf, isFollowersOnly, isOpen, stored } from "../posts/AudienceSql.ts"
import * as HasReplies from "../posts/HasReplies.ts"
import type { PublishRow } from "../posts/PostTypes.ts"
import { insertMentionsAndTags } from "../posts/PublishMentionsAndTags.ts"
import { columnsOf } from "../posts/PublishRows.ts"
import * as SearchRows from "../search/SearchRows.ts"
import * as ImportPictures from "./ImportPictures.ts"
import { freeIds, type ImportingApp, namesOfApp, type Propose } from "./ImportWrites.ts"

export interface EarlierPost {
  readonly externalId: string
  readonly author: AccountId
  /** In milliseconds since 1970. */
  readonly at: number
  /** The post that it replies to. `found` is set for one of another cell. */
  readonly parent: (Reference & { readonly found?: Parent | undefined }) | undefined
  /** Not a direct message. That of a comment is "only me", which it stays if its parent takes no comments. */
  readonly draft: PostDraft
  /** It becomes a comment if its parent takes comments. */
  readonly isComment?: boolean
  /** The line names no visibility, so a reply is no wider than its parent. */
  readonly inheritsVisibility?: boolean
  /** `withPictures` stores them, and names them in the draft. */
  readonly pictures?: ReadonlyArray<ImportPictures.Picture>
}

interface Parent {
  readonly author: AccountId
  readonly id: PostId
  readonly conversation: PostId | null
  /** As stored. */
  readonly visibility: number | null
  /** The root of a comment in answer to it. Cells of 0.11 do not tell. */
  readonly root?: PostId | null
  /** Cells of 0.11 do not tell. */
  readonly group?: AccountId | null
}

export interface Found extends Parent {
  readonly externalId: string
  /** Only this cell's posts have it. */
  readonly replyToAuthor?: AccountId | null
}

interface Row extends PublishRow {
  readonly at: number
  readonly parent: Parent | undefined
  readonly replyToAuthor: AccountId | null
}

const { standInPrefix } = ExternalIds

/** The id under which an export has a post that its app gave none. */
export const standInId = (post: string): string => standInPrefix + post

/**
 * Selects `author` and `id` of this datacenter's posts with an id of the app, which is SQL. It knows stand-ins too, so an
 * export that is imported where it came from adds nothing.
 */
export const postsNamed = (sql: SqlClient.SqlClient, app: ImportingApp, externalId: string): Statement.Fragment => {
  const named = sql.literal(`${externalId} COLLATE "default"`)
  return sql`
    SELECT k.account AS author, k.post_id AS id FROM write_keys k
    WHERE k.key = ${ExternalIds.requestKey(app.client, "")} || ${named} AND k.key LIKE 'x:%'
    UNION ALL
    SELECT s.author, s.id FROM posts s
    WHERE starts_with(${named}, ${standInPrefix}) AND s.id = CASE WHEN ${named} ~ ${`^${standInPrefix}[1-8]?[0-9]{1,18}$`}
        THEN substr(${named}, ${standInPrefix.length + 1}::int)::bigint END
      AND NOT is_remote(s.id) AND s.parts -> 'createdAt' IS NULL
      AND EXISTS ${byAccount(sql, app.id, "s.author")}`
}

/**
 * The rule of domain/posts/Comments.ts for the row `p`. An export also has the comments on a root that became "only me".
 * An orphan is no such root, or its author would read the answers to it.
 */
const rootBelow = `CASE WHEN p.parts -> 'onlyMe' = 'true' OR ${
  isFollowersOnly("p")
} AND coalesce(p.reply_to_author, p.author) = p.author
  THEN p.id ELSE ${commentOn("p")} END`

/** Returns this datacenter's posts with these ids of the app. Several authors may have used one id. */
export const find = (
  sql: SqlClient.SqlClient,
  app: ImportingApp,
  externalIds: ReadonlyArray<string>
): Sql<ReadonlyArray<Found>> => sql<Found>`
  SELECT wanted.id AS "externalId", k.author, k.id, (SELECT conversation FROM posts WHERE id = k.id),
    (SELECT visibility FROM posts WHERE id = k.id), (SELECT reply_to_author AS "replyToAuthor" FROM posts WHERE id = k.id),
    (SELECT ${sql.literal(rootBelow)} AS root FROM posts p WHERE id = k.id),
    (SELECT ${sql.literal(groupOf("p"))} AS "group" FROM posts p WHERE id = k.id)
  FROM unnest(${texts([...new Set(externalIds)])}) AS wanted (id)
  CROSS JOIN LATERAL (${postsNamed(sql, app, "wanted.id")} OFFSET 0) k`

/** Names a post by the app's id, and by its author if that is known. */
export interface Reference {
  readonly externalId: string
  readonly author: AccountId | null
}

/** Looks up references among posts. */
export const indexOf = <P extends Reference>(posts: ReadonlyArray<P>) => {
  const known = new Map<string, P>()
  const add = (post: P): void => {
    for (const author of [post.author, null]) known.set(`${author} ${post.externalId}`, post)
  }
  posts.forEach(add)
  return { add, get: ({ author, externalId }: Reference): P | undefined => known.get(`${author} ${externalId}`) }
}

const threadOf = (parent: Parent | undefined): PostId | null => parent?.conversation ?? parent?.id ?? null

const withParts = (draft: PostDraft, changes: Parts.Changes): PostDraft =>
  PartsBlob.attach(
    draft,
    Result.getOrThrow(Result.flatMap(Parts.patchOf(changes), (patch) => PartsBlob.patched(draft.parts, patch)))
  )

/**
 * A reply stays in its parent's private group, as in the API. Another reply without a visibility is a comment if it can
 * be. An import writes no messages, so it is at least `private` otherwise.
 */
const withAudience = (
  { author, draft, inheritsVisibility, isComment }: EarlierPost,
  parent: Parent | undefined
): PostDraft => {
  const isParentPrivate = parent?.group && Audience.isPrivateGroup(Audience.fromNumber(parent.visibility!, "group"))
  if (isParentPrivate && !Audience.isOnlyMe(Audience.of(draft))) {
    return withParts({ ...draft, visibility: Audience.storedWithMark }, { group: parent.group, feeds: null })
  }
  const root = parent?.root ?? null
  const continuesOwn = parent?.author === author && parent.visibility === stored.followers
  if (root !== null && isComment === true && !(inheritsVisibility === true && continuesOwn)) {
    return withParts({ ...draft, visibility: Audience.storedWithMark }, { commentOn: root, onlyMe: null })
  }
  return inheritsVisibility === true
    ? { ...draft, visibility: visibilities[Math.min(parent?.visibility ?? 0, stored.followers)]! }
    : draft
}

/** Moves the mentions that give no access into the parts. */
const withMentionsApart = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, rows: ReadonlyArray<Row>) {
  const apart = rows.filter(({ draft }) => Audience.keepsMentionsApart(Audience.of(draft)))
  const pairs = apart.flatMap(({ draft, id }) => (draft.mentions ?? []).map((key) => ({ id, key })))
  if (pairs.length === 0) return rows
  const wanted = sql`
    SELECT * FROM unnest(${int8s(pairs.map(({ id }) => id))}, ${
      texts(pairs.map(({ key }) => key))
    }) AS w (post_id, key)`
  const found = yield* sql<{ post_id: PostId; account: AccountId; username: string }>`${NameSql.mentioned(sql, wanted)}`
  const byPost = Map.groupBy(found, ({ post_id }) => post_id)
  return rows.map((row): Row => {
    const groupMentions = byPost.get(row.id)?.map(({ account, username }) => ({ id: account, username }))
    return apart.includes(row) ? { ...row, draft: withParts({ ...row.draft, mentions: [] }, { groupMentions }) } : row
  })
})

/** Whom a reply to the author's own post answers, by the rule of `answeredAuthor` in PublishRows.ts. */
const continuedAnswer = (own: Found | undefined, visibility: number): AccountId | null | undefined =>
  own !== undefined && (own.visibility === visibility || own.visibility! <= stored.unlisted) ? own.replyToAuthor : null

/** Adds the rows of `accepted` to their authors' counters. As in publishing, a trigger subtracts private ones. */
export const countPosts = `
  UPDATE authors SET statuses = statuses + made.posts, last_status_at = greatest(last_status_at, to_timestamp(made.last / 1000))
  FROM (SELECT author, count(*) AS posts, max(at) FILTER (WHERE ${isOpen()}) AS last FROM accepted GROUP BY author) made
  WHERE account = made.author`

const insert = (sql: SqlClient.SqlClient, rows: ReadonlyArray<Row>) => {
  const columns = columnsOf(rows)
  return sql`
    WITH accepted AS MATERIALIZED (
      SELECT i.*, a.no FROM unnest(${columns.ids}, ${columns.authors}, ${columns.keys}, ${columns.texts},
        ${columns.spoilers}, ${columns.sensitive}, ${columns.visibility}, ${columns.languages}, ${columns.apps},
        ${columns.parts}, ${int8s(rows.map(({ parent }) => parent?.id ?? null))},
        ${int8s(rows.map((row) => row.replyToAuthor))}, ${int8s(rows.map(({ parent }) => threadOf(parent)))},
        ${float8s(rows.map(({ at }) => at))})
      WITH ORDINALITY AS i (id, author, key, text, spoiler, sensitive, visibility, language, app, parts, reply_to,
        reply_to_author, thread, at, ord)
      JOIN authors a ON a.account = i.author
    ), candidate AS (SELECT ord, author, 1 AS use FROM accepted), ${lockMedia(sql, rows)}, ${attachMedia(sql, rows)}
    ${insertMentionsAndTags(sql, rows)}, posted AS (
      INSERT INTO posts (id, author, author_no, visibility, sensitive, reply_to, reply_to_author, text, spoiler, language,
        mentions, conversation, media, app, parts, arrived)
      SELECT id, author, no, visibility, sensitive, reply_to, reply_to_author, text, spoiler, language, n.mentions,
        thread, m.media, app, parts::jsonb, NULL
      FROM accepted LEFT JOIN mentions_of_posts n ON n.post_id = accepted.id LEFT JOIN media_of m ON m.ord = accepted.ord
    ), keyed AS (
      INSERT INTO write_keys (account, key, post_id) SELECT author, key, id FROM accepted
    ), counted AS (
      INSERT INTO post_counts AS n (post_id, replies)
      SELECT reply_to, count(*) FROM accepted WHERE reply_to IS NOT NULL GROUP BY 1 ORDER BY 1
      ON CONFLICT (post_id) DO UPDATE SET replies = n.replies + excluded.replies
    )
    ${sql.literal(countPosts)}`
}

/** Adds those of the posts to the search index that it lacks. The indexer only looks at recent ids. */
export const index = (sql: SqlClient.SqlClient, ids: ReadonlyArray<PostId>): Sql<void> =>
  sql.withTransaction(Effect.gen(function*() {
    yield* sql`SELECT FROM search_progress FOR UPDATE`
    const rows = yield* SearchRows.rowsOf(sql, ids)
    yield* SearchRows.replace(sql, rows.filter(({ isIndexed }) => !isIndexed))
  }))

/** Fronts reload their posts only gradually after an import, and would show these threads as empty meanwhile. */
const logParents = (sql: SqlClient.SqlClient, rows: ReadonlyArray<Row>): Sql<unknown> => {
  const parents = new Set(rows.flatMap(({ parent }) => parent?.id ?? []).filter(HasReplies.isChecked))
  for (const { id } of rows) parents.delete(id)
  return parents.size === 0 ? Effect.void : CacheChanges.log(sql, "post", [...parents])
}

/** Stores the pictures of the posts that the app does not have yet. It takes long, so call it before the transaction. */
export const withPictures = Effect.fnUntraced(function*<E>(
  sql: SqlClient.SqlClient,
  app: ImportingApp,
  uploads: ImportPictures.Uploads<E>,
  posts: ReadonlyArray<EarlierPost>
) {
  const pictured = posts.filter(({ pictures }) => pictures !== undefined)
  if (pictured.length === 0) return posts
  const known = indexOf(yield* find(sql, app, pictured.map(({ externalId }) => externalId)))
  const fresh = new Set(yield* ErasedImports.without(sql, pictured.filter((post) => known.get(post) === undefined)))
  const attach = (post: EarlierPost) =>
    Effect.map(
      Effect.forEach(post.pictures!, (picture) => uploads.forPost(post.author, picture)),
      (media): EarlierPost => ({ ...post, draft: { ...post.draft, media } })
    )
  return yield* Effect.forEach(posts, (post) => fresh.has(post) ? attach(post) : Effect.succeed(post), {
    concurrency: ImportPictures.atOnce
  })
})

export interface Written {
  /** Of all the posts, also those that an earlier import wrote. It may have ended before it indexed them. */
  readonly ids: ReadonlyArray<PostId>
  /** The number of new ones. */
  readonly count: number
}

/**
 * Writes the posts that the app does not have yet. Call it in a transaction, and `index` after that. A reply must
 * come after its post; if that is gone with its account, or is outside the reply's group, it stands alone.
 * Only the app's own people are mentioned:
 * a name in an old text does not mean whoever has it on this server.
 */
export const write = Effect.fnUntraced(function*(
  sql: SqlClient.SqlClient,
  app: ImportingApp,
  propose: Propose,
  posts: ReadonlyArray<EarlierPost>
) {
  // Publishing takes the same locks first, so these authors cannot use a key meanwhile.
  const authors = int8s(posts.map(({ author }) => author))
  yield* sql`SELECT FROM authors WHERE account = ANY(${authors}) ORDER BY account FOR UPDATE`
  const named = posts.flatMap(({ externalId, parent }) => [externalId, parent?.externalId ?? externalId])
  const known = indexOf(yield* find(sql, app, named))
  const fresh = yield* ErasedImports.without(sql, posts.filter((post) => known.get(post) === undefined))
  const earlier = posts.flatMap((post) => known.get(post)?.id ?? [])
  if (fresh.length === 0) return { ids: earlier, count: 0 } satisfies Written

  const places = indexOf(fresh.map(({ author, externalId }, place) => ({ author, externalId, place })))
  const free = yield* freeIds(sql, fresh, ({ at, author, parent }, ids) => {
    const above = parent && ((parent.found ?? known.get(parent))?.id ?? ids[places.get(parent)?.place ?? -1])
    return propose(at, author, above)
  })
  const ids = free.map((id) => PostId.make(id))
  const names = yield* namesOfApp(sql, app, fresh.flatMap(({ draft }) => draft.mentions ?? []))
  const rows = fresh.map((post, i): Row => {
    const [id, { author, externalId }] = [ids[i]!, post]
    const wanted = Parts.groupOf(post.draft)
    const answered = post.parent && (post.parent.found ?? known.get(post.parent))
    const parent = wanted === null || wanted === answered?.group ? answered : undefined
    const placed = withAudience(post, parent)
    const group = Parts.groupOf(placed)
    const number = visibilities.indexOf(placed.visibility)
    const own = parent?.author === author ? known.get({ ...post.parent!, author }) : undefined
    const replyToAuthor = continuedAnswer(own, number) ?? parent?.author ?? null
    const root = Parts.read(placed.parts).onlyMe === true
      ? id
      : Comments.rootBelow({ ...placed, author, id, replyToAuthor })
    known.add({
      externalId,
      author,
      id,
      conversation: threadOf(parent),
      visibility: number,
      replyToAuthor,
      root,
      group
    })
    const key = ExternalIds.requestKey(app.client, externalId)
    const draft = { ...placed, mentions: post.draft.mentions?.filter((name) => names.has(name)) ?? [] }
    return {
      id,
      author,
      at: post.at,
      parent,
      replyToAuthor,
      draft,
      requestKey: key,
      version: undefined,
      claimMillis: 0
    }
  })
  yield* insert(sql, yield* withMentionsApart(sql, rows))
  yield* logParents(sql, rows)
  yield* sql`DELETE FROM link_jobs WHERE post_id = ANY(${int8s(ids)})`
  return { ids: [...earlier, ...ids], count: rows.length } satisfies Written
})
