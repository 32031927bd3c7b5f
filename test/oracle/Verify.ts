/** Checks every page of every timeline and every counter against the oracle, once all deliveries have finished. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { Mode } from "@rookery/domain/timelines/FanoutMode"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { OutboxStore } from "@rookery/store/outbox/OutboxStore"
import { PostStore } from "@rookery/store/posts/PostStore"
import { TimelineStore } from "@rookery/store/timelines/TimelineStore"
import * as Oracle from "@rookery/testkit/Oracle"
import type { Seeded } from "@rookery/testkit/Seeded"
import { Effect, Schedule } from "effect"
import { newest, queryOf } from "./Perform.ts"
import { readKinds } from "./Plan.ts"
import { readPage, type Scenario, type TestPerson, violated } from "./Scenario.ts"

/** Waits until the outbox is empty. Fails if a row remains. */
export const quiesce = (withinMillis: number) =>
  Effect.gen(function*() {
    const { rows } = yield* (yield* OutboxStore).backlog
    if (rows > 0) return yield* violated("committed changes are processed in time (I1)", { rows, withinMillis })
  }).pipe(Effect.retry({ schedule: Schedule.upTo(Schedule.spaced("20 millis"), { duration: withinMillis }) }))

const same = (a: ReadonlyArray<unknown>, b: ReadonlyArray<unknown>): boolean =>
  a.length === b.length && a.every((item, n) => item === b[n])

/** Returns the missing and the unexpected posts, with the oracle's data. */
const difference = (scenario: Scenario, expected: ReadonlyArray<bigint>, actual: ReadonlyArray<bigint>) => ({
  missing: expected.filter((id) => !actual.includes(id)).map((id) => scenario.oracle.posts.get(id)),
  tooMuch: actual.filter((id) => !expected.includes(id)).map((id) => scenario.oracle.posts.get(id) ?? id),
  expected,
  actual
})

/** Reads the whole timeline in pages of random size, starting with the newest. */
const walk = (scenario: Scenario, reader: TestPerson, random: Seeded) =>
  Effect.gen(function*() {
    const expected = Oracle.home(scenario.oracle, reader.id)
    const actual: Array<bigint> = []
    const limits: Array<number> = []
    while (true) {
      const limit = 1 + random.int(random.chance(0.3) ? 40 : 7)
      limits.push(limit)
      const page = yield* readPage(scenario, reader, { ...newest(limit), maxId: actual.at(-1) })
      actual.push(...page.map((post) => post.id))
      if (page.length < limit) break
    }
    if (!same(expected, actual)) {
      yield* violated("a home timeline equals the oracle's (I8)", {
        reader: reader.id,
        limits,
        ...difference(scenario, expected, actual)
      })
    }
    for (const post of yield* scenario.client.hydrate(actual.map((id) => ({ id, authorNo: 0 })))) {
      const text = scenario.oracle.posts.get(post.id)!.text
      if (post.text !== text) {
        yield* violated("a post has its last text", { id: post.id, expected: text, actual: post.text })
      }
    }
  })

/** Reads a whole list in pages of random size. */
const listTimeline = (scenario: Scenario, owner: TestPerson, list: bigint, random: Seeded) =>
  Effect.gen(function*() {
    const expected = Oracle.listTimeline(scenario.oracle, list)
    const actual: Array<bigint> = []
    const limit = 5 + random.int(35)
    while (true) {
      const page = yield* scenario.client.list(owner, list, { ...newest(limit), maxId: actual.at(-1) })
      actual.push(...page.map((post) => post.id))
      if (page.length < limit) break
    }
    if (same(expected, actual)) return
    yield* violated("a list equals the oracle's (I8)", {
      list: scenario.oracle.lists.get(list)!,
      limit,
      ...difference(scenario, expected, actual)
    })
  })

/** Checks that the ids contain no posts of hidden people, even before a front applies its rules. */
const skeletonIsClean = (scenario: Scenario, reader: TestPerson) =>
  Effect.gen(function*() {
    const isHidden = ({ id }: TestPerson) =>
      Oracle.isHidden(scenario.oracle, reader.id, id) || Oracle.isInExclusiveList(scenario.oracle, reader.id, id)
    const hidden = new Set(scenario.people.filter(isHidden).map((person) => person.no))
    const entries = yield* scenario.client.skeleton(reader, newest(40))
    const found = entries.filter((entry) => hidden.has(entry.authorNo))
    if (found.length > 0) yield* violated("a window has no posts of hidden people (I4)", { reader: reader.id, found })
  })

/** Reads single pages at random positions, with every kind of bound. */
const pages = (scenario: Scenario, reader: TestPerson, random: Seeded) =>
  Effect.forEach(readKinds, (kind) =>
    Effect.gen(function*() {
      const timeline = Oracle.home(scenario.oracle, reader.id)
      const query = queryOf(timeline, kind, 1 + random.int(12), random.next())
      const expected = Oracle.page(timeline, query)
      const actual = (yield* readPage(scenario, reader, query)).map((post) => post.id as bigint)
      if (!same(expected, actual)) {
        yield* violated("a page equals the oracle's (I7)", {
          reader: reader.id,
          query,
          ...difference(scenario, expected, actual)
        })
      }
    }), { discard: true })

const authorTimelines = (scenario: Scenario, author: TestPerson, random: Seeded) =>
  Effect.gen(function*() {
    const view = {
      excludeReplies: random.chance(0.5),
      excludeReposts: random.chance(0.5),
      includePrivate: random.chance(0.5)
    }
    const timeline = Oracle.authorTimeline(scenario.oracle, author.id, view)
    const query = queryOf(timeline, random.pick(readKinds), 1 + random.int(12), random.next())
    // The front removes reposts of deleted posts, so this requests more than one page.
    const found = yield* (yield* TimelineStore).authorPage(author.id, { ...query, ...view, limit: 1_000 })
    const shown = yield* scenario.client.hydrate(found.map((id) => ({ id, authorNo: 0 })))
    const expected = Oracle.page(timeline, { ...query, limit: 1_000 })
    const actual = shown.map((post) => post.id as bigint)
    if (!same(expected, actual)) {
      yield* violated("an author's timeline equals the oracle's (I8)", {
        author: author.id,
        view,
        query,
        ...difference(scenario, expected, actual)
      })
    }
  })

const counters = (scenario: Scenario) =>
  Effect.gen(function*() {
    const ids = [...scenario.oracle.posts.values()].filter((post) => !post.deleted).map((post) => post.id as PostId)
    const posts = yield* (yield* PostStore).byIds(ids.slice(-1_000))
    for (const { id, likes, replies, reposts } of posts) {
      const expected = Oracle.postCounts(scenario.oracle, id)
      if (likes !== expected.likes || replies !== expected.replies || reposts !== expected.reposts) {
        yield* violated("a post's counters equal its sets (I10)", { id, expected, actual: { likes, replies, reposts } })
      }
    }
    const accounts = yield* (yield* AccountStore).byIds(scenario.people.map((person): AccountId => person.id))
    for (const { followers, following: shown, id, privateGroups = 0, statuses } of accounts) {
      const following = shown + privateGroups
      const expected = Oracle.accountCounts(scenario.oracle, id)
      if (followers !== expected.followers || following !== expected.following || statuses !== expected.statuses) {
        yield* violated("an account's counters equal its sets (I10)", {
          id,
          expected,
          actual: { followers, following, statuses }
        })
      }
    }
  })

interface Status {
  readonly id: string
  readonly quotes_count: number
  readonly quote_approval: { readonly current_user: string }
  readonly quote: { readonly state: string; readonly quoted_status: { readonly content: string } | null } | null
}

/**
 * Checks what the reader gets of the newest posts: their quoted posts, their counts, and whether they can quote them.
 */
const quotes = ({ client, oracle }: Scenario, reader: TestPerson) =>
  Effect.gen(function*() {
    const posts = [...oracle.posts.values()].filter((post) => post.repostOf === null).slice(-100)
    const statuses: ReadonlyArray<Status> = JSON.parse(yield* client.statuses(reader, posts.map(({ id }) => id)))
    // A text is the words before its hashtag or mention, whose HTML differs.
    const wordsOf = (text: string | undefined) => text && /(?:post|edited) [0-9]+/.exec(text)?.[0]
    const actual = statuses.map(({ id, quote, quote_approval, quotes_count }) =>
      [
        id,
        quotes_count,
        quote_approval.current_user === "automatic",
        quote?.state,
        wordsOf(quote?.quoted_status?.content)
      ].join()
    )
    const expected = posts.filter((post) => Oracle.maySee(oracle, reader.id, post)).map((post) => {
      const quote = Oracle.quoteFor(oracle, reader.id, post)
      const mayQuote = Oracle.mayQuote(oracle, reader.id, post)
      return [post.id, Oracle.quoteCount(oracle, post.id), mayQuote, quote?.state, wordsOf(quote?.text)].join()
    })
    if (same(expected, actual)) return
    yield* violated("quotes equal the oracle's", {
      reader: reader.id,
      expected: expected.filter((one) => !actual.includes(one)),
      actual: actual.filter((one) => !expected.includes(one))
    })
  })

/** Returns the modes that an author may have now. Temporary modes during a change are not allowed. */
const modesOf = (scenario: Scenario, author: TestPerson): ReadonlyArray<Mode> => {
  const override = scenario.overrides.get(author.id) ?? "auto"
  if (override !== "auto") return [override]
  const { followers } = Oracle.accountCounts(scenario.oracle, author.id)
  const { demoteShare, promoteAt } = scenario.threshold
  return followers >= promoteAt ? ["pull"] : followers < promoteAt * demoteShare ? ["push"] : ["push", "pull"]
}

/** Time for a change of mode that may still be running. */
const settleMillis = 10_000

const mode = (scenario: Scenario, author: TestPerson) =>
  Effect.gen(function*() {
    const expected = modesOf(scenario, author)
    const actual = (yield* scenario.client.describe(author.id)).mode.mode
    if (!expected.includes(actual)) {
      yield* violated("an author has the expected fan-out mode", { author: author.id, expected, actual })
    }
  }).pipe(Effect.retry({ schedule: Schedule.upTo(Schedule.spaced("50 millis"), { duration: settleMillis }) }))

/** Checks that every author's mode matches the number of followers and the override. */
export const verifyModes = (scenario: Scenario) =>
  Effect.forEach([...scenario.people, ...scenario.groups], (person) => mode(scenario, person), { discard: true })

export const verify = (scenario: Scenario, random: Seeded) =>
  Effect.gen(function*() {
    yield* Effect.forEach(scenario.people, (person) =>
      Effect.gen(function*() {
        const own = random.fork()
        yield* walk(scenario, person, own)
        yield* skeletonIsClean(scenario, person)
        yield* pages(scenario, person, own)
        yield* quotes(scenario, person)
        yield* authorTimelines(scenario, person, own)
        for (const list of [person.list, person.exclusiveList]) yield* listTimeline(scenario, person, list, own)
      }), { concurrency: 4, discard: true })
    for (const group of scenario.groups) yield* authorTimelines(scenario, group, random)
    yield* counters(scenario)
    yield* verifyModes(scenario)
  })
