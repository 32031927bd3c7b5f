/**
 * A draft names people, and a name can change its meaning before the post is published. So a stored draft also has the
 * key `meant`, with the accounts that its names led to when it was written. Release 0.11 neither writes nor reads that key.
 */
import * as CurrentNames from "@rookery/domain/accounts/CurrentNames"
import * as PostText from "@rookery/domain/formatting/PostText"
import { isVisibleToAnyone, Mention, PostDraft } from "@rookery/domain/posts/Post"
import * as TextTokens from "@rookery/domain/text/TextTokens"
import { Effect, Schema } from "effect"
import type { SqlClient } from "effect/sql"
import * as NameSql from "../../accounts/NameSql.ts"
import { type Sql, texts } from "../../db/Statement.ts"

/** Has every field of a draft, so a new field needs no change here. */
export const Stored = Schema.toCodecJson(
  Schema.Struct({ ...PostDraft.fields, meant: Schema.optionalKey(Schema.Array(Mention)) })
)
const encode = Schema.encodeSync(Stored)
const decode = Schema.decodeUnknownSync(Stored)

/** Also finds suspended accounts, since a suspension may end before the post is published. */
const accountsNamed = (sql: SqlClient.SqlClient, keys: ReadonlyArray<string>) => sql<Mention>`
  SELECT id, username FROM (
    SELECT ${NameSql.accountNamed(sql, sql`key`)} AS id, key AS username FROM unnest(${texts(keys)}) key
  ) named WHERE id IS NOT NULL`

/** Returns the JSON to store. */
export const jsonOf = (sql: SqlClient.SqlClient, draft: PostDraft): Sql<string> =>
  draft.mentions?.length
    ? Effect.map(accountsNamed(sql, draft.mentions), (meant) => JSON.stringify(encode({ ...draft, meant })))
    : Effect.succeed(JSON.stringify(encode(draft)))

/** The store does not know this server's host. But a mention that the text has only with a domain has that host. */
const hostIn = (source: PostText.Source, keys: ReadonlyArray<string>): string => {
  const parts = PostText.read(source).tokens
  const bare = TextTokens.allNamesAmong(parts, "")
  const others = keys.filter((key) => !bare.includes(key))
  const found = parts.find((part) => part.kind === "mention" && others.includes(part.name.toLowerCase()))
  return found?.kind === "mention" ? found.domain ?? "" : ""
}

const withNames = (
  { meant, ...draft }: typeof Stored.Type,
  ofAccounts: CurrentNames.CurrentNames,
  ofPeople: CurrentNames.CurrentNames
): PostDraft => {
  if (meant === undefined) return draft
  const { mentions = [], visibility } = draft
  const isOpen = isVisibleToAnyone(visibility)
  // The post follows a person who has moved since, unless it names the account that they have left behind.
  const outdated = meant.filter(({ id, username }) => ofAccounts.get(id)?.toLowerCase() !== username)
  // Not every datacenter knows of an old move, and the name of such a deleted account still leads to the person.
  const current = new Map(
    [...ofPeople].filter(([id, name]) => outdated.some((one) => one.id === id) && !(isOpen && name === null))
  )
  const keys = mentions.flatMap((key) => {
    const person = meant.find(({ username }) => username === key)
    // A name that led to nobody must not let the person who takes it read a private post.
    if (person === undefined) return isOpen ? [key] : []
    return CurrentNames.ofMentions([person], current).map(({ username }) => username.toLowerCase())
  })
  return {
    ...draft,
    text: CurrentNames.inText(draft, meant, current, hostIn(draft, mentions)),
    mentions: [...new Set(keys)]
  }
}

/** Decodes the drafts of rows, with the names that their people have now. */
export const decoded = <Row extends { readonly draft: unknown }>(
  sql: SqlClient.SqlClient,
  rows: ReadonlyArray<Row>
): Sql<ReadonlyArray<Omit<Row, "draft"> & { readonly draft: PostDraft }>> =>
  Effect.suspend(() => {
    const drafts = rows.map(({ draft }) => decode(draft))
    const ids = [...new Set(drafts.flatMap(({ meant = [] }) => meant.map(({ id }) => id)))]
    const names: Sql<readonly [CurrentNames.CurrentNames, CurrentNames.CurrentNames]> = ids.length === 0
      ? Effect.succeed([new Map(), new Map()])
      : Effect.all([NameSql.currentNames(sql, ids), NameSql.namesAfterMoves(sql, ids)])
    return Effect.map(names, (both) => rows.map((row, i) => ({ ...row, draft: withNames(drafts[i]!, ...both) })))
  })

/** Returns the draft as it would be read if it were stored now. Only in this form can it be compared with a stored draft. */
export const asStored = (sql: SqlClient.SqlClient, draft: PostDraft): Sql<PostDraft> =>
  jsonOf(sql, draft).pipe(
    Effect.flatMap((json) => decoded(sql, [{ draft: JSON.parse(json) as unknown }])),
    Effect.map(([row]) => row!.draft)
  )
