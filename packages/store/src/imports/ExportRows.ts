/** Reads what an app's accounts have in this datacenter, in pages, for an export. */
import * as TypedMentions from "@rookery/domain/formatting/TypedMentions"
import * as Groups from "@rookery/domain/groups/Groups"
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as PastIds from "@rookery/domain/ids/PastIds"
import * as Media from "@rookery/domain/media/Media"
import * as Parts from "@rookery/domain/posts/Parts"
import { type Post, visibilities, type Visibility } from "@rookery/domain/posts/Post"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { int8s, type Sql } from "../db/Statement.ts"
import { isFeed } from "../feeds/FeedSql.ts"
import { isOfApp } from "../groups/GroupSql.ts"
import type { Group } from "../groups/GroupStore.ts"
import { isSuspended } from "../moderation/sanctions/Restrictions.ts"
import { postsOf } from "../posts/PostRows.ts"
import { isMuteActive } from "../relations/RelationRules.ts"
import type { ImportingApp } from "./ImportWrites.ts"
import type { Kind } from "./Staging.ts"

/** Where a page ends. Rows are in the order of both. */
export interface Place {
  readonly account: AccountId
  /** The id of the other account, of the post, or of the row. */
  readonly key: string
}

/** It is JSON apart from `account`, so that another cell can send it. */
export interface Row<Data = unknown> extends Place {
  /** In milliseconds since 1970. Likes, follows of feeds, blocks and mutes have no time, but a number that rises. */
  readonly at: number
  readonly data: Data
}

export interface StoredPicture {
  /** Of its object. */
  readonly key: string
  readonly description: string | null
}

interface PersonData {
  readonly externalId: string
  readonly username: string
  readonly displayName: string
  readonly note: string
  readonly locked: boolean
  readonly custom: string | null
  readonly isSuspended: boolean
  readonly avatar: StoredPicture | null
  readonly header: StoredPicture | null
}

interface PostData extends Pick<Post, "language" | "parts" | "sensitive" | "spoiler" | "text" | "visibility"> {
  readonly replyTo: string | null
  /** The app's id of its group. Missing unless the export has that group. */
  readonly group?: string
  readonly isRepost: boolean
  /** Whether the app sent it. Otherwise its external id is that of another program. */
  readonly isOfApp: boolean
  /** Whether the archive has lost its text. */
  readonly isLost: boolean
  readonly hasPoll: boolean
  readonly pictures: ReadonlyArray<StoredPicture>
  /** The number of clips and files. */
  readonly otherAttachments: number
}

interface GroupData extends Omit<PersonData, "avatar" | "header" | "locked">, Pick<Group, "joining" | "rules"> {
  readonly isPrivate: boolean
  readonly posting: Groups.Posting
  readonly discoverable: boolean
  readonly pictures: number
}

export interface Data {
  readonly person: PersonData
  readonly group: GroupData
  readonly member: { readonly role: Groups.GroupRole | null }
  readonly ban: object
  readonly follow: object
  readonly feed_follow: { readonly tag: string }
  readonly post: PostData
  readonly like: { readonly emoji: string | null }
  readonly repost: { readonly visibility: Visibility }
  readonly block: object
  readonly mute: { readonly notifications: boolean; readonly expiresAt: number | null }
}

/** Returns the rows after a place, or the first ones. Only an empty page is the end. */
export type Source<E> = (kind: Kind, after: Place | null) => Effect.Effect<ReadonlyArray<Row>, E>

const rowsMax = 1_000

/** With the emoji that a block, a ban or a suspension withholds. */
const likes = `(SELECT account, post_id, id, coalesce(l.emoji, w.emoji) AS emoji
  FROM likes l LEFT JOIN withheld_reactions w USING (account, post_id)) likes`

/** A like whose custom emoji is deleted shows as a plain one. Shortcodes are the names in ASCII. */
const shownEmoji = `CASE WHEN octet_length(emoji) > length(emoji)
  OR EXISTS (SELECT FROM custom_emoji WHERE shortcode = likes.emoji) THEN emoji END`

const pictureIn = (column: "avatar" | "header"): string => `CASE WHEN ${column} IS NOT NULL
  THEN json_build_object('key', ${column}, 'description', ${column}_description) END AS ${column}`

const dataOf = (app: ImportingApp, post: Post, group: string | undefined): PostData => {
  const { language, parts, sensitive, spoiler, text, visibility } = post
  const pictures = post.media.filter(({ clip, file }) => clip === undefined && file === undefined)
  return {
    text,
    spoiler,
    sensitive,
    visibility,
    language,
    ...(parts !== undefined && { parts }),
    replyTo: post.replyTo?.toString() ?? null,
    ...(group !== undefined && { group }),
    isRepost: post.repostOf !== null,
    isOfApp: post.app === app.client,
    isLost: post.absent === true,
    hasPoll: post.poll !== undefined,
    pictures: pictures.map(({ description, extension, stem }) => ({
      key: Media.keyOf(stem, "original", extension),
      description
    })),
    otherAttachments: post.media.length - pictures.length
  }
}

/** Returns the current usernames of the mentioned accounts that have been renamed. */
const renamedIn = (sql: SqlClient.SqlClient, posts: ReadonlyArray<Post>): Sql<ReadonlyMap<AccountId, string>> =>
  Effect.map(
    sql<{ id: AccountId; username: string }>`
      SELECT id, username FROM accounts WHERE NOT gone AND id IN (SELECT account FROM former_usernames
        WHERE account = ANY(${int8s(posts.flatMap(Groups.linkedPeople).map(({ id }) => id))}))`,
    (rows) => new Map(rows.map(({ id, username }) => [id, username]))
  )

/** An import finds recipients by the names in a text, and an export has no former names. */
const withCurrentNames = (post: Post, renamed: ReadonlyMap<AccountId, string>): Post => {
  const names = new Map(
    Groups.linkedPeople(post).flatMap(({ id, username }) =>
      renamed.has(id) ? [[username.toLowerCase(), renamed.get(id)!]] : []
    )
  )
  if (names.size === 0) return post
  return { ...post, text: TypedMentions.withNames(post, (name) => names.get(name.toLowerCase())) }
}

/** In all cells. */
export const countAccounts = (sql: SqlClient.SqlClient, app: ImportingApp): Sql<number> =>
  Effect.map(
    sql<{ count: number }>`SELECT count(account)::int FROM app_accounts WHERE app = ${app.id}`,
    ([row]) => row!.count
  )

export const make = (sql: SqlClient.SqlClient, app: ImportingApp) => {
  const ownAccounts = sql`m.app = ${app.id} AND NOT is_remote(m.account)`

  const people = (after: Place | null) =>
    Effect.map(
      sql<{ account: AccountId } & PersonData>`
        SELECT m.account, m.external_id AS "externalId", username, display_name AS "displayName", note, locked, custom,
          disabled_at IS NOT NULL AS "isSuspended", ${sql.literal(pictureIn("avatar"))}, ${
            sql.literal(pictureIn("header"))
          }
        FROM app_accounts m JOIN accounts a ON a.id = m.account
        WHERE ${ownAccounts} AND m.account > ${after?.account ?? 0n}
          AND NOT EXISTS (SELECT FROM account_removals r WHERE r.account = a.id)
        ORDER BY m.account LIMIT ${rowsMax}`,
      (rows) => rows.map(({ account, ...data }): Row => ({ account, key: "", at: PastIds.millisOf(account), data }))
    )

  const isPresent = sql`NOT EXISTS (SELECT FROM account_removals r WHERE r.account = m.account)`

  const groups = (after: Place | null) =>
    Effect.map(
      sql<{ account: AccountId } & GroupData>`
        SELECT m.account, m.external_id AS "externalId", username, display_name AS "displayName", note, custom,
          disabled_at IS NOT NULL AS "isSuspended", g.private AS "isPrivate", g.joining, g.posting, g.rules, discoverable,
          num_nonnulls(avatar, header) AS pictures
        FROM app_groups m JOIN accounts a ON a.id = m.account JOIN groups g ON g.account = m.account
        WHERE ${ownAccounts} AND m.account > ${
          after?.account ?? 0n
        } AND ${isPresent} ORDER BY m.account LIMIT ${rowsMax}`,
      (rows) => rows.map(({ account, ...data }): Row => ({ account, key: "", at: PastIds.millisOf(account), data }))
    )

  /** The app's ids of the groups of these posts, in whichever cell those are. */
  const groupsOf = (posts: ReadonlyArray<Post>) =>
    Effect.map(
      sql<{ account: AccountId | null; id: string }>`
        SELECT m.account, m.external_id AS id FROM app_groups m JOIN accounts a ON a.id = m.account
        WHERE m.account = ANY(${int8s(posts.flatMap((post) => Groups.of(post) ?? []))}) AND m.app = ${app.id}
          AND a.disabled_at IS NULL AND ${isPresent}`,
      (rows) => new Map(rows.map(({ account, id }) => [account, id]))
    )

  /** `rows` selects `key`, `at` and `data` for `m.account`. It needs an index with `key` after the account. */
  const owned = (rows: string, after: Place | null, links = "app_accounts"): Sql<ReadonlyArray<Row>> => {
    const [account, key] = [after?.account ?? 0n, BigInt(after?.key ?? 0)]
    return sql<Row>`
      SELECT m.account, r.key::text, r.at::float8, r.data FROM (
        SELECT account FROM ${sql(links)} m
        WHERE ${ownAccounts} AND m.account >= ${account} AND NOT ${sql.literal(isSuspended("m.account"))}
        ORDER BY account OFFSET 0
      ) m CROSS JOIN LATERAL (
        SELECT * FROM (${sql.literal(rows)}) r (key, at, data)
        WHERE key > CASE WHEN m.account = ${account} THEN ${key}::bigint ELSE 0 END ORDER BY key LIMIT ${rowsMax}
      ) r ORDER BY m.account, r.key LIMIT ${rowsMax}`
  }

  const posts = (after: Place | null) =>
    Effect.gen(function*() {
      const places = yield* owned("SELECT id, 0, 0 FROM posts WHERE author = m.account AND deleted_at IS NULL", after)
      const found = yield* postsOf(sql, places.map(({ key }) => BigInt(key) as PostId))
      const [renamed, groupIds] = [yield* renamedIn(sql, found), yield* groupsOf(found)]
      const byKey = new Map(found.map((post) => [String(post.id), withCurrentNames(post, renamed)]))
      return places.flatMap((place): ReadonlyArray<Row> => {
        const post = byKey.get(place.key)
        if (post === undefined) return []
        const data = dataOf(app, post, groupIds.get(Groups.of(post)))
        return [{ ...place, at: Parts.createdAt(post.id, post.parts), data }]
      })
    })

  const reposts = (after: Place | null) =>
    Effect.map(
      owned(
        `SELECT post_id, 0, json_build_array(wrapper::text, (SELECT visibility FROM post_by_id(wrapper)))
        FROM reposts WHERE account = m.account`,
        after
      ),
      (rows) =>
        rows.map((row): Row => {
          const [id, visibility] = row.data as readonly [string, number]
          return { ...row, at: PastIds.millisOf(BigInt(id)), data: { visibility: visibilities[visibility] } }
        })
    )

  const pages: Record<Kind, (after: Place | null) => Sql<ReadonlyArray<Row>>> = {
    person: people,
    follow: (after) =>
      owned(
        `SELECT followee, millis_of(created_at), '{}'::json FROM follows
        WHERE follower = m.account AND active AND NOT ${isOfApp("followee")}`,
        after
      ),
    group: groups,
    member: (after) =>
      owned(
        `SELECT followee, millis_of(created_at),
          json_build_object('role', (SELECT role FROM group_roles WHERE group_id = followee AND account = follower))
        FROM follows WHERE follower = m.account AND active AND ${isOfApp("followee")}`,
        after
      ),
    ban: (after) => owned("SELECT target, id, '{}'::json FROM blocks WHERE account = m.account", after, "app_groups"),
    feed_follow: (after) =>
      owned(
        `SELECT id, id, json_build_object('tag', tag) FROM followed_tags WHERE account = m.account AND ${
          isFeed("tag")
        }`,
        after
      ),
    post: posts,
    like: (after) =>
      owned(
        `SELECT post_id, id, json_build_object('emoji', ${shownEmoji}) FROM ${likes} WHERE account = m.account`,
        after
      ),
    repost: reposts,
    block: (after) => owned("SELECT target, id, '{}'::json FROM blocks WHERE account = m.account", after),
    mute: (after) =>
      owned(
        `SELECT target, id, json_build_object('notifications', notifications, 'expiresAt', millis_of(expires_at))
        FROM (SELECT * FROM mutes m WHERE ${isMuteActive}) active WHERE account = m.account`,
        after
      )
  }
  return (kind: Kind, after: Place | null) => pages[kind](after)
}
