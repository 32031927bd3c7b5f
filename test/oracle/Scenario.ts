/** People and posts of a random run, the oracle, and checks that are valid while people are writing. */
import * as Groups from "@rookery/domain/groups/Groups"
import { AccountId, type PostId } from "@rookery/domain/ids/Ids"
import { repliesPolicies } from "@rookery/domain/lists/Lists"
import * as Audience from "@rookery/domain/posts/Audience"
import type { Post } from "@rookery/domain/posts/Post"
import * as TextTokens from "@rookery/domain/text/TextTokens"
import { defaultThreshold, type Override, type Threshold } from "@rookery/domain/timelines/FanoutMode"
import type { PageQuery } from "@rookery/domain/timelines/TimelinePage"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { IdSource } from "@rookery/store/ids/IdSource"
import { type ListSettings, ListStore } from "@rookery/store/lists/ListStore"
import type * as Client from "@rookery/testkit/Client"
import * as Oracle from "@rookery/testkit/Oracle"
import { Effect, Semaphore } from "effect"
import { SqlClient } from "effect/sql"

export interface TestPerson extends Client.Person {
  readonly name: string
  readonly list: bigint
  readonly exclusiveList: bigint
  /** Posts that this person has read in the home timeline, with their authors or groups. They must not disappear later. */
  readonly seen: Map<bigint, bigint>
}

export interface Scenario {
  readonly client: Client.Client
  readonly oracle: Oracle.Oracle
  readonly people: ReadonlyArray<TestPerson>
  /** The first one is private. */
  readonly groups: ReadonlyArray<TestPerson>
  /** Id of each planned post, once it exists. */
  readonly posts: Array<PostId | undefined>
  /** Posts that are being deleted. Until the deletion is acknowledged, readers may or may not see them. */
  readonly deleting: Set<bigint>
  /** Acknowledged manual overrides of the fan-out mode. */
  readonly overrides: Map<bigint, Override>
  /** Thresholds of the fan-out mode, equal to the cluster's setting. */
  readonly threshold: Threshold
  /**
   * Pairs whose relation is changing now, and pairs whose relation has changed (latest last). A read at the same time
   * proves nothing about them.
   */
  readonly changing: Set<string>
  readonly changed: Array<string>
  /** One operation at a time for each pair, since its result depends on the relation between the two. */
  readonly pairs: Map<string, Semaphore.Semaphore>
  /** Makes this run's request keys unique. */
  readonly run: string
}

/** A violated promise, with details. */
export class InvariantViolation extends Error {
  override readonly name = "InvariantViolation"
  constructor(promise: string, detail: Readonly<Record<string, unknown>>) {
    super(`${promise}\n${JSON.stringify(detail, (_, value) => typeof value === "bigint" ? String(value) : value, 2)}`)
  }
}

export const violated = (
  promise: string,
  detail: Readonly<Record<string, unknown>>
): Effect.Effect<never, InvariantViolation> => Effect.fail(new InvariantViolation(promise, detail))

const createPerson = (client: Client.Client, oracle: Oracle.Oracle, run: string, n: number) =>
  Effect.gen(function*() {
    const accounts = yield* AccountStore
    const id = AccountId.make(yield* (yield* IdSource).mint)
    const row = yield* accounts.create({
      id,
      shard: client.directory.shardOf(String(id)),
      username: `${run}_${n}`,
      email: null,
      passwordHash: null,
      admin: false
    })
    if (typeof row === "string") return yield* violated("an unused name is free", { n, taken: row })
    const repliesPolicy = repliesPolicies[n % repliesPolicies.length]!
    const [list, exclusiveList] = yield* Effect.all(
      [false, true].map((exclusive) => createList(oracle, id, { title: "list", repliesPolicy, exclusive }))
    )
    return {
      id,
      no: row.no,
      name: row.username,
      list: list!,
      exclusiveList: exclusiveList!,
      seen: new Map<bigint, bigint>()
    }
  })

const createList = (oracle: Oracle.Oracle, owner: AccountId, settings: ListSettings) =>
  Effect.gen(function*() {
    const list = yield* (yield* ListStore).create(owner, settings)
    Oracle.addList(oracle, list!.id, { owner, ...settings })
    return list!.id
  })

export const make = (client: Client.Client, run: string, people: number, threshold = defaultThreshold, groups = 0) =>
  Effect.gen(function*() {
    const oracle = Oracle.make()
    const everyone = yield* Effect.forEach(
      Array.from({ length: people + groups }, (_, n) => n),
      (n) => createPerson(client, oracle, run, n)
    )
    for (const person of everyone) Oracle.addAccount(oracle, person.id, person.name)
    for (const [n, { id }] of everyone.slice(people).entries()) {
      yield* SqlClient.SqlClient.use((sql) => sql`INSERT INTO groups VALUES (${id}, ${n === 0}, 'open')`)
    }
    const scenario: Scenario = {
      client,
      oracle,
      people: everyone.slice(0, people),
      groups: everyone.slice(people),
      posts: [],
      deleting: new Set(),
      overrides: new Map(),
      threshold,
      changing: new Set(),
      changed: [],
      pairs: new Map(),
      run
    }
    return scenario
  })

/** The person or the group with this number of the plan. */
export const accountOf = ({ groups, people }: Scenario, n: number): TestPerson =>
  people[n] ?? groups[n - people.length]!

export const pairOf = (one: bigint, other: bigint): string => one < other ? `${one} ${other}` : `${other} ${one}`

/** Runs an effect that depends on the relation between two people, or changes it. */
export const withPair = <A, E, R>(scenario: Scenario, one: bigint, other: bigint, effect: Effect.Effect<A, E, R>) => {
  const pair = pairOf(one, other)
  const lock = scenario.pairs.get(pair) ?? Semaphore.makeUnsafe(1)
  scenario.pairs.set(pair, lock)
  return lock.withPermits(1)(effect)
}

/** Runs a change of the relation between two people. Until it ends, reads prove nothing about them. */
export const changingPair = <A, E, R>(
  scenario: Scenario,
  one: bigint,
  other: bigint,
  change: Effect.Effect<A, E, R>
) => {
  const pair = pairOf(one, other)
  return withPair(
    scenario,
    one,
    other,
    Effect.acquireUseRelease(
      Effect.sync(() => void scenario.changing.add(pair)),
      () => change,
      () =>
        Effect.sync(() => {
          scenario.changing.delete(pair)
          scenario.changed.push(pair)
        })
    )
  )
}

const isBeingDeleted = (scenario: Scenario, id: bigint): boolean => {
  if (scenario.deleting.has(id)) return true
  const original = scenario.oracle.posts.get(id)?.repostOf
  return original !== null && original !== undefined && scenario.deleting.has(original)
}

const inRange = (query: PageQuery, id: bigint): boolean =>
  (query.maxId === undefined || id < query.maxId) && id > query.sinceId && id > query.minId

/**
 * True if the page must contain this id when it is in the timeline. A short page covers the whole range of the query.
 */
const covers = (query: PageQuery, page: ReadonlyArray<Post>, id: bigint): boolean => {
  if (!inRange(query, id)) return false
  if (page.length < query.limit) return true
  return query.minId > 0n ? id <= page[0]!.id : id >= page.at(-1)!.id
}

/**
 * Returns what is wrong with a page: order, bounds or hidden people. `gone` has the posts that were deleted before the
 * request.
 */
const flaw = (
  scenario: Scenario,
  reader: TestPerson,
  query: PageQuery,
  page: ReadonlyArray<Post>,
  gone: ReadonlySet<bigint>,
  uncertain: ReadonlySet<string>
): string | undefined => {
  if (page.length > query.limit) return "a page has at most `limit` posts"
  for (const [n, post] of page.entries()) {
    if (n > 0 && post.id >= page[n - 1]!.id) return "a page has each post once, newest first (I2)"
    if (!inRange(query, post.id)) return "a page stays within its bounds (I7)"
    if (gone.has(post.id) || (post.repostOf !== null && gone.has(post.repostOf))) {
      return "a deleted post stays deleted (I3)"
    }
    const authors = Oracle.authorsOf(scenario.oracle, scenario.oracle.posts.get(post.id) ?? { ...post, deleted: false })
    const source = Groups.of(post) ?? post.author
    if ([source, ...authors].some((author) => uncertain.has(pairOf(reader.id, author)))) continue
    if (authors.some((author) => Oracle.isHidden(scenario.oracle, reader.id, author))) {
      return "nobody blocked or muted is in a timeline (I4)"
    }
    const isFollowed = scenario.oracle.follows.get(reader.id)!.has(source)
    if (Audience.isPrivateGroup(Audience.of(post)) && !isFollowed) return "only members read a private group (I19)"
    if (post.author === reader.id) continue
    if (Oracle.isInExclusiveList(scenario.oracle, reader.id, source)) {
      return "members of exclusive lists are not in a home timeline"
    }
    if (!isFollowed && TextTokens.tagsOf(post.text).length === 0) {
      return "only followed authors and hashtags are in a timeline (I4)"
    }
    if (post.visibility === "direct" && source === post.author) return "nobody else sees a direct post"
  }
  return undefined
}

/**
 * True if a post that was read before must still be there. A block by its author may have ended the follow. A repost
 * may go when an older repost of the same post arrives, and a post with a hashtag when somebody edits it or unfollows
 * the hashtag.
 */
const isDue = (scenario: Scenario, reader: TestPerson, id: bigint, uncertain: ReadonlySet<string>): boolean => {
  const post = scenario.oracle.posts.get(id)
  if (post === undefined) return true
  if (post.repostOf !== null) return false
  const isUncertain = Oracle.peopleIn(scenario.oracle, post).some((person) => uncertain.has(pairOf(reader.id, person)))
  return !isUncertain && Oracle.isEntitled(scenario.oracle, reader.id, { ...post, text: post.text.replaceAll("#", "") })
}

/** Reads one page and checks it against the earlier reads of the same person. Other people may be writing meanwhile. */
export const readPage = (scenario: Scenario, reader: TestPerson, query: PageQuery) =>
  Effect.gen(function*() {
    const gone = new Set([...scenario.oracle.posts.values()].filter((post) => post.deleted).map((post) => post.id))
    const changing = [...scenario.changing]
    const changed = scenario.changed.length
    // A read that overlaps this one may see a post that did not exist when this page was made.
    const seenBefore = new Set(reader.seen.keys())
    const page = yield* scenario.client.home(reader, query)
    const uncertain = new Set([...changing, ...scenario.changing, ...scenario.changed.slice(changed)])
    const ids = page.map((post) => post.id as bigint)
    const found = flaw(scenario, reader, query, page, gone, uncertain)
    if (found !== undefined) {
      return yield* violated(found, { reader: reader.id, query, ids, authors: page.map((post) => post.author) })
    }
    for (const id of reader.seen.keys()) {
      if (
        seenBefore.has(id) && covers(query, page, id) && !ids.includes(id) && !isBeingDeleted(scenario, id) &&
        isDue(scenario, reader, id, uncertain)
      ) {
        return yield* violated("a post that was read once stays readable (I6)", {
          reader: reader.id,
          query,
          ids,
          missing: id,
          post: scenario.oracle.posts.get(id)
        })
      }
    }
    for (const post of page) reader.seen.set(post.id, Groups.of(post) ?? post.author)
    return page
  })
