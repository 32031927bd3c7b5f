/** Reads `/api/x/stream` continuously, at changing fronts. Each connection resumes after the last event. */
import { PgClient } from "@effect/sql-pg"
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Oracle from "@rookery/testkit/Oracle"
import type { Seeded } from "@rookery/testkit/Seeded"
import { Effect, Redacted, Schedule } from "effect"
import { violated } from "../../oracle/Scenario.ts"
import * as EventStream from "../EventStream.ts"
import { rowMillis } from "./Fixture.ts"
import type { Person, Scenario } from "./Scenario.ts"

export interface Listener {
  readonly person: Person
  /** Ids of received posts, in order. */
  readonly updates: Array<string>
  readonly deletes: Set<string>
  readonly notifications: Array<string>
  /** Id of the last event, to resume after it. Undefined until the stream has started. */
  cursor: string | undefined
  /** When the stream started, in milliseconds since 1970. Posts from then on must arrive. */
  startedAt: number
  /** Ages of streams, in milliseconds, at which the server refused to resume them. */
  readonly refusedAfter: Array<number>
  /** Remote posts that had a row in the person's datacenter before their time was over. Undefined until the first look. */
  stored: Set<PostId> | undefined
}

const stayMillisMin = 1_000
const stayMillisMax = 6_000
const pauseMillis = 200
/** Limit for a front that waits for an unreachable datacenter. */
const beginMillisMax = 20_000
/** Much shorter than the life of a row. */
const lookMillis = 2_000

/** Events without a name only update the cursor. */
const take = (listener: Listener, { data, event, id }: EventStream.Received): void => {
  const idIn = () => (JSON.parse(data) as { readonly id: string }).id
  if (event === "update") listener.updates.push(idIn())
  if (event === "notification") listener.notifications.push(idIn())
  if (event === "delete") listener.deletes.add(data)
  if (listener.cursor === undefined && listener.refusedAfter.length > 0) listener.startedAt = Date.now()
  listener.cursor = id ?? listener.cursor
}

/** A stream that was closed while rows expired cannot resume. A client then forgets what it has, and starts again. */
const startAgain = (listener: Listener): void => {
  listener.refusedAfter.push(Date.now() - listener.startedAt)
  listener.updates.length = 0
  listener.cursor = undefined
}

/** Reads until the stream ends or `millis` have passed. After any error, the next connection continues. */
const stay = (scenario: Scenario, listener: Listener, via: string, millis: number) =>
  Effect.promise(async () => {
    const abort = new AbortController()
    let timer = setTimeout(() => abort.abort(), beginMillisMax)
    const reading = EventStream.read(scenario.fixture.datacenter(via).frontsUrl, {
      token: listener.person.token,
      cursor: listener.cursor,
      signal: abort.signal,
      onOpen: () => {
        clearTimeout(timer)
        timer = setTimeout(() => abort.abort(), millis)
      },
      take: (received) => take(listener, received)
    })
    // Errors, other refusals and the time limit have the same effect.
    if (await reading.catch(() => 0) === 410) startAgain(listener)
    clearTimeout(timer)
  })

/** Only the database tells whether a post has arrived. It does not answer while its datacenter is stopped. */
const noteRows = ({ fixture }: Scenario, listener: Listener) =>
  Effect.gen(function*() {
    const url = fixture.datacenter(listener.person.datacenter).env()?.DATABASE_URL
    if (url === undefined) return
    const rows = yield* Effect.provide(
      PgClient.PgClient.use((sql) => sql<{ id: string }>`
        SELECT id::text FROM posts WHERE is_remote(id) AND id >= (SELECT coalesce(max(rows_from), 0) FROM gossip_datacenters)`),
      PgClient.layer({ url: Redacted.make(url), maxConnections: 1 })
    )
    listener.stored ??= new Set()
    for (const { id } of rows) listener.stored.add(BigInt(id) as PostId)
  }).pipe(Effect.catchTag("SqlError", () => Effect.void))

/** Reads until the scope ends. Returns once the stream has started, so that all later events must arrive. */
export const start = (scenario: Scenario, person: Person, random: Seeded) =>
  Effect.gen(function*() {
    const listener: Listener = {
      person,
      updates: [],
      deletes: new Set(),
      notifications: [],
      cursor: undefined,
      startedAt: Date.now(),
      refusedAfter: [],
      stored: undefined
    }
    yield* Effect.forkScoped(Effect.repeat(noteRows(scenario, listener), Schedule.spaced(lookMillis)))
    const next = Effect.suspend(() => {
      const via = listener.cursor === undefined || random.chance(0.5)
        ? person.datacenter
        : random.pick(scenario.fixture.names)
      return stay(scenario, listener, via, stayMillisMin + random.int(stayMillisMax - stayMillisMin))
    })
    yield* Effect.forkScoped(Effect.forever(Effect.andThen(next, Effect.sleep(pauseMillis))))
    const begun = Effect.suspend(() =>
      listener.cursor === undefined ? violated("a stream starts", { person: person.name }) : Effect.void
    )
    yield* Effect.retry(begun, Schedule.upTo(Schedule.spaced("50 millis"), { duration: beginMillisMax }))
    return listener
  })

/**
 * The one exception of I9: the post's announcement was lost, and repair did not bring it before it was `rowMillis` old,
 * because the next faults lasted too long. Home then has it from its owner, but no stream does.
 */
const isLostForStreams = ({ fixture, oracle, people }: Scenario, { person, stored }: Listener, id: PostId): boolean => {
  const { datacenter } = people.find((one) => one.id === oracle.posts.get(id)!.author)!
  const millis = Snowflake.millisOf(id)
  return datacenter !== person.datacenter && millis <= (fixture.streamLostAt.get(datacenter) ?? 0) &&
    millis < Date.now() - rowMillis && stored?.has(id) === false
}

/** Checks that each existing post arrived once, and that a deletion arrived for each received post that was deleted. */
export const verify = (scenario: Scenario, listener: Listener) =>
  Effect.gen(function*() {
    const { deletes, notifications, person, refusedAfter, startedAt, updates } = listener
    const details = { person: person.name, datacenter: person.datacenter }
    if (refusedAfter.some((millis) => millis < rowMillis)) {
      yield* violated("a stream resumes while its rows are kept (I9)", { ...details, refusedAfter })
    }
    const again = [...updates, ...notifications].filter((id, n, all) => all.indexOf(id) !== n)
    if (again.length > 0) yield* violated("a resumed stream repeats nothing (I9)", { ...details, again })
    // Reposts may be missing: the post was in the timeline already, and is not sent twice.
    const missing = Oracle.home(scenario.oracle, person.id)
      .filter((id) => scenario.oracle.posts.get(id)!.repostOf === null && Snowflake.millisOf(id) >= startedAt)
      .filter((id) => !isLostForStreams(scenario, listener, id))
      .map(String).filter((id) => !updates.includes(id))
    if (missing.length > 0) {
      yield* violated("a resumed stream has no gap (I9)", {
        ...details,
        came: updates.length,
        missing: missing.map((id) => scenario.oracle.posts.get(BigInt(id)))
      })
    }
    const unended = updates.filter((id) => {
      const post = scenario.oracle.posts.get(BigInt(id))
      return post?.deleted === true && post.repostOf === null && !deletes.has(id)
    })
    if (unended.length > 0) {
      yield* violated("a stream reports the deletion of posts that it delivered (I3)", { ...details, unended })
    }
  })
