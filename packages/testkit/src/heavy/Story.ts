/** What the people of the heavy data set have done, as statements. */
import { notificationKind } from "@rookery/store/notifications/NotificationWrites"
import * as Rows from "../hot/Rows.ts"
import { answers, members, type Names, people, topics, type Viewer } from "./Names.ts"

/** The kinds of `Names.posts` that ordinary people write. Each has the same number of posts. */
export const ordinaryKinds = ["plain", "tagged", "mention", "reply", "repost", "activity", "picture", "other"] as const
export const postsOfKind = 28_000
export const groupKinds = { public: 8, private: 9 }
export const groupPosts = 4_000
/** The kinds of a viewer's own posts, after `firstKind`. */
const ownKinds = 5

const picture = `jsonb_build_array(jsonb_build_object('id', id::text, 'stem', lpad(to_hex(id), 32, '0')) || '${
  JSON.stringify({
    extension: "jpg",
    original: { width: 1_920, height: 1_280 },
    small: { width: 600, height: 400 },
    blurhash: null,
    description: "A rook",
    focus: null
  })
}')`

const relations = (table: "blocks" | "mutes", count: number, account: string, target: string): string => `
  INSERT INTO ${table} (account, target, account_no, target_no${table === "mutes" ? ", notifications" : ""})
  SELECT a.id, b.id, a.no, b.no${table === "mutes" ? ", true" : ""}
  FROM ${Rows.times(count)} JOIN accounts a ON a.id = ${account} JOIN accounts b ON b.id = ${target}`

const personIn = ({ personIds }: Names) => (n: string): string => personIds.sql(`(${n}) % ${people}`)

/** Everybody follows somebody. The heavy viewer's followees write more than half of the posts. */
export const community = (names: Names): ReadonlyArray<string> => {
  const [person, followees] = [personIn(names), names.heavy.sizes.follows]
  const id = (kind: number): string => names.posts(kind, postsOfKind).sql("n")
  const writer = (kind: number): string =>
    person(`(n / 2 * 7919 + ${kind * 1_001}) % CASE WHEN (n + ${kind}) % 2 = 0 THEN ${followees} ELSE ${people} END`)
  const contents: Record<typeof ordinaryKinds[number], Partial<Rows.Posts>> = {
    plain: { text: "'Notes of day ' || n" },
    tagged: { text: "'In the garden'", tag: `'topic' || n % ${topics}` },
    mention: { text: "'See you soon'", mentions: person("n * 31 + 17") },
    reply: { text: "'Quite so'", replyTo: id(0) },
    repost: { repostOf: id(1) },
    activity: { text: "'Done'", activityType: "CASE WHEN n % 101 = 0 THEN 'swim' ELSE 'run' END" },
    picture: { text: "'Look'", media: picture },
    other: { text: "'Tea?'" }
  }
  const talk = { author: names.talker.id, text: "'No'", replyTo: names.answerIds.at(0) }
  return [
    Rows.follows(people, person("n"), person("n * 13 + 1")),
    relations("blocks", 2_000, person("n * 20"), person("n * 20 + 7")),
    relations("mutes", 2_000, person("n * 20"), person("n * 20 + 9")),
    `INSERT INTO presence_shown SELECT ${person("n * 100")} FROM ${Rows.times(people / 100)}`,
    ...ordinaryKinds.map((name, kind) =>
      Rows.posts(postsOfKind, { id: id(kind), author: writer(kind), ...contents[name] })
    ),
    Rows.posts(1, { id: talk.replyTo, author: names.stranger.id, text: "'Yes'" }),
    Rows.posts(answers, { ...talk, id: names.answerIds.sql("n + 1") })
  ]
}

export const groups = (names: Names): ReadonlyArray<string> => {
  const [person, count, { groupIds, owner }] = [personIn(names), names.heavy.sizes.groups, names]
  const posts = (kind: number, group: string): Rows.Posts => ({
    id: names.posts(kind, groupPosts).sql("n"),
    author: person(`(${group}) * ${members} + n / ${count} % ${members}`),
    text: "'Hello, club'",
    group: groupIds.sql(group)
  })
  return [
    `INSERT INTO groups (account, private, joining)
     SELECT ${groupIds.sql("n")}, n % 10 = 0, CASE WHEN n % 10 = 0 THEN 'approval' ELSE 'open' END FROM ${
       Rows.times(count)
     }`,
    "UPDATE accounts SET locked = true, hide_collections = true WHERE id IN (SELECT account FROM groups WHERE private)",
    `INSERT INTO group_roles SELECT account, ${owner.id}, 'owner' FROM groups`,
    "INSERT INTO notification_policies (account, not_following) SELECT account, 2 FROM groups",
    Rows.follows(count, owner.id, groupIds.sql("n")),
    Rows.follows(count * members, person("n"), groupIds.sql(`n / ${members}`)),
    Rows.posts(groupPosts, posts(groupKinds.public, `n % ${count} + (n % 10 = 0)::int`)),
    Rows.posts(groupPosts, { ...posts(groupKinds.private, `n * 10 % ${count}`), isPrivate: true })
  ]
}

const relationsOf = (names: Names, { id, list, sizes }: Viewer): ReadonlyArray<string> => {
  const [person, firstHidden] = [personIn(names), names.heavy.sizes.follows]
  return [
    Rows.follows(sizes.groups, id, names.groupIds.sql("n")),
    Rows.follows(sizes.follows, id, person("n")),
    Rows.follows(sizes.followers, person("n"), id),
    relations("blocks", sizes.hidden / 2, id, person(`${firstHidden} + 2 * n`)),
    relations("mutes", sizes.hidden / 2, id, person(`${firstHidden} + 2 * n + 1`)),
    relations("blocks", sizes.hidden / 5, person(`${firstHidden + sizes.hidden} + n`), id),
    `INSERT INTO followed_tags (account, tag) SELECT ${id}, 'topic' || n FROM ${Rows.times(sizes.tags)}`,
    `INSERT INTO lists (owner, title, replies, exclusive) VALUES (${id}, 'Friends', 0, false)`,
    `INSERT INTO list_members (list, account, account_no, owner, exclusive)
     SELECT ${list}, id, no, ${id}, false FROM ${Rows.times(sizes.listed)} JOIN accounts ON id = ${person("n")}`
  ]
}

/** The viewer's posts without anything special. They get the likes and reposts. */
export const plainPostsOf = (names: Names, { firstKind, sizes }: Viewer) =>
  names.posts(firstKind, sizes.posts / ownKinds)

const postsOf = (names: Names, viewer: Viewer): ReadonlyArray<string> => {
  const [person, { firstKind, id, sizes }] = [personIn(names), viewer]
  const each = sizes.posts / ownKinds
  const series = (kind: number, count: number) => names.posts(firstKind + kind, count)
  const own = (kind: number) => ({ id: series(kind, each).sql("n"), author: id })
  /** Its ids are just below those of the viewer's posts with the same `n`. */
  const earlier = (kind: number): string => names.posts(kind, postsOfKind).sql(`n::bigint * ${postsOfKind} / ${each}`)
  const plain = plainPostsOf(names, viewer)
  /** Half of them are followed, and none is hidden. */
  const sender = person(`n % ${sizes.followers} + n % 2 * ${people / 2}`)
  const chats = series(7, sizes.chats)
  return [
    Rows.posts(each, { ...own(0), text: "'My notes of day ' || n" }),
    Rows.posts(each, { ...own(1), text: "'In my garden'", tag: `'topic' || n % ${topics}`, activityType: "'run'" }),
    Rows.posts(each, { ...own(2), text: "'I agree'", replyTo: earlier(0) }),
    Rows.posts(each, { ...own(3), repostOf: earlier(1) }),
    Rows.posts(each, { ...own(4), text: "'My view'", media: picture }),
    Rows.posts(sizes.mentions, { id: series(5, sizes.mentions).sql("n"), author: sender, text: "'Hi'", mentions: id }),
    Rows.posts(sizes.mentions, {
      id: series(6, sizes.mentions).sql("n"),
      author: sender,
      repostOf: plain.sql(`n * ${each / sizes.mentions}`)
    }),
    Rows.posts(sizes.chats, { id: chats.sql("n"), author: person("n"), text: "'Psst'", isPrivate: true, mentions: id }),
    Rows.likes(sizes.liked, sender, plain.sql(`n::bigint * ${each} / ${sizes.liked}`))
  ]
}

const likesOf = (names: Names, { id, sizes }: Viewer): ReadonlyArray<string> => {
  const kinds = ordinaryKinds.flatMap((name, kind) => name === "repost" ? [] : [kind])
  return [
    `INSERT INTO likes (account, post_id) SELECT ${id}, id FROM posts
     WHERE id & 63 IN (${kinds.join()}, ${groupKinds.public}) AND id < ${
       names.answerIds.at(0)
     } ORDER BY id DESC LIMIT ${sizes.likes}`,
    `INSERT INTO bookmarks (account, post_id) SELECT account, post_id FROM likes WHERE account = ${id} AND id % 10 = 0`
  ]
}

/** What the viewer's notifications leave out, and what waits for a decision. */
const unwantedOf = (names: Names, { firstKind, id, sizes }: Viewer): ReadonlyArray<string> => {
  const [person, heldKind] = [personIn(names), firstKind + 9]
  const mentions = (kind: number, count: number, first: number, isPrivate = false): string =>
    Rows.posts(count, {
      id: names.posts(kind, count).sql("n"),
      author: person(`${first} + n`),
      mentions: id,
      isPrivate
    })
  return [
    mentions(firstKind + 8, sizes.hidden, names.heavy.sizes.follows),
    mentions(heldKind, sizes.requests, people * 0.8),
    mentions(heldKind + 1, sizes.requests / 50, people * 0.8, true),
    `WITH held AS (
       UPDATE notifications SET filtered = true
       WHERE account = ${id} AND object & 63 IN (${heldKind}, ${heldKind + 1}) RETURNING *)
     INSERT INTO notification_requests (account, from_account) SELECT DISTINCT account, from_account FROM held ORDER BY 2`,
    `WITH asked AS (
       INSERT INTO follow_requests (account, target, account_no, target_no, reblogs, notify)
       SELECT a.id, b.id, a.no, b.no, true, false FROM ${Rows.times(sizes.requests)}
       JOIN accounts a ON a.id = ${person(`${people * 0.9} + n`)} JOIN accounts b ON b.id = ${id} RETURNING *)
     INSERT INTO notifications (account, kind, object, from_account)
     SELECT target, ${notificationKind.follow_request}, 0, account FROM asked`
  ]
}

export const viewers = (names: Names): ReadonlyArray<string> => [
  ...[names.heavy, names.light].flatMap((one) => [relationsOf, postsOf, likesOf].flatMap((part) => part(names, one))),
  Rows.conversations("0", names.answerIds.at(0)),
  "UPDATE conversations SET unread = true WHERE id % 100 = 0",
  // Held messages are in no conversation, so they come afterwards.
  ...[names.heavy, names.light].flatMap((one) => unwantedOf(names, one)),
  // Each statement above wrote one kind of notification. Real ones arrive mixed.
  `WITH written AS (DELETE FROM notifications WHERE account IN (${names.heavy.id}, ${names.light.id}) RETURNING *)
   INSERT INTO notifications (account, kind, object, from_account, group_key, created_at, filtered)
   SELECT account, kind, object, from_account, group_key, created_at, filtered FROM written ORDER BY object, id`,
  // Housekeeping keeps only recent engagements.
  `DELETE FROM engagements WHERE post_id < ${names.daysAgo(2)}`
]
