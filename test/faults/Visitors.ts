/** People who use a front like client apps: they send HTTP requests, retry when asked to, and read a stream. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { OAuthStore } from "@rookery/store/auth/OAuthStore"
import { Data, Effect, Schedule, type Scope } from "effect"
import { createHash, randomBytes } from "node:crypto"
import { once } from "node:events"
import { WebSocket } from "ws"

export interface Visitor {
  readonly token: string
  /** Number of answers by HTTP status. 0 means no answer before the client's timeout. */
  readonly answers: Map<number, number>
}

/** An answer that no client should ever get. */
export class UnexpectedAnswer extends Data.TaggedError("UnexpectedAnswer")<{ readonly message: string }> {}

const requestMillis = 15_000
/** Maximum attempts of a client that gets status 503. They outlast a failover of Patroni. */
const attemptsMax = 200
const pauseMillis = 300

/** Creates an access token for `account`, as OAuth does. */
export const signIn = (account: AccountId) =>
  Effect.gen(function*() {
    const oauth = yield* OAuthStore
    const token = randomBytes(16).toString("hex")
    const app = yield* oauth.createApp({
      clientId: randomBytes(8).toString("hex"),
      secretHash: "",
      name: "a visitor",
      website: null,
      redirectUris: [],
      scopes: "read write"
    })
    const tokenHash = createHash("sha256").update(token).digest("hex")
    yield* oauth.createToken({ tokenHash, appId: app.id, account, scopes: "read write", createdAt: Date.now() })
    const visitor: Visitor = { token, answers: new Map() }
    return visitor
  })

/** Creates the accounts 1 to `accounts`, and signs in the first `visitors` of them. */
export const populate = Effect.fnUntraced(function*(accounts: number, visitors: number) {
  const [store, { shardOf }] = [yield* AccountStore, yield* ShardDirectory.make]
  const ids = Array.from({ length: accounts }, (_, i) => BigInt(i + 1) as AccountId)
  for (const id of ids) {
    const shard = shardOf(`${id}`)
    yield* store.create({ id, shard, username: `user${id}`, email: null, passwordHash: null, admin: false })
  }
  return yield* Effect.forEach(ids.slice(0, visitors), signIn)
})

interface Answer {
  readonly status: number
  readonly body: unknown
}

const send = (visitor: Visitor, url: string, init: RequestInit): Effect.Effect<Answer> =>
  Effect.promise(async () => {
    const answer = await fetch(url, { ...init, signal: AbortSignal.timeout(requestMillis) })
      .then(async (response) => ({ status: response.status, body: await response.json() }))
      .catch(() => ({ status: 0, body: undefined }))
    visitor.answers.set(answer.status, (visitor.answers.get(answer.status) ?? 0) + 1)
    return answer
  })

/** Repeats a request until its status is 200. Retries after 503 and after timeouts. Any other status is an error. */
const sendWithRetries = (visitor: Visitor, url: string, init: RequestInit): Effect.Effect<unknown, UnexpectedAnswer> =>
  Effect.gen(function*() {
    for (let attempt = 0; attempt < attemptsMax; attempt++) {
      const { body, status } = yield* send(visitor, url, init)
      if (status === 200) return body
      if (status !== 503 && status !== 0) {
        return yield* new UnexpectedAnswer({
          message: `${init.method ?? "GET"} ${url} was answered ${status} ${JSON.stringify(body)}`
        })
      }
      yield* Effect.sleep(pauseMillis)
    }
    return yield* new UnexpectedAnswer({ message: `${url} was not answered in ${attemptsMax} attempts` })
  })

/** Publishes one post and returns its id. Retries use the same idempotency key. */
export const post = (visitor: Visitor, front: string, status: string) =>
  Effect.map(
    sendWithRetries(visitor, `${front}/api/v1/statuses`, {
      method: "POST",
      headers: { authorization: `Bearer ${visitor.token}`, "idempotency-key": status },
      body: new URLSearchParams({ status })
    }),
    (body) => (body as { readonly id: string }).id
  )

/** Sends a write without a body that may be repeated, such as a like or a follow. */
export const write = (visitor: Visitor, url: string) =>
  sendWithRetries(visitor, url, { method: "POST", headers: { authorization: `Bearer ${visitor.token}` } })

/** Reads the whole home timeline page by page, until a page is short. */
export const home = (visitor: Visitor, front: string, limit: number) =>
  Effect.gen(function*() {
    const ids: Array<string> = []
    while (true) {
      const below = ids.length === 0 ? "" : `&max_id=${ids.at(-1)}`
      const page = (yield* sendWithRetries(visitor, `${front}/api/v1/timelines/home?limit=${limit}${below}`, {
        headers: { authorization: `Bearer ${visitor.token}` }
      })) as ReadonlyArray<{ readonly id: string }>
      ids.push(...page.map(({ id }) => id))
      if (page.length < limit) return ids
    }
  })

/**
 * Returns the ids of posts that the person's stream delivers from now on. The socket closes with the scope. Retries
 * after 503, which a front answers while the person's shard has no runner.
 */
export const listen = (
  visitor: Visitor,
  front: string
): Effect.Effect<ReadonlySet<string>, UnexpectedAnswer, Scope.Scope> =>
  Effect.gen(function*() {
    const url = `${front.replace("http", "ws")}/api/v1/streaming?stream=user&access_token=${visitor.token}`
    const received = new Set<string>()
    const socket = new WebSocket(url).on("message", (data) => {
      const { event, payload } = JSON.parse(String(data)) as { readonly event: string; readonly payload: string }
      if (event === "update") received.add((JSON.parse(payload) as { readonly id: string }).id)
    })
    yield* Effect.addFinalizer(() => Effect.sync(() => socket.terminate()))
    yield* Effect.tryPromise({
      try: () => once(socket, "open"),
      catch: (error) => new UnexpectedAnswer({ message: `the stream could not be opened: ${String(error)}` })
    })
    return received
  }).pipe(Effect.retry({
    while: ({ message }) => message.endsWith("response: 503"),
    schedule: Schedule.spaced(pauseMillis),
    times: attemptsMax
  }))
