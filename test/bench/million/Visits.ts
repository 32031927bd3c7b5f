/**
 * Visits begin at random times, whether or not the server keeps up. In each, somebody reads Home and the notifications,
 * opens the thread of a post in Home, likes another one, and sometimes posts.
 */
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect, Record } from "effect"
import * as Words from "../archive/Words.ts"
import * as Histogram from "../harness/Histogram.ts"
import * as HttpConnection from "../load/HttpConnection.ts"
import { paced } from "../load/Paced.ts"
import { homePath, type Status } from "../load/Scripts.ts"
import { tokenOf } from "../load/Tokens.ts"
import type { People } from "./People.ts"

export const kinds = ["home", "notifications", "thread", "like", "post"] as const
export type Kind = (typeof kinds)[number]

/** Visits before a measurement at full scale, so that V8 has compiled their code. */
export const warmCount = 5_000

const postingShare = 0.1
const replyShare = 0.2
/** Rounded down: those who post make up for those whose Home is empty. */
const requestsPerVisit = 4
const connectionsMax = 256

export interface VisitPlan {
  readonly port: number
  readonly people: People
  /** Requests a second. */
  readonly rate: number
  readonly seconds: number
  readonly seed: number
}

interface Visitors extends Pick<VisitPlan, "people" | "port" | "seed"> {
  /** Runs after each request, and before the next one of its visit. */
  readonly onAnswer?: (kind: Kind) => Promise<void>
}

const visitors = Effect.fnUntraced(function*({ onAnswer, people, port, seed }: Visitors) {
  const random = Seeded.make(seed)
  const connections = Array.from({ length: connectionsMax }, () => HttpConnection.open(port))
  yield* Effect.addFinalizer(() => Effect.sync(() => connections.forEach(({ close }) => close())))
  const all = Histogram.make()
  const byKind = Record.fromIterableWith(kinds, (kind) => [kind, Histogram.make()])
  /** Counts by kind and status. */
  const failures: Record<string, number> = {}
  /** When each successful answer came. */
  const answeredAt: Array<number> = []

  /** The first request counts from the time at which the visit was due. */
  const visit = async (connection: HttpConnection.HttpConnection, dueAt: number): Promise<void> => {
    const token = tokenOf(people.anyActive(random))
    const send = (kind: Kind, path: string, body?: object, from = performance.now()) =>
      new Promise<Buffer | undefined>((resolve) => {
        const [method, json] = body === undefined ? ["GET", ""] : ["POST", JSON.stringify(body)]
        connection.send(HttpConnection.request(method, path, `127.0.0.1:${port}`, token, json), (answer) => {
          for (const histogram of [all, byKind[kind]!]) Histogram.record(histogram, performance.now() - from)
          if (answer?.status === 200) {
            answeredAt.push(performance.now())
            return resolve(answer.body)
          }
          const failure = `${kind} ${answer?.status ?? "without an answer"}`
          failures[failure] = (failures[failure] ?? 0) + 1
          resolve(undefined)
        })
      }).then((answer) => onAnswer?.(kind).then(() => answer) ?? answer)
    const home = await send("home", homePath, undefined, dueAt)
    const posts = (JSON.parse(home?.toString() ?? "[]") as Array<Status>).map((status) => (status.reblog ?? status).id)
    await send("notifications", "/api/v2/notifications?limit=20")
    if (posts.length > 0) {
      await send("thread", `/api/v1/statuses/${random.pick(posts)}/context`)
      await send("like", `/api/v1/statuses/${random.pick(posts)}/favourite`, {})
    }
    if (!random.chance(postingShare)) return
    const parent = posts.length > 0 && random.chance(replyShare) ? random.pick(posts) : undefined
    await send("post", "/api/v1/statuses", { status: Words.text(random), in_reply_to_id: parent })
  }

  return { all, answeredAt, byKind, connections, failures, visit }
})

/** Makes `count` visits, each as soon as one of the `atOnce` others has ended. Returns the number of requests. */
export const inTurn = Effect.fnUntraced(function*(plan: Visitors, count: number, atOnce: number) {
  const { all, connections, failures, visit } = yield* visitors(plan)
  let left = count
  const oneAfterAnother = async (connection: HttpConnection.HttpConnection): Promise<void> => {
    while (left-- > 0) await visit(connection, performance.now())
  }
  yield* Effect.promise(() => Promise.all(connections.slice(0, atOnce).map(oneAfterAnother)))
  if (Object.keys(failures).length > 0) {
    return yield* Effect.fail(new Error(`requests failed: ${JSON.stringify(failures)}`))
  }
  return all.count
}, Effect.scoped)

export const run = Effect.fnUntraced(function*(plan: VisitPlan) {
  const { rate, seconds, seed } = plan
  const { all, answeredAt, byKind, connections, failures, visit } = yield* visitors(plan)
  let open = 0
  const { to, unsent } = yield* paced({
    rate: rate / requestsPerVisit,
    warmSeconds: 0,
    seconds,
    slots: connectionsMax,
    seed: seed + 1,
    begin: (slot, at, done) => {
      open++
      void visit(connections[slot]!, at).then(() => {
        open--
        done()
      })
      return true
    }
  })
  if (unsent + open > 0) failures["visits that did not end"] = unsent + open
  return {
    rate,
    /** Without failures, and without the answers that came after the end, while the queue drained. */
    perSecond: answeredAt.filter((at) => at <= to).length / seconds,
    failures,
    latency: Histogram.summary(all),
    byKind: Record.map(byKind, Histogram.summary)
  }
}, Effect.scoped)

export type Visits = Effect.Success<ReturnType<typeof run>>
