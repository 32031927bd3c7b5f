/**
 * Steady traffic of many people, and a record of what they notice. They read home, post with a mention, and keep
 * streams open. Requests start on time even if earlier ones hang, and are never repeated.
 */
import * as GraphGenerator from "@rookery/testkit/GraphGenerator"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect, Schedule } from "effect"
import { Agent, request } from "node:http"
import { text } from "node:stream/consumers"
import { loadGraph, usernameOf } from "../bench/cluster/LoadGraph.ts"
import { tokenOf } from "../bench/load/Tokens.ts"
import * as Listeners from "./Listeners.ts"

export interface Plan {
  readonly people: number
  /** The first this many people have a stream open. */
  readonly streams: number
  /** Requests per second. */
  readonly rate: number
  readonly seed: number
}

export interface Sample {
  /** When the request started, as `performance.now()`. */
  readonly at: number
  readonly millis: number
  readonly isPost: boolean
  /** Undefined if the status was 200. */
  readonly error: string | undefined
  /** The live events that must follow from it. */
  readonly events: ReadonlyArray<string>
}

/** One request in this many is a post. */
const postEvery = 10
const requestMillisMax = 20_000

/** Writes the people, their follows, old posts and tokens into an empty database. */
export const populate = (postgresUrl: string, { people, seed }: Plan) => {
  const graph = GraphGenerator.socialGraph({ accounts: people, followsMin: 10, followsMax: 30, seed })
  return Effect.as(loadGraph(postgresUrl, graph, { postsPerAccount: () => 3, token: tokenOf, seed }), graph)
}

/** Returns, for each author, the people whose streams get the author's posts. */
const listenersByAuthor = ({ accounts, followees, starts }: GraphGenerator.FollowGraph, streams: number) => {
  const listeners = Array.from({ length: accounts }, (_, author) => author < streams ? [author] : [])
  for (let person = 0; person < streams; person++) {
    for (const author of followees.subarray(starts[person], starts[person + 1])) listeners[author]!.push(person)
  }
  return listeners
}

/** Sends a GET, or a POST if there is a body. Rejects unless the status is 200. */
const send = (agent: Agent, url: string, person: number, body?: object) =>
  new Promise<string>((resolve, reject) => {
    const headers = { authorization: `Bearer ${tokenOf(person)}`, "content-type": "application/json" }
    const sent = request(url, {
      agent,
      headers,
      method: body === undefined ? "GET" : "POST",
      timeout: requestMillisMax
    }, (response) => {
      const { headers: { "x-front": front = "no front" }, statusCode } = response
      text(response).then(
        (answer) =>
          statusCode === 200
            ? resolve(answer)
            : reject(
              new Error(`${statusCode} from ${String(front)} for ${url} at ${new Date().toISOString()}: ${answer}`)
            ),
        reject
      )
    })
    sent.on("timeout", () => sent.destroy(new Error(`no answer for ${url}`))).on("error", reject).end(
      JSON.stringify(body)
    )
  })

/** Opens the streams, and then sends requests until `finish` runs or the scope closes. */
export const start = Effect.fnUntraced(function*(url: string, graph: GraphGenerator.FollowGraph, plan: Plan) {
  const streams = yield* Listeners.open(url, plan.streams)
  const listeners = listenersByAuthor(graph, plan.streams)
  const random = Seeded.make(plan.seed)
  // Idle connections end before the load balancer would close them.
  const agent = new Agent({ keepAlive: true, timeout: requestMillisMax })
  const samples: Array<Sample> = []

  const read = (person: number) => send(agent, `${url}/api/v1/timelines/home?limit=20`, person).then(() => [])
  const post = async (author: number) => {
    const mentioned = random.int(plan.streams)
    const answer = await send(agent, `${url}/api/v1/statuses`, author, {
      status: `Good morning, @${usernameOf(mentioned)}`
    })
    const { id } = JSON.parse(answer) as { readonly id: string }
    const updates = listeners[author]!.map((person) => Listeners.keyOf(person, "update", id))
    return mentioned === author ? updates : [...updates, Listeners.keyOf(mentioned, "notification", id)]
  }

  const startedAt = performance.now()
  let started = 0
  const timer = setInterval(() => {
    const at = performance.now()
    while (started < (at - startedAt) * plan.rate / 1_000) {
      const isPost = started++ % postEvery === 0
      const act = isPost ? post : read
      const record = (events: ReadonlyArray<string>, error?: string) =>
        samples.push({ at, millis: performance.now() - at, isPost, error, events })
      act(random.int(plan.people)).then(record, (error: Error) => record([], error.message))
    }
  }, 1_000 / plan.rate)
  const stop = Effect.sync(() => clearInterval(timer))
  yield* Effect.addFinalizer(() => Effect.andThen(stop, Effect.sync(() => agent.destroy())))

  const until = (isDone: () => boolean) => Effect.repeat(Effect.void, { until: isDone, schedule: Schedule.spaced(100) })
  /** Sums up the requests that started between two values of `performance.now()`. */
  const between = (from: number, to = Infinity) => {
    const requests = samples.filter(({ at }) => at >= from && at < to)
    const events = requests.flatMap((sample) => sample.events)
    return {
      requests,
      errors: [...requests, ...streams.refusals.filter(({ at }) => at >= from && at < to)].flatMap(({ error }) =>
        error ?? []
      ),
      events: events.length,
      lost: events.filter((key) => !streams.received.has(key)),
      repeated: events.filter((key) => (streams.received.get(key) ?? 0) > 1)
    }
  }
  /**
   * Ends the requests and waits for their answers. Then waits up to `millis` for the live events of requests since
   * `from`.
   */
  const finish = (from: number, millis: number) =>
    stop.pipe(
      Effect.andThen(until(() => samples.length === started)),
      Effect.andThen(Effect.timeoutOption(until(() => between(from).lost.length === 0), millis))
    )
  return { between, finish }
})

export type Traffic = Effect.Success<ReturnType<typeof start>>
