/** Sends likes over HTTP at fixed arrival rates, and then directly to the actor as fast as it answers. */
import { Effect } from "effect"
import { say } from "../cluster/BenchCluster.ts"
import type { BenchOptions } from "../harness/Bench.ts"
import * as Histogram from "../harness/Histogram.ts"
import { coresOf, processCpu, type Watched } from "../harness/ProcessCpu.ts"
import * as HttpConnection from "../load/HttpConnection.ts"
import { keepsUpShare, paced } from "../load/Paced.ts"
import { tokenOf } from "../load/Tokens.ts"
import { type Act, type Crowd, isExact, type Truth } from "./Crowd.ts"
import type { Setup } from "./HotPost.ts"

export interface LikeStep {
  /** Undefined if there was no fixed rate. */
  readonly rate: number | undefined
  readonly due: number
  readonly unsent: number
  /** Successful answers within the measured time. */
  readonly inTime: number
  readonly seconds: number
  readonly failed: number
  /** Milliseconds from the planned time of the act to its answer. */
  readonly latency: Histogram.Summary
  readonly truth: Truth
  readonly cpu: Readonly<Record<string, number>>
}

export interface Scene {
  readonly watched: ReadonlyArray<Watched>
  readonly crowd: (seed: number) => Crowd
  readonly truth: (post: bigint, crowd: Crowd) => Effect.Effect<Truth, unknown>
  readonly options: BenchOptions
}

export interface Http {
  readonly host: string
  readonly connections: ReadonlyArray<HttpConnection.HttpConnection>
  /** Returns the body of a GET request by one person. */
  readonly ask: (person: number, path: string) => Effect.Effect<string, Error>
}

export const openHttp = (frontUrl: string, count: number): Http => {
  const { host, port } = new URL(frontUrl)
  const connections = Array.from({ length: count }, () => HttpConnection.open(Number(port)))
  const ask = (person: number, path: string) =>
    Effect.callback<string, Error>((resume) =>
      connections[0]!.send(
        HttpConnection.request("GET", path, host, tokenOf(person)),
        (answer) =>
          resume(
            answer?.status === 200
              ? Effect.succeed(answer.body.toString())
              : Effect.fail(new Error(`${path}: ${answer?.status}`))
          )
      )
    )
  return { host, connections, ask }
}

export const statusOf = (http: Http, post: bigint) =>
  Effect.map(
    http.ask(0, `/api/v1/statuses/${post}`),
    (body) => JSON.parse(body) as { readonly favourites_count: number }
  )

const warmSeconds = 2

const makeTally = (from: number, to: number) => {
  const latency = Histogram.make()
  let [inTime, failed] = [0, 0]
  return {
    recordAnswer: (at: number, isGood: boolean): void => {
      const now = performance.now()
      if (!isGood) failed++
      else if (now >= from && now < to) inTime++
      if (at >= from) Histogram.record(latency, now - at)
    },
    result: () => ({ inTime, failed, latency: Histogram.summary(latency) })
  }
}

/** Runs at a fixed rate until the time is over or everybody has liked the post. */
const httpStep = Effect.fnUntraced(
  function*(scene: Scene, { http }: Setup, post: bigint, rate: number, seconds: number) {
    const crowd = scene.crowd(scene.options.seed)
    const started = performance.now()
    const tally = makeTally(started + warmSeconds * 1000, started + (warmSeconds + seconds) * 1000)
    const before = yield* processCpu(scene.watched)
    const send = (slot: number, act: Act, onEnd: (isGood: boolean) => void): void =>
      http.connections[slot]!.send(
        HttpConnection.request(
          "POST",
          `/api/v1/statuses/${post}/${act.liked ? "" : "un"}favourite`,
          http.host,
          tokenOf(act.person)
        ),
        (answer) => onEnd(answer?.status === 200)
      )
    const begin = (slot: number, at: number, done: () => void): boolean => {
      const act = crowd.next()
      if (act === undefined) return false
      send(slot, act, (isGood) => {
        crowd.recordOutcome(act, isGood)
        tally.recordAnswer(at, isGood)
        done()
      })
      return true
    }
    const { due, unsent } = yield* paced({
      rate,
      warmSeconds,
      seconds,
      slots: http.connections.length,
      seed: scene.options.seed,
      begin
    })
    const cpu = coresOf(before, yield* processCpu(scene.watched), (performance.now() - started) / 1000)
    const step: LikeStep = {
      rate,
      seconds,
      due,
      unsent,
      ...tally.result(),
      cpu,
      truth: yield* scene.truth(post, crowd)
    }
    yield* say(
      `${rate}/s: ${Math.round(step.inTime / seconds)}/s answered, p50 ${step.latency.p50.toFixed(1)} ms, ` +
        `p99 ${step.latency.p99.toFixed(1)} ms, ${step.failed} failed, count ${isExact(step.truth) ? "exact" : "WRONG"}`
    )
    return step
  }
)

export const keepsUp = (step: LikeStep): boolean => step.inTime >= step.due * keepsUpShare && step.unsent === 0

/** Stops after the first rate that saturates the server. The last post is for warming up. */
export const httpSteps = Effect.fnUntraced(function*(scene: Scene, setup: Setup, posts: ReadonlyArray<bigint>) {
  const { asked } = setup
  yield* httpStep(scene, setup, posts.at(-1)!, Math.min(...asked), scene.options.seconds / 2)
  const done: Array<LikeStep> = []
  for (const rate of asked) {
    const step = yield* httpStep(scene, setup, posts[done.length]!, rate, scene.options.seconds)
    done.push(step)
    if (!keepsUp(step)) break
  }
  return done
})

/** Each caller sends its next act after the last answer. */
export const directStep = Effect.fnUntraced(
  function*(scene: Scene, { loaded, member }: Setup, post: bigint, callers: number) {
    const { seconds } = scene.options
    const crowd = scene.crowd(scene.options.seed + 1)
    const started = performance.now()
    const end = started + seconds * 1000
    const tally = makeTally(started, end)
    const before = yield* processCpu(scene.watched)
    const one = Effect.suspend(() => {
      const act = crowd.next()
      const at = performance.now()
      if (act === undefined) return Effect.succeed(false)
      return Effect.map(Effect.exit(member.setLike(post, loaded.ids[act.person]!, act.liked)), ({ _tag }) => {
        crowd.recordOutcome(act, _tag === "Success")
        tally.recordAnswer(at, _tag === "Success")
        return performance.now() < end
      })
    }).pipe(Effect.repeat({ while: (goesOn) => goesOn }))
    yield* Effect.forEach(Array.from({ length: callers }), () => one, { concurrency: callers, discard: true })
    const elapsed = Math.min(seconds, (performance.now() - started) / 1000)
    const cpu = coresOf(before, yield* processCpu(scene.watched), (performance.now() - started) / 1000)
    const result = tally.result()
    return {
      rate: undefined,
      seconds: elapsed,
      due: result.inTime,
      unsent: 0,
      ...result,
      cpu,
      truth: yield* scene.truth(post, crowd)
    } satisfies LikeStep
  }
)
