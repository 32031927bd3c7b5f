/** Reads `/api/x/stream` continuously, at changing fronts. Each connection resumes after the last event. */
import type { PostId } from "@rookery/domain/internal/ids/Ids"
import * as Snowflake from "@rookery/domain/internal/ids/Snowflake"
import * as Oracle from "@rookery/testkit/internal/Oracle"
import type { Seeded } from "@rookery/testkit/internal/Seeded"
import { Effect, Schedule } from "effect"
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
}

const stayMillisMin = 1_000
const stayMillisMax = 6_000
const pauseMillis = 200
/** Limit for a front that waits for an unreachable datacenter. */
const beginMillisMax = 20_000

/** Events without a name only update the cursor. */
const take = (listener: Listener, { data, event, id }: EventStream.Received): void => {
  const idIn = () => (JSON.parse(data) as { readonly id: string }).id
  if (event === "update") listener.updates.push(idIn())
  if (event === "notification") listener.notifications.push(idIn())
  if (event === "delete") listener.deletes.add(data)
  if (listener.cursor === undefined && listener.refusedAfter.length > 0) listener.startedAt = Date.now()
  listener.cursor = id ?? listener.cursor
}

/** A stream that was away while rows expired cannot resume. A client then forgets what it has, and starts again. */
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
      refusedAfter: []
    }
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
 * Repair brings a post whose announcement was lost only until it is `rowMillis` old, and the next fault may last longer.
 * Home then has it from its owner, but no stream does.
 */
const mayHaveNoRow = ({ fixture, oracle, people }: Scenario, reader: Person, id: PostId): boolean => {
  const { datacenter } = people.find((person) => person.id === oracle.posts.get(id)!.author)!
  return datacenter !== reader.datacenter && Snowflake.millisOf(id) <= (fixture.streamLostAt.get(datacenter) ?? 0)
}

/** Checks that each existing post arrived once, and that a deletion arrived for each received post that was deleted. */
export const verify = (
  scenario: Scenario,
  { deletes, notifications, person, refusedAfter, startedAt, updates }: Listener
) =>
  Effect.gen(function*() {
    const details = { person: person.name, datacenter: person.datacenter }
    if (refusedAfter.some((millis) => millis < rowMillis)) {
      yield* violated("a stream resumes while its rows are kept (I9)", { ...details, refusedAfter })
    }
    const again = [...updates, ...notifications].filter((id, n, all) => all.indexOf(id) !== n)
    if (again.length > 0) yield* violated("a resumed stream repeats nothing (I9)", { ...details, again })
    // Reposts may be missing: the post was in the timeline already, and is not sent twice.
    const missing = Oracle.home(scenario.oracle, person.id)
      .filter((id) => scenario.oracle.posts.get(id)!.repostOf === null && Snowflake.millisOf(id) >= startedAt)
      .filter((id) => !mayHaveNoRow(scenario, person, id))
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
