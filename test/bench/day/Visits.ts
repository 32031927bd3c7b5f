/** People who come every three hours, for 60 reads, four likes and two posts a day. Requests go one at a time. */
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import * as Histogram from "../harness/Histogram.ts"
import * as HttpConnection from "../load/HttpConnection.ts"
import { homePath } from "../load/Scripts.ts"
import { tokenOf } from "../load/Tokens.ts"
import * as Steps from "./Steps.ts"

export const visitsPerDay = 8
const dayMillis = 86_400_000
const roundMillis = dayMillis / visitsPerDay

export interface Round {
  readonly port: number
  readonly people: number
  readonly seed: number
  /** The earlier round stands for the days before, so it has every kind of read. */
  readonly isEarlier: boolean
}

/** Everybody visits once. Midnight falls so that an eighth of the later round's visits are the first of a day. */
export const round = Effect.fnUntraced(function*({ isEarlier, people, port, seed }: Round) {
  const random = Seeded.make(seed + Number(isEarlier))
  const connection = HttpConnection.open(port)
  yield* Effect.addFinalizer(() => Effect.sync(connection.close))
  const [all, homes] = [Histogram.make(), Histogram.make()]
  const begin = dayMillis - (1 - 1 / visitsPerDay + Number(isEarlier)) * roundMillis
  let now = begin

  const sendAs = (person: number) => <A>(path: string, body?: object) =>
    new Promise<A>((resolve, reject) => {
      const [method, json] = body === undefined ? ["GET", ""] : ["POST", JSON.stringify(body)]
      const hostAndClock = `127.0.0.1:${port}\r\nX-Cache-Clock: ${Math.round(now)}`
      const sentAt = performance.now()
      connection.send(HttpConnection.request(method, path, hostAndClock, tokenOf(person), json), (answer) => {
        for (const one of path === homePath ? [all, homes] : [all]) Histogram.record(one, performance.now() - sentAt)
        if (answer?.status === 200) resolve(JSON.parse(answer.body.toString()))
        else reject(new Error(`${method} ${path}: ${answer?.status ?? "no response"}`))
      })
    })

  const schedule = Array.from({ length: people }, (_, person) => {
    const visit: Steps.Visit = { read: sendAs(person), send: sendAs(person), random, home: [] }
    const later = Steps.later(random, isEarlier)
    let at = begin + roundMillis * person / people
    return [
      { at, run: () => Steps.open(visit) },
      ...later.map((step) => ({ at: at += Steps.pauseMillis(random), run: () => step(visit) }))
    ]
  })
  for (const { at, run } of schedule.flat().sort((a, b) => a.at - b.at)) {
    now = at
    yield* Effect.promise(run)
  }
  return { requests: all.count, homeMillis: Histogram.summary(homes).p50 }
}, Effect.scoped)
