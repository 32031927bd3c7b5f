/** What the crowd does all the time: it reads, posts, likes, and keeps streams open. */
import { Effect, Schedule } from "effect"
import { makeCall } from "../Client.ts"
import { postOf } from "../Community.ts"
import * as Everyday from "../Everyday.ts"
import type { Town } from "../Town.ts"
import { pulledAuthor, type Reader } from "./Readers.ts"

/** Pauses in each cell. An idle `Author` actor stops after some seconds, so there are always a few. */
const readMillis = 250
const postMillis = 700
/** A like follows each second read. */
const readsPerLike = 2
/** In all cells together. */
const sightingMillis = 10_000
const reconnectMillis = 2_000
/** Every third reader keeps a stream open. */
const readersPerStream = 3
/** `Life.ts` begins with the first sightings. */
const firstSighting = 350

interface Status {
  readonly id: string
  readonly visibility: string
  readonly favourited: boolean
}

/** Requests fail while the visitor kills a runner or cuts a link. The next one goes on. */
const keepDoing = (pauseMillis: number, act: (step: number, signal: AbortSignal) => Promise<unknown>) => {
  let step = 0
  return Effect.tryPromise((signal) => act(step++, signal)).pipe(
    Effect.catch(({ cause }) => Effect.logInfo("a request of the demo failed", String(cause))),
    Effect.repeat(Schedule.spaced(pauseMillis))
  )
}

const listen = ({ token, url }: Reader) =>
  keepDoing(reconnectMillis, async (_, signal) => {
    const answer = await fetch(`${url}/api/v1/streaming/user`, {
      headers: { authorization: `Bearer ${token}` },
      signal
    })
    await answer.body?.pipeTo(new WritableStream())
  })

/** The crowd's own posts are unlisted, and only those get its likes. So the town's timelines stay readable. */
const inCell = (url: string, readers: ReadonlyArray<Reader>) => {
  const call = makeCall(url)
  const tokenAt = (step: number): string => readers[step % readers.length]!.token
  const read = async (step: number): Promise<void> => {
    const home = await call<ReadonlyArray<Status>>("GET", "/api/v1/timelines/home", tokenAt(step))
    const liked = home.find(({ favourited, visibility }) => visibility === "unlisted" && !favourited)
    if (liked === undefined || step % readsPerLike !== 0) return
    await call("POST", `/api/v1/statuses/${liked.id}/favourite`, tokenAt(step))
  }
  const post = (step: number) =>
    call("POST", "/api/v1/statuses", tokenAt(step), { status: Everyday.seen(step), visibility: "unlisted" })
  const streams = readers.filter((_, i) => i % readersPerStream === 0).map(listen)
  return [keepDoing(readMillis, read), keepDoing(postMillis, post), ...streams]
}

/** Each cell has its own loops, so that one in trouble does not stop the others. */
export const run = (town: Town, readers: ReadonlyArray<Reader>): Effect.Effect<void> => {
  const crowd = Array.from(Map.groupBy(readers, ({ url }) => url), ([url, own]) => inCell(url, own))
  const sightings = keepDoing(sightingMillis, (step) => {
    const post = postOf(Everyday.sighting(firstSighting + step))
    return town.publish(step % 2 === 0 ? { ...post, by: pulledAuthor } : post)
  })
  return Effect.all([...crowd.flat(), sightings], { concurrency: "unbounded", discard: true })
}
