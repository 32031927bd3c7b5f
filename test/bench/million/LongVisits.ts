/** The CPU time of a visit with ten reads: three pages of Home, two threads, the notifications, and four polls. */
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { microsOf } from "../harness/ProcessCpu.ts"
import type { Table } from "../harness/Table.ts"
import * as Scripts from "../load/Scripts.ts"
import type { People } from "./People.ts"
import type { Server } from "./Server.ts"

/** Together they outlast a front's caches. */
const polls = { count: 4, everySeconds: 15 }
const pace = { atOnce: 4 }

/** Microseconds of one visit, by process. The time between its requests does not count. */
export interface LongVisit {
  readonly reading: Readonly<Record<string, number>>
  readonly polls: ReadonlyArray<Readonly<Record<string, number>>>
}

export const measure = Effect.fnUntraced(function*(server: Server, people: People, count: number, seed: number) {
  const random = Seeded.make(seed)
  const visitors = [...new Set(Array.from({ length: count }, () => people.anyActive(random)))]
  const newest = new Map<number, string>()
  const costOf = Effect.fnUntraced(function*(script: Scripts.Script<unknown>) {
    const before = yield* server.cpu
    yield* Scripts.run(server.port, visitors, pace, script)
    return microsOf(before, yield* server.cpu, visitors.length)
  })
  const reading = yield* costOf(async (send, person) => {
    const statuses = await Scripts.readHome(send, 3)
    newest.set(person, statuses[0]?.id ?? "1")
    for (const status of Seeded.shuffled(random, statuses).slice(0, 2)) {
      await send(`/api/v1/statuses/${(status.reblog ?? status).id}/context`)
    }
    await send("/api/v2/notifications?limit=20")
  })
  const poll = costOf((send, person) => send(`${Scripts.homePath}&since_id=${newest.get(person)}`))
  return {
    reading,
    polls: yield* Effect.replicateEffect(Effect.delay(poll, polls.everySeconds * 1_000), polls.count)
  } satisfies LongVisit
})

const millisOf = (...parts: LongVisit["polls"]): number =>
  parts.flatMap((micros) => Object.values(micros)).reduce((a, b) => a + b) / 1_000

export const tableOf = (
  all: ReadonlyArray<{ readonly name: string; readonly long: ReadonlyArray<LongVisit> }>
): Table => ({
  title: "CPU time of a long visit in ms, with Postgres",
  columns: ["", "three pages, two threads, notifications", `${polls.count} polls`, "together"],
  rows: all.flatMap(({ long, name }) =>
    long.map((one) => [name, millisOf(one.reading), millisOf(...one.polls), millisOf(one.reading, ...one.polls)])
  )
})
