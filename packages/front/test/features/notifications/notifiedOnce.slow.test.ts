/**
 * I9: each event gives one notification, on every connection and front, even if all actions are sent twice at the same
 * time.
 */
import { assert, describe, inject, it } from "@effect/vitest"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { type Client, eventually, type Someone, withFronts } from "../../fixtures/FrontFixture.ts"
import * as Streams from "../../fixtures/Streams.ts"

const seed = inject("oracleSeed")
const rounds = 25
const pageMax = 80
const names = ["ann", "bob", "cat", "dan"]

interface ShownNotification {
  readonly id: string
  readonly type: string
  readonly account: { readonly id: string }
  readonly status?: { readonly id: string } | null
}

const byText = (a: string, b: string): number => a < b ? -1 : 1

const keyOf = ({ account, status, type }: ShownNotification): string => `${type} ${account.id} ${status?.id ?? "-"}`

interface Person extends Someone {
  readonly name: string
  readonly sockets: ReadonlyArray<Streams.Reader>
  /** Notifications that they must have in the end. Edits of posts that they reposted are not included. */
  readonly due: Set<string>
}

interface Fixture {
  readonly fronts: ReadonlyArray<Client>
  readonly people: ReadonlyArray<Person>
  readonly posts: Array<{ readonly id: string; readonly author: Person }>
  readonly random: Seeded.Seeded
}

const join = ([first, second]: ReadonlyArray<Client>, name: string) =>
  Effect.gen(function*() {
    const someone = yield* first!.signUp(name)
    const sockets = yield* Effect.forEach(
      [first!, second!],
      ({ base }) => Streams.socket(base, "/api/v1/streaming?stream=user:notification", { token: someone.token })
    )
    return { ...someone, name, sockets, due: new Set<string>() }
  })

/** Sends the same request to both fronts at the same time, with the same idempotency key. */
const twice = ({ fronts, random }: Fixture, by: Person, method: string, path: string, json: object = {}) => {
  const headers = { "idempotency-key": `key ${random.int(2 ** 30)}` }
  return Effect.map(
    Effect.forEach(fronts, (front) => front.ok(method, `/api/v1/${path}`, { token: by.token, json, headers }), {
      concurrency: "unbounded"
    }),
    ([answer]) => answer
  )
}

const note = (on: boolean, who: Person, key: string): void => {
  if (on) who.due.add(key)
  else who.due.delete(key)
}

/** One action of a person. All random choices are made before anything runs. */
const step = (fixture: Fixture, me: Person) => {
  const { people, posts, random } = fixture
  const others = people.filter((person) => person !== me)
  const [on, other, post] = [
    random.chance(0.7),
    random.pick(others),
    random.pick(posts.filter(({ author }) => author !== me))
  ]
  const kind = random.weighted({ favourite: 6, reblog: 5, follow: 4, mention: 4, edit: 3 })
  switch (kind) {
    case "favourite":
    case "reblog":
      note(on, post.author, `${kind} ${me.id} ${post.id}`)
      return twice(fixture, me, "POST", `statuses/${post.id}/${on ? kind : `un${kind}`}`)
    case "follow":
      note(on, other, `follow ${me.id} -`)
      return twice(fixture, me, "POST", `accounts/${other.id}/${on ? "follow" : "unfollow"}`)
    case "mention":
      return Effect.map(
        twice(fixture, me, "POST", "statuses", { status: `@${other.name} and @${other.name} again` }),
        ({ id }) => {
          other.due.add(`mention ${me.id} ${id}`)
          posts.push({ id, author: me })
        }
      )
    case "edit": {
      const mine = random.pick(posts.filter(({ author }) => author === me))
      const text = `@${other.name} in edition ${random.int(2 ** 30)}`
      // The notification stays, even if a later edit removes the mention.
      other.due.add(`mention ${me.id} ${mine.id}`)
      return twice(fixture, me, "PUT", `statuses/${mine.id}`, { status: text })
    }
  }
}

const listed = ({ fronts }: Fixture, { token }: Person): Effect.Effect<ReadonlyArray<ShownNotification>> =>
  fronts[0]!.ok("GET", `/api/v1/notifications?limit=${pageMax}`, { token })

const idsHeard = (reader: Streams.Reader): ReadonlyArray<string> =>
  reader.received.filter(({ event }) => event === "notification").map(({ payload }): string => JSON.parse(payload).id)

const check = (fixture: Fixture, person: Person) =>
  Effect.gen(function*() {
    const why = `seed ${seed}, ${person.name}`
    const shown = yield* listed(fixture, person)
    const keys = shown.map(keyOf)
    assert.strictEqual(new Set(keys).size, keys.length, `${why}: one for each actor, verb and object`)
    const notified = keys.filter((key) => !key.startsWith("update "))
    assert.isBelow(shown.length, pageMax, "all notifications fit one page")
    assert.deepStrictEqual(
      notified.toSorted(byText),
      [...person.due].toSorted(byText),
      `${why}: all that are due, and none that was undone`
    )
    for (const socket of person.sockets) {
      yield* eventually(Effect.sync(() => idsHeard(socket)), (ids) => shown.every(({ id }) => ids.includes(id)))
      const ids = idsHeard(socket)
      assert.strictEqual(new Set(ids).size, ids.length, `${why}: no connection gets one twice`)
    }
  })

describe("people", () => {
  it.live(
    `get each notification once, on every connection (seed ${seed})`,
    () =>
      withFronts(2, (fronts) =>
        Effect.scoped(Effect.gen(function*() {
          const people = yield* Effect.forEach(names, (name) => join(fronts, name))
          const fixture: Fixture = { fronts, people, posts: [], random: Seeded.make(seed) }
          for (const author of people) fixture.posts.push({ id: (yield* fronts[0]!.post(author, "first")).id, author })
          for (let round = 0; round < rounds; round++) {
            yield* Effect.all(people.map((person) => step(fixture, person)), { concurrency: "unbounded" })
          }
          yield* Effect.forEach(people, (person) => check(fixture, person))
          assert.isAbove(people.reduce((sum, { due }) => sum + due.size, 0), 20)
        })), { auditsCaches: true }),
    120_000
  )
})
