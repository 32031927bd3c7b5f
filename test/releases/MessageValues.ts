/** Random values for the messages between processes. `north` sends them, and `south` receives them. */
import { inject } from "@effect/vitest"
import type { ReplicatedAccount, ReplicatedChange } from "@rookery/datacenters/messages/ReplicatedChange"
import type { PostContent } from "@rookery/datacenters/posts/PostContent"
import type { AccountId, MediaId, PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Media from "@rookery/domain/media/Media"
import { usualSettings } from "@rookery/store/accounts/AccountStore"
import type { PostEdit } from "@rookery/store/posts/PostStore"
import { longestEmoji } from "@rookery/testkit/AwkwardText"
import * as Seeded from "@rookery/testkit/Seeded"

export const blocks = [
  { name: "north", machines: { first: 10, last: 19 } },
  { name: "south", machines: { first: 20, last: 29 } }
]

export const seed = inject("oracleSeed")

/** Each test makes its own, so that the seed repeats it alone too. */
export const makeValues = () => {
  const random = Seeded.make(seed)
  const flag = () => random.chance(0.5)
  const count = () => random.int(2 ** random.int(32))
  const many = <A>(max: number, make: () => A) => Array.from({ length: random.int(max + 1) }, make)
  const maybe = <A>(value: A) => flag() ? value : null
  const text = () => many(8, () => random.pick(["a", " ", "ß", "鳥", "\n", '"', longestEmoji])).join("")
  const idAt = (machine: number) =>
    Snowflake.make(Snowflake.epochMillis + 1 + count(), machine, random.int(4_096)) as AccountId & PostId & MediaId
  const [north, south] = [() => idAt(11), () => idAt(21)]
  const stem = () => Media.stemOf(north(), "0123456789abcdef".repeat(2))

  const account = (): ReplicatedAccount => ({
    _tag: "Account",
    id: north(),
    version: count(),
    username: "ann",
    displayName: text(),
    note: text(),
    locked: flag(),
    bot: flag(),
    discoverable: flag(),
    suspended: flag(),
    gone: flag(),
    fields: many(4, () => ({ name: text(), value: text() })),
    avatar: maybe(Media.keyOf(stem(), "avatar", "webp")),
    header: maybe(Media.keyOf(stem(), "header", "webp"))
  })
  const post = (): ReplicatedChange => {
    const replyTo = maybe(south())
    return {
      _tag: "Post",
      id: north(),
      author: north(),
      version: count(),
      visibility: random.int(4),
      sensitive: flag(),
      replyTo,
      replyToAuthor: replyTo && south(),
      repostOf: maybe(south()),
      conversation: maybe(south()),
      editedAt: count(),
      mentions: many(3, south),
      tags: many(2, text),
      pictures: flag()
    }
  }
  /** One of each kind. */
  const changes = (): Array<ReplicatedChange> => [
    account(),
    post(),
    {
      _tag: "AccountCounts",
      id: north(),
      version: count(),
      followers: count(),
      following: count(),
      statuses: count(),
      lastStatusAt: count()
    },
    { _tag: "Tombstone", id: north(), author: north(), deletedAt: count() },
    { _tag: "Follow", follower: north(), followee: south(), version: count(), active: flag(), asked: flag() },
    {
      _tag: "Answer",
      follower: south(),
      followee: north(),
      version: count(),
      verdict: random.pick([1, 2, 3] as const)
    },
    { _tag: "Block", account: north(), target: south(), version: count(), active: flag() },
    { _tag: "Like", account: north(), post: south(), version: count(), active: flag() },
    { _tag: "Counts", post: south(), version: count(), likes: count(), reposts: count(), replies: count() },
    { ...account(), settings: { ...usualSettings, indexable: flag(), showMedia: flag(), avatarDescription: text() } },
    {
      _tag: "Poll",
      id: north(),
      author: north(),
      version: count(),
      options: [text(), text()],
      multiple: flag(),
      hideTotals: flag(),
      expiresAt: count(),
      ballot: count(),
      votes: [count(), count()],
      voters: count()
    }
  ]

  const size = () => ({ width: 1 + random.int(4_000), height: 1 + random.int(4_000) })
  const picture = (): Media.Media => ({
    id: north(),
    stem: stem(),
    extension: random.pick(["jpg", "webp"] as const),
    original: size(),
    small: size(),
    blurhash: "LEHV6nWB2yk8",
    description: maybe(text()),
    focus: maybe({ x: random.next(), y: -random.next() })
  })
  const content = (): PostContent => ({
    id: north(),
    version: count(),
    text: text(),
    spoiler: text(),
    language: maybe("zh"),
    mentions: many(3, () => ({ id: south(), username: "bob" })),
    media: many(4, picture)
  })
  const revision = (): PostEdit => ({
    at: count(),
    sensitive: flag(),
    text: text(),
    spoiler: text(),
    media: many(2, picture),
    poll: maybe([text()])
  })

  return { random, count, many, north, south, account, post, changes, content, revision }
}
