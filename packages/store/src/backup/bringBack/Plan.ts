/** Decides what returns, by comparing the deletions of the present database with a restored backup. It writes nothing. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import * as EmailSql from "../../accounts/EmailSql.ts"
import { int8s, type Sql, texts } from "../../db/Statement.ts"
import { isGroup } from "../../groups/GroupSql.ts"
import { states } from "../../media/MediaRows.ts"
import * as Deletions from "./Deletions.ts"

/** Both have the schema of this version. */
export interface Databases {
  readonly present: SqlClient.SqlClient
  readonly backup: SqlClient.SqlClient
}

interface SavedAccount {
  readonly username: string
  readonly usernameKey: string
  readonly email: string | null
  readonly isGroup: boolean
  /** The keys of `app_accounts`, or for a group of `app_groups`, as "APP HASH". */
  readonly appIds: ReadonlyArray<string>
  /** Of passkeys and single sign-on. */
  readonly handles: ReadonlyArray<string>
}

export interface Account extends Deletions.DeletedAccount {
  /** Its id, if the backup lacks it. */
  readonly username: string
  readonly isGroup: boolean
  /** Why it cannot return. */
  readonly obstacle: string | null
}

export type Post = Deletions.DeletedPost

/** Also has what cannot return, with its obstacle. */
export interface Plan {
  readonly accounts: ReadonlyArray<Account>
  readonly posts: ReadonlyArray<Post>
}

export const returning = <A extends { readonly obstacle: string | null }>(all: ReadonlyArray<A>): ReadonlyArray<A> =>
  all.filter(({ obstacle }) => obstacle === null)

const notInBackup = "it is not in the backup"
const unfinished = "its deletion is not finished: let the server run for some minutes, and try again"

const takenOf = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, id: AccountId, saved: SavedAccount) {
  const key = saved.usernameKey
  const [taken] = yield* sql<{ what: string | null }>`
    SELECT CASE WHEN EXISTS (SELECT FROM accounts WHERE username_key = ${key})
        OR EXISTS (SELECT FROM former_usernames WHERE username_key = ${key})
        OR EXISTS (SELECT FROM retired_usernames WHERE key = ${key} AND account <> ${id}) THEN 'name'
      WHEN EXISTS (
        SELECT FROM unnest(${texts(saved.appIds)}) one JOIN ${sql(saved.isGroup ? "app_groups" : "app_accounts")} a
          ON (a.app, a.id_hash) = (split_part(one, ' ', 1)::bigint, split_part(one, ' ', 2)) WHERE a.account IS NOT NULL
      ) THEN 'id in its app'
      WHEN EXISTS (SELECT FROM login_methods WHERE handle = ANY(${
        texts(saved.handles)
      })) THEN 'single sign-on or passkey'
    END AS what`
  const what = taken!.what ??
    (saved.email !== null && (yield* EmailSql.isTaken(sql, saved.email)) ? "email address" : null)
  return what && `another account has taken its ${what}`
})

const accountOf = Effect.fnUntraced(function*({ backup, present }: Databases, deleted: Deletions.DeletedAccount) {
  const [saved] = yield* backup<SavedAccount>`
    SELECT username, username_key AS "usernameKey", email, ${backup.literal(isGroup("a.id"))} AS "isGroup",
      ARRAY(SELECT app || ' ' || id_hash FROM app_accounts WHERE account = a.id
        UNION ALL SELECT app || ' ' || id_hash FROM app_groups WHERE account = a.id) AS "appIds",
      ARRAY(SELECT handle FROM login_methods WHERE account = a.id AND handle IS NOT NULL) AS handles
    FROM accounts a WHERE id = ${deleted.id} AND NOT remote AND NOT EXISTS (SELECT FROM account_removals WHERE account = a.id)`
  const account: Account = saved === undefined
    ? { ...deleted, username: String(deleted.id), isGroup: false, obstacle: notInBackup }
    : {
      ...deleted,
      username: saved.username,
      isGroup: saved.isGroup,
      obstacle: deleted.isUnfinished ? unfinished : yield* takenOf(present, deleted.id, saved)
    }
  return account
})

interface SavedPost {
  readonly id: PostId
  readonly author: AccountId
  readonly editedAt: Date | null
  readonly media: ReadonlyArray<bigint>
  /** The key of `write_keys` for its id in an app. */
  readonly appKey: string | null
}

/** The posts whose pictures or whose id in an app now belong to another post, as after "Delete and redraft". */
const replacedAmong = (
  sql: SqlClient.SqlClient,
  saved: ReadonlyArray<SavedPost>
): Sql<ReadonlyArray<{ id: PostId }>> => {
  const media = saved.flatMap(({ id, media }) => media.map((medium) => ({ id, medium })))
  const keyed = saved.filter(({ appKey }) => appKey !== null)
  return sql<{ id: PostId }>`
    SELECT s.id FROM unnest(${int8s(media.map(({ id }) => id))}, ${
      int8s(media.map(({ medium }) => medium))
    }) s (id, medium)
    JOIN media m ON m.id = s.medium AND m.state IN (${states.stored}, ${states.scheduled}) AND m.post_id IS DISTINCT FROM s.id
    UNION ALL
    SELECT s.id FROM unnest(${int8s(keyed.map(({ id }) => id))}, ${int8s(keyed.map(({ author }) => author))},
      ${texts(keyed.map(({ appKey }) => appKey!))}) s (id, author, key)
    JOIN write_keys k ON k.account = s.author AND k.key = s.key AND k.post_id <> s.id`
}

/** The backup's version of an edited post may have a text, a file or a reader that the author has since removed. */
const comparePosts = Effect.fnUntraced(function*({ backup, present }: Databases, deleted: ReadonlyArray<Post>) {
  const rows = yield* backup<SavedPost>`
    SELECT p.id, p.author, p.edited_at AS "editedAt", ARRAY(SELECT id FROM media WHERE post_id = p.id) AS media, k.key AS "appKey"
    FROM posts p LEFT JOIN write_keys k ON k.post_id = p.id AND k.key LIKE 'x:%'
    WHERE p.id IN (SELECT unnest(${int8s(deleted.map(({ id }) => id))})) AND p.deleted_at IS NULL`
  const saved = new Map(rows.map((row) => [row.id, row]))
  const replaced = new Set((yield* replacedAmong(present, rows)).map(({ id }) => id))
  const obstacleOf = ({ editedAt, id, obstacle }: Post): string | null => {
    const before = saved.get(id)
    if (before === undefined) return notInBackup
    if (before.editedAt?.getTime() !== editedAt?.getTime()) return "it was edited after the backup"
    return replaced.has(id) ? "another post has replaced it" : obstacle
  }
  const posts = deleted.map((post): Post => ({ ...post, obstacle: obstacleOf(post) }))
  const back = new Set(returning(posts).map(({ id }) => id))
  return posts.map((post): Post =>
    post.obstacle !== null || post.deletedOriginal === null || back.has(post.deletedOriginal)
      ? post
      : { ...post, obstacle: "the reposted post is deleted" }
  )
})

export const make = Effect.fnUntraced(function*(databases: Databases, selection: Deletions.Selection) {
  const deleted = yield* Deletions.accounts(databases.present, selection)
  const accounts = yield* Effect.forEach(deleted, (one) => accountOf(databases, one))
  const found = yield* Deletions.posts(databases.present, selection, returning(accounts))
  const plan: Plan = { accounts, posts: yield* comparePosts(databases, found) }
  return plan
})
