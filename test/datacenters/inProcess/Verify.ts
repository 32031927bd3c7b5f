/**
 * Checks that all datacenters agree within a time limit after a repair, and that every timeline and counter equals the
 * oracle's.
 */
import { GossipStore } from "@rookery/datacenters/gossip/GossipStore"
import * as PostContentCodec from "@rookery/datacenters/messages/PostContentCodec"
import { fetcherIdOf, RemoteContentFetcher } from "@rookery/datacenters/posts/RemoteContentFetcher"
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Reactions from "@rookery/domain/reactions/Reactions"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { OutboxStore } from "@rookery/store/outbox/OutboxStore"
import { PostStore } from "@rookery/store/posts/PostStore"
import * as Oracle from "@rookery/testkit/Oracle"
import type { Seeded } from "@rookery/testkit/Seeded"
import { Effect, Schedule } from "effect"
import { SqlClient } from "effect/sql"
import { newest } from "../../oracle/Perform.ts"
import { violated } from "../../oracle/Scenario.ts"
import * as Agree from "./Agree.ts"
import type { Datacenter } from "./Deployment.ts"
import { pairOf, type Person, type Scenario, scenarioEmoji } from "./Scenario.ts"

const contentsMax = 200
/** After a cut, requests over the link pause for a moment. */
const contentMillis = 20_000

const ownerOf = (scenario: Scenario, account: bigint): Datacenter =>
  scenario.people.find(({ id }) => id === account)!.datacenter

export const isQuiet = (at: Datacenter) =>
  at.run(Effect.gen(function*() {
    const unsent = yield* (yield* GossipStore).backlog
    const undone = yield* (yield* OutboxStore).backlog
    const [pendingChanges] = yield* (yield* SqlClient.SqlClient)<
      { n: bigint }
    >`SELECT (SELECT count(*) FROM gossip_marks) + (SELECT count(*) FROM backfills) AS n`
    if (unsent.rows + undone.rows + Number(pendingChanges!.n) > 0) {
      yield* violated("committed changes are sent and processed in time", {
        at: at.name,
        unsent,
        undone,
        pendingChanges: pendingChanges!.n
      })
    }
  }))

/**
 * Waits until all datacenters agree, and returns the time in milliseconds. Tables are read one after the other, so a
 * repair meanwhile can appear in only some of them. So all must agree twice in a row.
 */
export const agreement = (scenario: Scenario, withinMillis: number) =>
  Effect.gen(function*() {
    const start = performance.now()
    const once = Effect.andThen(
      Effect.forEach(scenario.deployment.all, isQuiet, { discard: true }),
      Agree.check(scenario.deployment)
    )
    yield* Effect.retry(
      Effect.andThen(once, once),
      Schedule.upTo(Schedule.spaced("50 millis"), { duration: withinMillis })
    )
    return performance.now() - start
  })

const has = (at: Datacenter, statement: (sql: SqlClient.SqlClient) => Effect.Effect<ReadonlyArray<unknown>, unknown>) =>
  at.run(Effect.map(Effect.flatMap(SqlClient.SqlClient, statement), (rows) => rows.length > 0))

/** Copies results from the databases that only they can know. A follow must not exist despite a block. */
const resolveContested = (scenario: Scenario) =>
  Effect.gen(function*() {
    const { contested, locked, oracle, people } = scenario
    for (const one of people) {
      for (const other of people) {
        if (one === other || !(contested.has(pairOf(one.id, other.id)) || locked.has(other.id))) continue
        const follows = yield* has(
          one.datacenter,
          (sql) => sql`SELECT FROM follows WHERE follower = ${one.id} AND followee = ${other.id} AND active`
        )
        if (follows && Oracle.isBlocked(oracle, one.id, other.id)) {
          yield* violated("a block ends follows both ways (I4)", { one: one.id, other: other.id })
        }
        Oracle.setFollow(oracle, one.id, other.id, follows)
      }
      for (const [id, post] of oracle.posts) {
        if (!contested.has(pairOf(one.id, post.author))) continue
        const hasLike = (emoji: string | null) =>
          has(
            one.datacenter,
            (sql) =>
              sql`SELECT FROM likes WHERE account = ${one.id} AND post_id = ${id} AND emoji IS NOT DISTINCT FROM ${emoji}::text`
          )
        Oracle.setLike(oracle, one.id, id, false)
        for (const emoji of scenarioEmoji) {
          if (yield* hasLike(emoji ?? null)) Oracle.setLike(oracle, one.id, id, true, emoji)
        }
      }
    }
  })

const describe = (scenario: Scenario, id: bigint) => scenario.oracle.posts.get(id) ?? id

const walk = (scenario: Scenario, reader: Person, random: Seeded) =>
  Effect.gen(function*() {
    const expected = Oracle.home(scenario.oracle, reader.id)
    const actual: Array<bigint> = []
    for (;;) {
      const limit = 1 + random.int(random.chance(0.3) ? 40 : 7)
      const page = yield* reader.datacenter.running()!.client.home(reader, { ...newest(limit), maxId: actual.at(-1) })
      actual.push(...page.map((post) => post.id))
      if (page.length < limit) break
    }
    const missing = expected.filter((id) => !actual.includes(id)).map((id) => describe(scenario, id))
    const tooMuch = actual.filter((id) => !expected.includes(id)).map((id) => describe(scenario, id))
    if (missing.length + tooMuch.length > 0 || String(expected) !== String(actual)) {
      yield* violated("a home timeline equals the oracle's (I2, I7, I8)", {
        reader: reader.id,
        at: reader.datacenter.name,
        missing,
        tooMuch,
        expected,
        actual
      })
    }
  })

/** Data about an account's followers in one datacenter, for the error message. */
const edgesOf = (at: Datacenter, id: bigint) =>
  at.run(Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    return {
      at: at.name,
      author: yield* sql`SELECT followers, followers_elsewhere, statuses, disabled FROM authors WHERE account = ${id}`,
      follows: yield* sql`SELECT follower, active, version FROM follows WHERE followee = ${id} ORDER BY follower`,
      records:
        yield* sql`SELECT follower, version, active, asked, answer_version, verdict FROM remote_follows WHERE followee = ${id} ORDER BY follower`
    }
  }))

/** Reads posts from the rows, or as fronts do if rows may be missing. */
const read = ({ deployment }: Scenario, at: Datacenter, ids: ReadonlyArray<PostId>) =>
  deployment.isSparse ? at.running()!.client.load(ids) : Effect.flatMap(PostStore, (posts) => posts.byIds(ids))

/** Checks that no deleted post can be read, although datacenters have cached its state and its text. */
const deletions = ({ oracle }: Scenario, at: Datacenter) =>
  Effect.flatMap(
    at.running()!.client.load([...oracle.posts.values()].filter(({ deleted }) => deleted).map(({ id }) => id)),
    (found) => found.length === 0 ? Effect.void : violated("a deleted post stays deleted (I3)", { at: at.name, found })
  )

const counters = (scenario: Scenario, at: Datacenter) =>
  at.run(Effect.gen(function*() {
    const { oracle, people } = scenario
    const ids = [...oracle.posts.values()].filter((post) => !post.deleted && post.visibility !== "direct").map((post) =>
      post.id as PostId
    )
    const posts = yield* read(scenario, at, ids.slice(-1_000))
    if (posts.length !== Math.min(ids.length, 1_000)) {
      yield* violated("every datacenter has every post (I5)", {
        at: at.name,
        expected: ids.length,
        actual: posts.length
      })
    }
    for (const { id, likes, reactions, replies, reposts } of posts) {
      const reacted = Array.from(Oracle.reactions(oracle, id), ([name, people]) => [name, people.length] as const)
      const expected = { ...Oracle.postCounts(oracle, id), reactions: Reactions.sum(reacted) }
      const actual = { likes, reposts, replies, reactions }
      if (JSON.stringify(expected) !== JSON.stringify(actual)) {
        yield* violated("a post's counters equal its sets (I10)", { at: at.name, id, expected, actual })
      }
    }
    for (
      const { followers, following, id, statuses } of yield* at.running()!.client.owners.withTotals(
        yield* AccountStore,
        () => {}
      ).byIds(
        people.map((person) => person.id)
      )
    ) {
      const [expected, actual] = [Oracle.accountCounts(oracle, id), { followers, following, statuses }]
      if (JSON.stringify(expected) === JSON.stringify(actual)) continue
      const edges = yield* Effect.forEach(scenario.deployment.all, (where) => edgesOf(where, id))
      const planned = [...oracle.follows].filter(([, followees]) => followees.has(id)).map(([follower]) => follower)
      yield* violated("an account's counters equal its sets (I10)", {
        at: at.name,
        id,
        home: ownerOf(scenario, id).name,
        expected,
        actual,
        planned,
        edges
      })
    }
  }))

/** Revocations travel in a replicated table, which `agreement` does not wait for. */
const quotes = (scenario: Scenario, at: Datacenter) =>
  at.run(Effect.gen(function*() {
    const { oracle } = scenario
    const ids = [...oracle.posts.keys()].slice(-1_000).map((id) => id as PostId)
    for (const { id, isQuoteRevoked, quotes = 0 } of yield* read(scenario, at, ids)) {
      const expected = { quotes: Oracle.quoteCount(oracle, id), revoked: oracle.posts.get(id)!.revoked }
      if (quotes === expected.quotes && isQuoteRevoked === expected.revoked) continue
      yield* violated("all datacenters agree on quotes (I5, I10)", {
        at: at.name,
        id,
        expected,
        quotes,
        isQuoteRevoked
      })
    }
  })).pipe(Effect.retry(Schedule.upTo(Schedule.spaced("200 millis"), { duration: contentMillis })))

const later = "contents of remote posts are available after a repair"

/** Checks that remote posts have the text of their last edit. */
const contents = (scenario: Scenario, at: Datacenter) =>
  at.run(Effect.gen(function*() {
    const desk = yield* RemoteContentFetcher.client
    const ids = [...scenario.oracle.posts.values()]
      .filter((post) =>
        !post.deleted && post.visibility !== "direct" && post.repostOf === null && ownerOf(scenario, post.author) !== at
      )
      .map((post) => post.id as PostId)
    const posts = yield* read(scenario, at, ids.slice(-contentsMax))
    yield* Effect.forEach(posts, ({ author, id, version }) =>
      Effect.gen(function*() {
        const answer = yield* desk(fetcherIdOf(ownerOf(scenario, author).number, id)).Fetch({
          wants: PostContentCodec.encodeWants([{ id, version }])
        })
        const [content] = PostContentCodec.decodeAnswer(answer).contents
        const expected = scenario.oracle.posts.get(id)!.text
        if (content?.text !== expected) {
          yield* violated(`${later}, as last edited`, { at: at.name, id, version, expected, content: content ?? null })
        }
      }).pipe(Effect.retry(Schedule.upTo(Schedule.spaced("200 millis"), { duration: contentMillis }))), {
      concurrency: 16,
      discard: true
    })
  }))

/** Sparse datacenters cache what owners have said for some seconds, and their tables do not show what is missing. */
const catchUpMillis = 15_000

/** Checks everything, once all datacenters agree. */
export const verify = (scenario: Scenario, random: Seeded) =>
  Effect.gen(function*() {
    const { all, isSparse } = scenario.deployment
    const soon = <A, E>(check: Effect.Effect<A, E>) =>
      isSparse ? Effect.retry(check, Schedule.upTo(Schedule.spaced("250 millis"), { duration: catchUpMillis })) : check
    yield* resolveContested(scenario)
    yield* Effect.forEach(all, (at) => deletions(scenario, at), { discard: true })
    yield* Effect.forEach(scenario.people, (reader) => soon(walk(scenario, reader, random.fork())), {
      concurrency: 4,
      discard: true
    })
    yield* Effect.forEach(
      all,
      (at) => Effect.all([soon(counters(scenario, at)), contents(scenario, at), quotes(scenario, at)]),
      { discard: true }
    )
  })
