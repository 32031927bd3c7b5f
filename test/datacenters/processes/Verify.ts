/** Checks over HTTP that every timeline, counter, relation and notification equals the oracle's after the repair. */
import * as Oracle from "@rookery/testkit/Oracle"
import type { Seeded } from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { violated } from "../../oracle/Scenario.ts"
import { ask } from "./Http.ts"
import * as Notifications from "./Notifications.ts"
import { type Person, read, readAll, type Scenario } from "./Scenario.ts"
import { type Status, textIn } from "./Status.ts"
import { relationsOf } from "./UnknownOutcomes.ts"

const anyFront = ({ fixture }: Scenario, random: Seeded): string => random.pick(fixture.names)

const same = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other)

const describe = (scenario: Scenario, ids: ReadonlyArray<string>) =>
  ids.slice(0, 5).map((id) => scenario.oracle.posts.get(BigInt(id)) ?? id)

const differ = (scenario: Scenario, expected: ReadonlyArray<string>, actual: ReadonlyArray<string>) => ({
  missing: describe(scenario, expected.filter((id) => !actual.includes(id))),
  tooMuch: describe(scenario, actual.filter((id) => !expected.includes(id))),
  expected: expected.length,
  actual: actual.length
})

/** Checks the content and counters of a post wherever it appears. */
const isAsWritten = (scenario: Scenario, at: string, status: Status) => {
  const shown = status.reblog ?? status
  const id = BigInt(shown.id)
  const { text } = scenario.oracle.posts.get(id)!
  const { likes, replies, reposts } = Oracle.postCounts(scenario.oracle, id)
  const expected = { text, likes, reposts, replies }
  const actual = {
    text: textIn(shown),
    likes: shown.favourites_count,
    reposts: shown.reblogs_count,
    replies: shown.replies_count
  }
  return same(expected, actual)
    ? Effect.void
    : violated("a post has its last text, and its counters equal its sets (I5, I10)", { at, id, expected, actual })
}

/** Reads the whole home timeline in pages of random size, through any front. */
const home = (scenario: Scenario, person: Person, random: Seeded) =>
  Effect.gen(function*() {
    const via = anyFront(scenario, random)
    const expected = Oracle.home(scenario.oracle, person.id).map(String)
    const statuses = yield* readAll<Status>(
      scenario,
      person,
      via,
      "/timelines/home",
      () => 1 + random.int(random.chance(0.5) ? 40 : 9)
    )
    const actual = statuses.map(({ id }) => id)
    if (!same(expected, actual)) {
      yield* violated("a home timeline equals the oracle's (I2, I7, I8)", {
        reader: person.name,
        datacenter: person.datacenter,
        via,
        ...differ(scenario, expected, actual)
      })
    }
    yield* Effect.forEach(statuses, (status) => isAsWritten(scenario, person.datacenter, status), { discard: true })
  })

const relations = (scenario: Scenario, person: Person, random: Seeded) =>
  Effect.flatMap(
    relationsOf(scenario, person, anyFront(scenario, random)),
    (all) =>
      Effect.forEach(all, ({ blocked_by, blocking, followed_by, following, id, muting }) => {
        const { blocks, follows, mutes } = scenario.oracle
        const other = BigInt(id)
        const expected = {
          following: follows.get(person.id)!.has(other),
          followed_by: follows.get(other)!.has(person.id),
          blocking: blocks.get(person.id)!.has(other),
          blocked_by: blocks.get(other)!.has(person.id),
          muting: mutes.get(person.id)!.has(other)
        }
        const actual = { following, followed_by, blocking, blocked_by, muting }
        return same(expected, actual) ?
          Effect.void :
          violated("two datacenters agree on the relations of their users (I5)", {
            datacenter: person.datacenter,
            person: person.id,
            other: id,
            expected,
            actual
          })
      }, { discard: true })
  )

interface Account {
  readonly followers_count: number
  readonly following_count: number
  readonly statuses_count: number
  readonly locked: boolean
}

const numbers = ({ followers_count: followers, following_count: following, statuses_count: statuses }: Account) => ({
  followers,
  following,
  statuses
})

/** Checks an author as a watcher sees them: counts, and every post except direct ones. */
const author = (scenario: Scenario, watcher: Person, person: Person) =>
  Effect.gen(function*() {
    const { datacenter: at } = watcher
    const account = yield* read<Account>(scenario, watcher, at, `/accounts/${person.id}`)
    const [expected, actual] = [Oracle.accountCounts(scenario.oracle, person.id), numbers(account)]
    if (!same(expected, actual)) {
      yield* violated("an account's counters equal its sets (I5, I10)", { at, person: person.id, expected, actual })
    }
    const timeline = Oracle.authorTimeline(scenario.oracle, person.id, {
      excludeReplies: false,
      excludeReposts: false,
      includePrivate: true
    }).map(String)
    const statuses = yield* readAll<Status>(scenario, watcher, at, `/accounts/${person.id}/statuses`, () => 40)
    const ids = statuses.map(({ id }) => id)
    if (!same(timeline, ids)) {
      yield* violated("an author's posts are the same everywhere (I5)", {
        at,
        person: person.id,
        ...differ(scenario, timeline, ids)
      })
    }
    yield* Effect.forEach(statuses, (status) => isAsWritten(scenario, at, status), { discard: true })
    return account.locked
  })

const endsMax = 20

/** Checks that no datacenter shows a deleted post. */
const ends = (scenario: Scenario, watcher: Person) =>
  Effect.forEach(
    [...scenario.oracle.posts.values()].filter(({ deleted }) => deleted).slice(-endsMax),
    ({ id }) =>
      Effect.flatMap(
        ask(scenario.fixture, watcher.datacenter, { path: `/api/v1/statuses/${id}`, token: watcher.token }),
        ({ json, status }) =>
          status === 404
            ? Effect.void
            : violated("a deleted post stays deleted (I3)", { at: watcher.datacenter, id, status, json })
      ),
    {
      concurrency: 4,
      discard: true
    }
  )

const authors = (scenario: Scenario) =>
  Effect.gen(function*() {
    const { people, watchers } = scenario
    const locks = yield* Effect.forEach(
      watchers,
      (watcher) => Effect.forEach(people, (person) => author(scenario, watcher, person), { concurrency: 4 }),
      { concurrency: 3 }
    )
    if (locks.some((seen) => !same(seen, locks[0]))) yield* violated("all agree on who is locked (I5)", { locks })
  })

/** Fails with the first difference. */
export const verify = (scenario: Scenario, random: Seeded) =>
  Effect.gen(function*() {
    const everybody = [...scenario.people, ...scenario.watchers]
    yield* Effect.forEach(everybody, (person) =>
      Effect.gen(function*() {
        const own = random.fork()
        yield* relations(scenario, person, own)
        yield* home(scenario, person, own)
        yield* Notifications.verify(scenario, person, anyFront(scenario, own))
      }), { concurrency: 4, discard: true })
    yield* authors(scenario)
    yield* Effect.forEach(scenario.watchers, (watcher) => ends(scenario, watcher), { discard: true })
  })
