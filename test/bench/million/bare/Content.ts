/** Reads posts and people for the bare server in one statement, and renders them with Rookery's functions. */
import { visibilities } from "@rookery/domain/posts/Post"
import * as AccountJson from "@rookery/front/features/accounts/AccountJson"
import * as StatusJson from "@rookery/front/features/posts/StatusJson"
import { int8s } from "@rookery/store/db/Statement"
import { mediaOf } from "@rookery/store/media/MediaRows"
import { mentionsOf } from "@rookery/store/posts/PostRows"

// oxlint-disable-next-line typescript/no-explicit-any -- rows of any statement
export type Row = any
export type Query = (text: string, ...values: ReadonlyArray<unknown>) => Promise<ReadonlyArray<Row>>

const addresses = { publicUrl: "http://localhost" }
const states = { favourited: "likes", reblogged: "reposts", bookmarked: "bookmarks" }

const statement = `
  WITH shown AS MATERIALIZED (
    SELECT id, author, text, spoiler, sensitive, visibility, language, reply_to, reply_to_author, repost_of, mentions, media
    FROM posts WHERE id = ANY($2) AND deleted_at IS NULL AND author NOT IN (
      SELECT target FROM blocks WHERE account = $1 UNION ALL SELECT target FROM mutes WHERE account = $1
      UNION ALL SELECT account FROM blocks WHERE target = $1)
  )
  SELECT (
    SELECT json_agg(json_build_array(id::text, author::text, reply_to::text, reply_to_author::text, repost_of::text,
      text, spoiler, sensitive, visibility, language, mentions, media, likes, reposts, replies))
    FROM shown LEFT JOIN post_counts ON post_id = id
  ) AS posts, (
    SELECT json_agg(json_build_array(id::text, username, display_name, note, avatar, header, fields, locked, bot,
      followers, following, statuses, date_part('epoch', last_status_at) * 1000))
    FROM accounts JOIN authors w ON w.account = id JOIN readers r ON r.account = id
    WHERE id = ANY($3 || ARRAY(SELECT author FROM shown)) AND disabled_at IS NULL
  ) AS people, ${
    Object.entries(states).map(([name, table]) =>
      `ARRAY(SELECT post_id FROM ${table} WHERE account = $1 AND post_id = ANY($2)) AS ${name}`
    ).join()
  }`

const idOf = (text: string | null): bigint | null => text === null ? null : BigInt(text)

const personOf = ([id, username, displayName, note, avatar, header, fields, locked, bot, ...counts]: Row) => {
  const [followers, following, statuses, lastStatusAt] = counts
  const row: Row = {
    id: BigInt(id),
    username,
    displayName,
    note,
    avatar,
    header,
    fields,
    locked,
    bot,
    followers,
    following,
    statuses,
    lastStatusAt,
    disabledAt: null,
    named: [],
    role: null
  }
  return {
    id: row.id,
    username,
    json: Buffer.from(JSON.stringify(AccountJson.entity(row, addresses))).toString("latin1")
  }
}

const postOf = ([id, author, replyTo, replyToAuthor, repostOf, text, spoiler, sensitive, ...rest]: Row): Row => {
  const [visibility, language, mentions, media, likes, reposts, replies] = rest
  return {
    id: idOf(id),
    author: idOf(author),
    replyTo: idOf(replyTo),
    replyToAuthor: idOf(replyToAuthor),
    repostOf: idOf(repostOf),
    text,
    spoiler,
    sensitive,
    visibility: visibilities[visibility],
    language,
    mentions: mentionsOf(mentions),
    media: mediaOf(media),
    likes: likes ?? 0,
    reposts: reposts ?? 0,
    replies: replies ?? 0,
    bookmarks: 0,
    editedAt: null,
    app: null
  }
}

const byId = (rows: Array<Row> | null, convert: (row: Row) => Row): Map<bigint, Row> =>
  new Map(rows?.map(convert).map((one) => [one.id, one]))

/** The texts are UTF-8, with one character for each byte. */
export const read = async (
  query: Query,
  viewer: bigint,
  ids: ReadonlyArray<bigint>,
  senders: ReadonlyArray<bigint> = []
) => {
  const [found] = ids.length === 0 ? [{}] : await query(statement, viewer, int8s(ids), int8s(senders))
  const [posts, people] = [byId(found.posts, postOf), byId(found.people, personOf)]
  const status = (id: bigint): string | undefined => {
    const post = posts.get(id)
    const author = people.get(post?.author)
    const inner = author && (post.repostOf === null ? "" : status(post.repostOf))
    if (inner === undefined) return undefined
    const { prefix, tail } = StatusJson.render(post, author.username, addresses)
    const own = Object.keys(states).filter((name) => found[name].includes(post.repostOf ?? id))
    const marked = own.reduce(
      (text, name) => text.replace(`"${name}":false`, `"${name}":true`),
      tail.toString("latin1")
    )
    return prefix + author.json + marked + (inner && `${inner}}`)
  }
  return {
    status,
    statuses: (wanted: ReadonlyArray<bigint>): string => `[${wanted.flatMap((id) => status(id) ?? []).join()}]`,
    senders: `[${senders.flatMap((id) => people.get(id)?.json ?? []).join()}]`
  }
}
