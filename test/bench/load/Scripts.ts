/** Runs a script of requests for each of many people. It is for costs: it takes no times, and any failure ends it. */
import { Effect } from "effect"
import * as HttpConnection from "./HttpConnection.ts"
import { tokenOf } from "./Tokens.ts"

/** Sends a GET, or with a body a POST, and returns the answer's JSON. */
export type Send = (path: string, body?: object) => Promise<unknown>
export type Script<A> = (send: Send, person: number) => Promise<A>

export interface Pace {
  readonly atOnce: number
  /** Scripts that begin in a second. By default, each begins as soon as another has ended. */
  readonly perSecond?: number
}

export interface Status {
  readonly id: string
  readonly reblog: Status | null
}

export const pageSize = 20
export const homePath = `/api/v1/timelines/home?limit=${pageSize}`

/** Reads the first pages of Home, or as many as there are. */
export const readHome = async (send: Send, pages: number): Promise<Array<Status>> => {
  const statuses: Array<Status> = []
  for (let page = 0; page < pages && statuses.length === page * pageSize; page++) {
    statuses.push(...await send(page === 0 ? homePath : `${homePath}&max_id=${statuses.at(-1)!.id}`) as Array<Status>)
  }
  return statuses
}

const senderOf =
  (connection: HttpConnection.HttpConnection, port: number, person: number): Send => async (path, body) => {
    const [method, json] = body === undefined ? ["GET", ""] : ["POST", JSON.stringify(body)]
    const request = HttpConnection.request(method, path, `127.0.0.1:${port}`, tokenOf(person), json)
    const answer = await new Promise<HttpConnection.HttpAnswer | undefined>((resolve) =>
      connection.send(request, resolve)
    )
    if (answer === undefined) throw new Error(`${path}: no answer`)
    if (answer.status !== 200) throw new Error(`${path}: status ${answer.status} ${answer.body.toString()}`)
    return JSON.parse(answer.body.toString()) as unknown
  }

/** `people` are indexes, as for `tokenOf`. Returns their results in the same order. */
export const run = Effect.fnUntraced(
  function*<A>(port: number, people: ReadonlyArray<number>, { atOnce, perSecond = Infinity }: Pace, script: Script<A>) {
    const connections = Array.from({ length: atOnce }, () => HttpConnection.open(port))
    yield* Effect.addFinalizer(() => Effect.sync(() => connections.forEach(({ close }) => close())))
    const [free, begun] = [[...connections], performance.now()]
    const runOne = Effect.fnUntraced(function*(person: number, place: number) {
      const early = begun + 1_000 * place / perSecond - performance.now()
      if (early > 0) yield* Effect.sleep(early)
      const connection = free.pop()!
      const result = yield* Effect.promise(() => script(senderOf(connection, port, person), person))
      free.push(connection)
      return result
    })
    return yield* Effect.forEach(people, runOne, { concurrency: atOnce })
  },
  Effect.scoped
)
