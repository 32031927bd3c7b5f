import { assert, describe, it } from "@effect/vitest"
import { Cause, Deferred, Effect, Latch, Logger, Queue } from "effect"
import { Sharding } from "effect/cluster"
import { TestClock } from "effect/testing"
import * as Jobs from "../src/Jobs.ts"
import * as Prometheus from "../src/Prometheus.ts"
import * as QueueWorker from "../src/QueueWorker.ts"
import * as WorkCheck from "../src/WorkCheck.ts"

/** Runs a test with the lines that it logs, from the level Info on. */
const logged = (test) => () => {
  const lines: Array<string> = []
  const logger = Logger.make(({ cause, logLevel, message }) => {
    lines.push(`${logLevel} ${String(message)}${cause.reasons.length > 0 ? `: ${String(Cause.squash(cause))}` : ""}`)
  })
  return Effect.provide(Effect.gen(() => test(lines)), Logger.layer([logger]))
}

const metric = (kind, name) =>
  Effect.map(Prometheus.render, (text) => {
    const start = `rookery_job_${kind}{name="${name}"} `
    const line = text.split("\n").find((one) => one.startsWith(start))
    return line === undefined ? undefined : Number(line.slice(start.length))
  })

/** Also lets the fibers run that the time has woken. */
const pass = (millis) => Effect.andThen(TestClock.adjust(millis), Effect.repeat(Effect.yieldNow, { times: 20 }))

/** Starts a job, and returns the times at which its rounds began. */
const timesOf = Effect.fnUntraced(function*(job, round: (count: number) => Effect.Effect<unknown, unknown>) {
  const times: Array<number> = []
  yield* Jobs.start(job, Effect.clockWith((clock) => round(times.push(clock.currentTimeMillisUnsafe()))))
  return times
})

const broken = Effect.sync(() => {
  throw new Error("broken")
})

describe("a job with a condition", () => {
  /** Starts a check whose conditions have the given values. Set `values.fault` to replace its query. */
  const checked = (test) => () =>
    Effect.gen(function*() {
      const [watchers, values] = [new Set<WorkCheck.Watcher>(), Object.create(null)]
      const read = (names) => values.fault ?? Effect.succeed(names.map((name) => values[name] ?? null))
      const job = { name: "check", everyMillis: 1_000, isDelayed: true, isQuiet: true }
      yield* Jobs.start(job, WorkCheck.round(watchers, read))
      yield* pass(500)
      yield* Effect.provideService(Effect.gen(() => test(values)), WorkCheck.Watchers, watchers)
    })
  const seconds = (count) => Effect.repeat(pass(500), { times: 2 * count - 1 })

  it.effect(
    "runs only while there is work, no more often than its interval, and rarely without",
    checked(function*(values) {
      const times = yield* timesOf({ name: "signed", everyMillis: 3_000, when: { sql: "work" } }, () => Effect.void)
      const fast = yield* timesOf({ name: "fast", everyMillis: 500, when: { sql: "none" } }, () => Effect.void)
      yield* seconds(10)
      assert.isAtLeast(fast.length, 20)
      values.work = "true"
      yield* seconds(7)
      values.work = "false"
      yield* seconds(10)
      assert.strictEqual(yield* metric("overdue_seconds", "signed"), 0)
      assert.deepStrictEqual(times, [500, 11_000, 14_000, 17_000])
      yield* pass(140_000)
      assert.strictEqual(times.length, 5)
    })
  )

  it.effect(
    "runs once for each version, also for one that came during a round, and again after a failure",
    checked(function*(values) {
      const rounds = { 3: Effect.delay(Effect.sync(() => void (values.version = "c")), 200), 4: Effect.fail("away") }
      const job = { name: "versioned", everyMillis: 1_000, isQuiet: true, when: { sql: "version", isVersion: true } }
      const times = yield* timesOf(job, (count) => rounds[count] ?? Effect.void)
      yield* seconds(5)
      values.version = "b"
      yield* seconds(10)
      assert.deepStrictEqual(times, [500, 1_000, 6_000, 7_000, 8_000])
    })
  )

  it.effect(
    "runs as without it while the check fails or hangs",
    checked(function*(values) {
      const times = yield* timesOf({ name: "alone", everyMillis: 1_000, when: { sql: "work" } }, () => Effect.void)
      values.fault = Effect.fail("away")
      yield* seconds(2)
      values.fault = Effect.never
      yield* seconds(3)
      assert.deepStrictEqual(times, [500, 1_000, 2_000, 4_000, 5_000])
    })
  )
})

describe("a job", () => {
  it.effect("pauses between rounds, for as long as a round says", () =>
    Effect.gen(function*() {
      const plain = yield* timesOf({ name: "plain", everyMillis: 100 }, () => Effect.succeed(7))
      const delayed = yield* timesOf({ name: "delayed", everyMillis: 100, isDelayed: true }, () => Effect.void)
      const own = yield* timesOf({ name: "own", everyMillis: 100 }, (n) => Effect.succeed(Jobs.after(n * 50)))
      yield* pass(250)
      assert.deepStrictEqual([plain, delayed, own], [[0, 100, 200], [100, 200], [0, 50, 150]])
    }))

  it.effect("is woken, also during a round, but not in the pause after a failure", () =>
    Effect.gen(function*() {
      const due = Latch.makeUnsafe()
      const job = { name: "woken", everyMillis: Infinity, retryMillis: 1_000, due }
      const times = yield* timesOf(job, (n) => n === 3 ? Effect.fail("no") : Effect.sleep(10))
      for (const millis of [100, 5, 20]) yield* Effect.andThen(pass(millis), due.open)
      yield* pass(5_000)
      assert.deepStrictEqual(times, [0, 100, 110, 1_110])
    }))

  it.effect(
    "survives failures, defects and interrupted parts, and logs each reason once a minute",
    logged(function*(lines) {
      const rounds = [Effect.fail("no"), broken, Effect.interrupt, broken, broken, broken, broken]
      yield* timesOf({ name: "fails", everyMillis: 25_000, failure: "it failed" }, (n) => rounds[n - 1] ?? Effect.void)
      yield* pass(200_000)
      assert.deepStrictEqual(lines.toSpliced(2, 1), [
        "Warn it failed: no",
        ...Array(3).fill("Warn it failed: Error: broken"),
        "Info a background job works again"
      ])
      assert.strictEqual(yield* metric("failures_total", "fails"), 7)
    })
  )

  it.effect(
    "that is quiet still logs defects",
    logged(function*(lines) {
      yield* timesOf({ name: "quiet", everyMillis: 10, isQuiet: true }, (n) => n === 3 ? broken : Effect.fail("no"))
      yield* pass(50)
      assert.deepStrictEqual(lines, ["Warn a background job failed; trying again: Error: broken"])
    })
  )

  it.effect("backs off up to five seconds", () =>
    Effect.gen(function*() {
      const job = { name: "backoff", everyMillis: 0, retryMillis: "backoff", isQuiet: true }
      const times = yield* timesOf(job, () => Effect.fail("no"))
      yield* pass(30_000)
      for (const [i, millis] of [200, 400, 800, 1_600, 3_200, 5_000, 5_000].entries()) {
        assert.closeTo(times[i + 1]! - times[i]!, millis, millis / 5 + 1)
      }
    }))

  it.effect("is overdue while it fails or hangs, not while it pauses or waits, and is not reported after its end", () =>
    Effect.gen(function*() {
      const figures = (name) =>
        Effect.forEach(["last_success_time_seconds", "interval_seconds", "overdue_seconds"], (of) => metric(of, name))
      yield* Effect.scoped(Effect.gen(function*() {
        const job = (name) => ({ name, everyMillis: 10_000, isQuiet: true })
        yield* timesOf(job("good"), () => Effect.void)
        yield* timesOf(job("failing"), (n) => n > 2 ? Effect.fail("no") : Effect.void)
        yield* timesOf(job("hanging"), () => Effect.never)
        yield* timesOf(job("long"), () => Effect.forever(Effect.delay(Jobs.progress, 30_000)))
        yield* timesOf(job("waiting"), () => Jobs.idle(Effect.never))
        yield* timesOf({ name: "asleep", everyMillis: Infinity, isDelayed: true }, () => Effect.void)
        yield* timesOf(job("subscribed"), (n) => n < 3 ? Effect.fail("no") : Jobs.listening(Effect.never))
        yield* pass(95_000)
        assert.deepStrictEqual(
          yield* Effect.forEach(["good", "failing", "hanging", "long", "waiting", "subscribed", "asleep"], figures),
          [[90, 10, 0], [10, 10, 75], [0, 10, 95], [90, 10, 5], [95, 10, 0], [95, 10, 0], [95, 0, 0]]
        )
      }))
      assert.deepStrictEqual(yield* figures("hanging"), [undefined, undefined, undefined])
    }))
})

describe("a queue worker", () => {
  it.effect(
    "keeps its limit, goes on after an item that throws, and is overdue while all items hang",
    logged(function*(lines) {
      const waiting = [1, 2, 3, 4]
      const begun = yield* Queue.unbounded<number>()
      const released = yield* Deferred.make<void>()
      const wake = yield* QueueWorker.start({
        name: "items",
        everyMillis: 60_000,
        atOnce: 2,
        claim: (free) => Effect.sync(() => waiting.splice(0, free)),
        handle: (item: number) => {
          if (item === 1) throw new Error("broken")
          return Effect.andThen(Queue.offer(begun, item), Deferred.await(released))
        }
      })
      yield* Effect.andThen(pass(0), pass(600_000))
      assert.deepStrictEqual([yield* Queue.takeAll(begun), waiting], [[2, 3], [4]])
      assert.deepStrictEqual(lines, ["Warn a background job failed; trying again: Error: broken"])
      assert.strictEqual(yield* metric("overdue_seconds", "items"), 600)
      yield* Deferred.succeed(released, undefined)
      assert.strictEqual(yield* Queue.take(begun), 4)
      yield* pass(1)
      waiting.push(5)
      wake()
      assert.strictEqual(yield* Queue.take(begun), 5)
    })
  )
})

it.effect("a singleton runs no round before its process has started", () =>
  Effect.gen(function*() {
    const started = Latch.makeUnsafe()
    let rounds = 0
    yield* Jobs.singleton({ name: "waits", everyMillis: 60_000 }, Effect.sync(() => rounds++)).pipe(
      Effect.provideService(Jobs.AwaitStart, started.await),
      Effect.provideService(Sharding.Sharding, { registerSingleton: (_, run) => Effect.forkScoped(run) })
    )
    yield* TestClock.adjust(1_000)
    assert.strictEqual(rounds, 0)
    yield* started.open
    yield* TestClock.adjust(1_000)
    assert.strictEqual(rounds, 1)
  }))
