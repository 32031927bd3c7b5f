/** The demo's traffic across cells: quiet accounts that read, and that all follow one author, who is therefore pulled. */
import { Effect, Schedule } from "effect"
import { type Call, makeCall } from "../Client.ts"
import { type Name, people, postOf, spammer } from "../Community.ts"
import * as Everyday from "../Everyday.ts"
import type { Town } from "../Town.ts"

/** Followers in one cell from which an author is pulled. The sample people alone stay below it, also in two cells. */
export const threshold = 12

export const pulledAuthor: Name = "ada"

export interface Reader {
  readonly token: string
  /** The address of their cell's fronts. */
  readonly url: string
}

const pushedAuthors = (Object.keys(people) as Array<Name>).filter((name) => name !== pulledAuthor && name !== spammer)

/** Signs readers up until each cell has enough. `cellOf` returns the address of an account's cell. */
export const join = async (
  town: Town,
  call: Call,
  cells: number,
  cellOf: (account: string) => string
): Promise<ReadonlyArray<Reader>> => {
  const readers: Array<Reader> = []
  const fullCells = () =>
    [...Map.groupBy(readers, ({ url }) => url).values()].filter(({ length }) => length >= threshold)
  while (fullCells().length < cells) {
    const n = readers.length + 1
    if (n > 3 * cells * threshold) throw new Error("a cell gets no new accounts")
    const token = await town.register(`reader${n}`)
    const profile = { display_name: `Reader ${n}`, note: "Sample data: only reads." }
    const { id } = await call("PATCH", "/api/v1/accounts/update_credentials", token, profile)
    for (const name of [pulledAuthor, pushedAuthors[n % pushedAuthors.length]!]) {
      await call("POST", `/api/v1/accounts/${town.idOf(name)}/follow`, token)
    }
    readers.push({ token, url: cellOf(id) })
  }
  return readers
}

/** In each cell. */
const readMillis = 500
const postMillis = 10_000
const reconnectMillis = 2_000
/** Every third reader keeps a stream open. */
const readersPerStream = 3
/** `Life.ts` begins with the first sightings. */
const firstSighting = 350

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

/** Each cell has its own loop, so that one in trouble does not stop the reads of the others. */
export const run = (town: Town, readers: ReadonlyArray<Reader>): Effect.Effect<void> => {
  const reads = Array.from(Map.groupBy(readers, ({ url }) => url), ([url, own]) => {
    const read = (step: number) => makeCall(url)("GET", "/api/v1/timelines/home", own[step % own.length]!.token)
    return [keepDoing(readMillis, read), ...own.filter((_, i) => i % readersPerStream === 0).map(listen)]
  })
  const posts = keepDoing(postMillis, (step) => {
    const post = postOf(Everyday.sighting(firstSighting + step))
    return town.publish(step % 2 === 0 ? { ...post, by: pulledAuthor } : post)
  })
  return Effect.all([...reads.flat(), posts], { concurrency: "unbounded", discard: true })
}
