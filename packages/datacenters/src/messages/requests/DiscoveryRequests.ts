/**
 * Requests that a sparse datacenter sends to all others. Each answers about its own posts and accounts only. Answers
 * have candidates, to which the asker applies the rules of visibility.
 */
import { Schema } from "effect"
import { Account, Post, runnerRead } from "../JsonMessage.ts"
import { ids, Limit, page } from "./ReadRequests.ts"

const { Array: List, BigIntFromString: Big, Boolean: Flag, Int, optionalKey: maybe, String: Text, Struct } = Schema

/** Most hashtags, links or posts in one request. */
export const keysMax = 200
const keys = <S extends Schema.Top>(key: S) => List(key).check(Schema.isMaxLength(keysMax))

const Word = Struct({
  word: Text,
  place: Int,
  isTail: Flag,
  marked: maybe(Text),
  letter: maybe(Text),
  earlier: maybe(Text)
})

/** A `Condition` of domain/search/SearchQuery.ts. */
const Condition = Schema.Union([
  Struct({
    kind: Schema.Literal("words"),
    words: List(Word),
    outdated: maybe(List(Word)),
    separated: maybe(List(Word)),
    anyForm: maybe(Flag),
    isNot: Flag
  }),
  Struct({
    kind: Schema.Literal("term"),
    term: Text,
    earlier: maybe(Text),
    outdated: maybe(Text),
    others: maybe(List(Text)),
    unless: maybe(Text),
    isNot: Flag
  })
])

/** `found` is null if this search failed. That says nothing about the next one, which may be cheaper. */
export const search = runnerRead(
  "search-posts",
  {
    conditions: List(Condition),
    viewer: Account,
    above: Big,
    below: Big,
    upwards: Flag,
    limit: Limit,
    millis: Int,
    group: maybe(Struct({ id: Account, isMember: Flag }))
  },
  { found: Schema.NullOr(Struct({ hits: List(Struct({ id: Post, version: Int })), reached: Big, isWhole: Flag })) }
)

const Spelled = Struct({ tag: Text, spelling: Text })

/** `exists`: the prefix is a hashtag itself. `recent` may not be indexed yet. */
export const tags = runnerRead(
  "search-tags",
  { prefix: Text },
  { exists: Flag, indexed: List(Struct({ tag: Text, posts: Int })), recent: List(Spelled) }
)

export const spellings = runnerRead("tag-spellings", { tags: keys(Text) }, { spellings: List(Spelled) })

/** With `viewer`, the owner leaves out what it knows to be hidden. Null stands for somebody who is not signed in. */
export const timeline = runnerRead("open-timeline", {
  ...page,
  timeline: Schema.Union([
    Schema.TaggedStruct("Public", {}),
    Schema.TaggedStruct("Tags", { any: keys(Text), all: keys(Text), none: keys(Text) }),
    Schema.TaggedStruct("Link", { url: Text })
  ]),
  onlyMedia: Flag,
  viewer: maybe(Schema.NullOr(Account))
}, ids)

const Days = List(Struct({ day: Int, uses: Int, accounts: Int }))

export const usages = runnerRead(
  "daily-usages",
  { of: Schema.Literals(["tags", "links"]), keys: keys(Text) },
  { usages: List(Schema.Tuple([Text, Days])) }
)

const used = { key: Text, accounts: Int, weight: Schema.Finite }

/** The request has the asker's `TrendRules`. */
export const trends = runnerRead(
  "trend-candidates",
  { halfLifeMillis: Int, accountsMin: Int, everyMillis: Int },
  {
    tags: List(Struct(used)),
    links: List(Struct({ ...used, host: Text })),
    posts: List(Struct({ id: Post, author: Account, accounts: Int }))
  }
)

export const links = runnerRead(
  "shared-links",
  { ids: keys(Text) },
  { links: List(Struct({ id: Text, posts: List(Post), days: Days })) }
)

export const isShared = runnerRead("is-link-shared", { url: Text }, { isShared: Flag })

export const newest = runnerRead("newest-posts", { newAccountMillis: Schema.Finite }, { ids: List(Big) })

export const backers = runnerRead(
  "post-backers",
  { ids: keys(Big), newAccountMillis: Schema.Finite },
  { posts: List(Struct({ id: Big, backers: Int })) }
)

/** The accounts that posted last. */
export const directory = runnerRead(
  "directory",
  { limit: Int.check(Schema.isBetween({ minimum: 1, maximum: 5_000 })) },
  { accounts: List(Struct({ id: Account, at: Schema.Finite })) }
)

export const totals = runnerRead("site-totals", {}, { accounts: Int, posts: Int, activeMonth: Int })

export const activity = runnerRead(
  "site-activity",
  {},
  { weeks: List(Struct({ week: Int, posts: Int, logins: Int, registrations: Int })) }
)
