/**
 * Random stories in which groups, comments and narrowing meet the other features. After each step, every viewer reads: no text reaches somebody
 * whom its author did not choose (I20), outsiders learn of no private membership (I19), and counts equal their lists (I10).
 */
import { assert, inject, it } from "@effect/vitest"
import { checkCounters } from "@rookery/store/db/CounterRepair"
import * as Oracle from "@rookery/testkit/Oracle"
import * as Groups from "@rookery/testkit/oracle/Groups"
import * as Replay from "@rookery/testkit/Replay"
import { Leak } from "@rookery/testkit/runner/Leak"
import * as Seeded from "@rookery/testkit/Seeded"
import { Cause, Effect, Record, References, Schedule, Stream } from "effect"
import { SqlClient } from "effect/sql"
import { drain } from "../../fixtures/Background.ts"
import * as ForYou from "../../fixtures/ForYou.ts"
import { type Client, withFront } from "../../fixtures/FrontFixture.ts"
import * as Moderators from "../../fixtures/Moderators.ts"
import * as SearchAndTrends from "../../fixtures/SearchAndTrends.ts"
import * as AccountSteps from "./stories/AccountSteps.ts"
import * as PostSteps from "./stories/PostSteps.ts"
import { checksOf } from "./stories/Reading.ts"
import { activePeople, readable, type Story, topic, type Viewer } from "./stories/Story.ts"
import * as ThreadSteps from "./stories/ThreadSteps.ts"

const firstSeed = inject("oracleSeed")
const millis = inject("oracleSeconds") * 1_000
const storiesMin = 2
const stepsEach = 80
/** The share of places that a viewer reads after a step. After the last one, and in a timed run, they read all. */
const placesShare = millis > 0 ? 1 : 0.15
/** How long a list or a count may lag behind a write. */
const lagMillis = 10_000

const steps = { ...PostSteps.steps, ...AccountSteps.steps, ...ThreadSteps.steps }
const weights = Record.map(steps, ([weight]) => weight)

const begin = Effect.fnUntraced(function*(story: Story) {
  const { client, model, people, random } = story
  for (const name of ["ann", "bob", "cat", "dan", "eve"]) {
    const { id, token } = yield* client.signUp(name)
    const list = yield* client.ok("POST", "/api/v1/lists", {
      token,
      json: { title: "List", replies_policy: "followed" }
    })
    const person = { id: BigInt(id), token, list: list.id, known: new Set<string>() }
    people.push(person)
    Oracle.addAccount(model, person.id, name)
    Oracle.addList(model, BigInt(list.id), { owner: person.id, repliesPolicy: "followed", exclusive: false })
    yield* AccountSteps.listen(story, person)
    if (!random.chance(0.3)) continue
    yield* client.ok("POST", `/api/v1/tags/${topic}/follow`, { token })
    Oracle.setTag(model, person.id, topic, true)
  }
  for (const person of [...people, ...people, ...people]) yield* AccountSteps.follow(story, person)
  for (const isPrivate of [true, true, false]) yield* AccountSteps.createGroup(story, random.pick(people), isPrivate)
})

/** Repeats a check while changes may be on their way. */
const withRetries = (check: Effect.Effect<unknown>) =>
  Effect.retry(Effect.sandbox(check), {
    while: (cause) => !(Cause.squash(cause) instanceof Leak),
    schedule: Schedule.upTo(Schedule.spaced("200 millis"), { duration: lagMillis })
  }).pipe(Effect.mapError(Cause.squash))

const play = Effect.fnUntraced(function*(story: Story) {
  const sql = yield* SqlClient.SqlClient
  const { log, random } = story
  const visitor: Viewer = { id: Groups.visitor, known: new Set() }
  yield* begin(story)
  for (let step = 1; step <= stepsEach; step++) {
    // A step does nothing if it finds no post or group to act on.
    for (const before = log.length; log.length === before;) {
      yield* steps[random.weighted(weights)][1](story, random.pick(activePeople(story)))
    }
    yield* drain(sql, "reaction_reviews")
    yield* drain(sql, "outbox")
    yield* SearchAndTrends.index
    const share = step === stepsEach ? 1 : placesShare
    const checks = [visitor, ...activePeople(story)].flatMap((viewer) => checksOf(story, viewer, share))
    yield* Effect.forEach(checks, withRetries, { concurrency: 4, discard: true })
  }
  const counted = yield* Stream.runCollect(checkCounters({ repair: false }))
  assert.deepStrictEqual(counted.flatMap(({ wrong }) => wrong), [], "no counter needs a repair")
})

const run = (seed: number, tally: Story["tally"]) =>
  withFront(
    Effect.fnUntraced(function*(client: Client) {
      const story: Story = {
        client,
        random: Seeded.make(seed),
        model: Groups.make(),
        people: [],
        staff: yield* Moderators.make(client),
        versions: new Map(),
        voters: new Map(),
        scheduled: new Set(),
        log: [],
        tally
      }
      const told = Effect.catchCause(
        play(story),
        (cause) => Effect.die(new Error(readable(story, `${Cause.pretty(cause)}\n${story.log.join("\n")}`)))
      )
      yield* Replay.nameSeedOnFailure(Replay.fromSeed(seed), told, () => `after ${story.log.length} writes`)
    }),
    { auditsCaches: true, entities: ForYou.options.entities, limits: SearchAndTrends.limits }
  )

it.live(
  "in random stories, texts reach only the chosen people, and counts equal their lists",
  () =>
    Effect.gen(function*() {
      const tally = new Map<string, number>()
      const until = Date.now() + millis
      for (let n = 0; n < storiesMin || Date.now() < until; n++) yield* run(firstSeed + n, tally)
      console.log(`stories of groups: seed ${firstSeed}`, Object.fromEntries(tally))
      const secretPlaces = ["posts by id", "home", "groups", "search", "For you", "notifications"]
      assert.includeMembers(
        [...tally.keys()],
        [
          ...secretPlaces.map((place) => `private texts in ${place}`),
          ...["public", "files", "profiles", "the stream user", "the stream group"].map((place) => `texts in ${place}`),
          "comments in posts by id",
          "narrowed",
          "refused"
        ],
        "the reads found what they may"
      )
    }).pipe(Effect.provideService(References.MinimumLogLevel, "Warn")),
  millis + 600_000
)
