/** Clients that post, like, follow and read throughout a fault, and note when they were answered. */
import { Effect, Fiber } from "effect"
import assert from "node:assert/strict"
import { ask } from "../../cluster/One.ts"
import { queryAt } from "../../postgres/PostgresGroup.ts"
import * as Visitors from "../Visitors.ts"
import { eventually } from "./Await.ts"
import { accounts, type Rookery } from "./Rookery.ts"

/** An acknowledged write, from its first attempt on. Times are milliseconds since 1970. */
export interface Write {
  readonly begunAt: number
  readonly acknowledgedAt: number
  readonly wasRepeated: boolean
}

export interface Read {
  readonly status: number
  readonly begunAt: number
  readonly millis: number
}

const pauseMillis = 200
/** Writers follow accounts from the last one down, but not those that have clients. */
const followeesMax = accounts - 10

const refusalsOf = ({ answers }: Visitors.Visitor): number => (answers.get(503) ?? 0) + (answers.get(0) ?? 0)

const writeRound = Effect.fnUntraced(
  function*(rookery: Rookery, writer: Rookery["writers"][number], writes: Array<Write>) {
    const { acknowledged, url } = rookery
    const { id, rounds, visitor } = writer
    const noted = Effect.fnUntraced(function*<A, E>(write: Effect.Effect<A, E>) {
      const [begunAt, refusals] = [Date.now(), refusalsOf(visitor)]
      const result = yield* write
      writes.push({ begunAt, acknowledgedAt: Date.now(), wasRepeated: refusalsOf(visitor) > refusals })
      return result
    })
    const text = `post ${rounds} of ${id}`
    const post = yield* noted(Visitors.post(visitor, url, text))
    acknowledged.posts.set(text, post)
    yield* noted(Visitors.write(visitor, `${url}/api/v1/statuses/${post}/favourite`))
    acknowledged.likes.add(`${id} ${post}`)
    const followee = accounts - rounds % followeesMax
    yield* noted(Visitors.write(visitor, `${url}/api/v1/accounts/${followee}/follow`))
    acknowledged.follows.add(`${id} ${followee}`)
    writer.rounds++
  }
)

const readHome = Effect.fnUntraced(
  function*({ url }: Rookery, reader: Visitors.Visitor, reads: Array<Read>, has?: string) {
    const begunAt = Date.now()
    const { body, status } = yield* ask(`${url}/api/v1/timelines/home`, reader.token)
    reads.push({ status, begunAt, millis: Date.now() - begunAt })
    assert.ok(status === 200 || status === 503, `home was answered ${status} ${JSON.stringify(body)}`)
    if (status === 200 && has !== undefined) assert.ok(JSON.stringify(body).includes(has), `home lacks the post ${has}`)
  }
)

/** Schedules a post that becomes due in a moment. The API accepts no time sooner than in five minutes. */
export const schedule = Effect.fnUntraced(function*({ acknowledged, postgresUrl, url, writers }: Rookery) {
  const status = `scheduled ${acknowledged.scheduled.length}`
  const later = new Date(Date.now() + 3_600_000).toISOString()
  const answer = yield* ask(`${url}/api/v1/statuses`, writers[0]!.visitor.token, { status, scheduled_at: later })
  assert.equal(answer.status, 200)
  acknowledged.scheduled.push(status)
  const soon = "now() + interval '2 seconds'"
  yield* queryAt(postgresUrl, `UPDATE scheduled_posts SET scheduled_at = ${soon}, attempt_at = ${soon}`)
})

export const start = Effect.fnUntraced(function*(rookery: Rookery) {
  const seen = { writes: new Array<Write>(), cachedReads: new Array<Read>(), changingReads: new Array<Read>() }
  let isRunning = true
  const steps = [
    ...rookery.writers.map((writer) => writeRound(rookery, writer, seen.writes)),
    readHome(rookery, rookery.loner, seen.cachedReads, rookery.lonersPost),
    readHome(rookery, rookery.follower, seen.changingReads)
  ]
  const clients = yield* Effect.forkScoped(Effect.forEach(
    steps,
    (step) => Effect.repeat(Effect.andThen(step, Effect.sleep(pauseMillis)), { while: () => isRunning }),
    { concurrency: "unbounded" }
  ))
  return {
    /** Waits until every writer has done this many more rounds. */
    rounds: (count: number) =>
      Effect.suspend(() => {
        const goals = rookery.writers.map(({ rounds }) => rounds + count)
        const isDone = Effect.sync(() => rookery.writers.every(({ rounds }, i) => rounds >= goals[i]!))
        return Effect.raceFirst(eventually(`${rookery.name}: clients can write`, isDone), Fiber.join(clients))
      }),
    /** Lets the clients finish their rounds, so that every write that was sent is acknowledged. */
    finish: Effect.suspend(() => {
      isRunning = false
      return Effect.as(Fiber.join(clients), seen)
    })
  }
})
