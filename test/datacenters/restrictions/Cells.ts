/** Three cells in this process, with a front each, whose channels a test can stop. */
import { assert, inject } from "@effect/vitest"
import * as Accounts from "@rookery/cluster/admin/Accounts"
import * as Positions from "@rookery/datacenters/messages/Positions"
import { Effect, References, Scope } from "effect"
import { clientOf, rows } from "../answers/Site.ts"
import * as EventStream from "../EventStream.ts"
import * as Channels from "../inProcess/Channels.ts"
import * as Deployment from "../inProcess/Deployment.ts"
import * as Fronts from "../inProcess/Fronts.ts"
import * as People from "../People.ts"
import * as Machines from "../splitData/Machines.ts"

/** Every private text has this word. */
export const secret = "xyzzyplugh"

export const week = 7 * 86_400_000

/** Switches the rule off: the cell believes that it has all restrictions of the others already. */
export const switchRuleOff = (cell) =>
  rows(
    cell,
    `INSERT INTO replicated_cursors SELECT number, t.name, 0, 1::bigint << 62
     FROM gossip_datacenters, unnest('{${Positions.tables.join()}}'::text[]) AS t (name) WHERE NOT own
     ON CONFLICT (datacenter, table_name) DO UPDATE SET complete_to = excluded.complete_to`
  )

export const holds = (cell, condition) =>
  People.until(`${cell.name}: ${condition}`, rows(cell, `SELECT WHERE ${condition}`), ({ length }) => length > 0)

/** With `isSplitLater`, `east` has the people of `south` until `split` is called. */
export const start = Effect.fnUntraced(function*(
  { rowMillis = week, isSplitLater = false, datacenters = isSplitLater ? 2 : 3, ...options } = {}
) {
  const [channels, machines] = [Channels.make(), Machines.make()]
  const deployment = yield* Deployment.make({
    postgresUrl: inject("postgresUrl"),
    seed: 1,
    datacenters,
    network: channels.network,
    gossip: { rowMillis },
    ...isSplitLater && { hasRoom: true, accountMachines: machines.of },
    ...options
  })
  const { all, network } = deployment
  const everywhere = (condition) => Effect.forEach(all, (cell) => holds(cell, condition))
  const urls = new Map()
  /** The front ends when its cell stops. */
  const serve = (cell, more?) =>
    Effect.map(Scope.provide(Fronts.serve(cell, more), cell.running().scope), (url) => urls.set(cell, url).get(cell))
  yield* Effect.forEach(all, (cell) => serve(cell))
  yield* everywhere(`(SELECT count(*) FROM datacenter_levels) = ${datacenters - 1}`)

  let count = 0
  const [east, west, south = { name: "south" }] = all
  /** Runs something that makes an account or a group for this cell. */
  const placing = (cell, effect) => machines.placing(cell === south, effect)
  const join = Effect.fnUntraced(function*(cell, role?) {
    const [name, host] = [`${cell.name}${++count}`, urls.has(cell) ? cell : east]
    const person = yield* placing(cell, People.soon(`${name} signs up`, People.signUp(urls.get(host), name)))
    if (role === undefined) return clientOf(person)
    yield* host.run(Accounts.setRole(name, role))
    return clientOf({ ...person, token: yield* host.run(Accounts.token(name, "")) })
  })

  /** Splits `east`, and gives these people their new fronts. All must have settled. */
  const split = Effect.fnUntraced(function*(people) {
    all[2] = Object.assign(south, yield* deployment.split(east, machines.handOver()))
    for (const cell of [east, south]) yield* serve(cell)
    for (const person of people) {
      const cell = all.find(({ name }) => person.name.startsWith(name))
      Object.assign(person, clientOf({ ...person, frontsUrl: urls.get(cell) }))
    }
    yield* everywhere("(SELECT count(*) FROM datacenter_levels) = 2")
  })

  /** Waits until all changes are sent, applied and delivered, and all tables are copied. */
  const settle = Effect.gen(function*() {
    yield* everywhere("NOT EXISTS (SELECT FROM gossip_outbox)")
    for (const origin of all) {
      const positions = yield* rows(
        origin,
        "SELECT name, position::text FROM replicated_positions() WHERE position > 0"
      )
      for (const reader of all.filter((other) => other !== origin)) {
        const link = Effect.sync(() => reader.running().replication.links.state(origin.name))
        yield* People.until(`${reader.name} has read ${origin.name}`, link, ({ pending }) => pending === 0)
        for (const { name, position } of positions) {
          const column = Positions.tables.includes(name) ? "least(position, complete_to)" : "position"
          const cursor = `SELECT ${column} FROM replicated_cursors WHERE datacenter = ${origin.number}`
          yield* holds(reader, `(${cursor} AND table_name = '${name}') >= ${position}`)
        }
      }
    }
    const queues = ["gossip_outbox", "gossip_waiting", "waiting_markings", "backfills", "outbox"]
    yield* everywhere(queues.map((table) => `NOT EXISTS (SELECT FROM ${table})`).join(" AND "))
  })

  // An answer to a change is a change too.
  return {
    ...channels,
    deployment,
    network,
    east,
    west,
    south,
    join,
    placing,
    split,
    serve,
    settle: Effect.andThen(settle, settle)
  }
})

export const run = (story, options?) => () =>
  Effect.flatMap(start(options), Effect.fnUntraced(story)).pipe(
    Effect.scoped,
    Effect.provideService(References.MinimumLogLevel, "Error")
  )

export const listen = (person) => EventStream.listen(person, "/api/v1/streaming/user")

export const receives = (stream, text) =>
  People.until(`an event with ${text}`, stream, (events) => events.some(({ data }) => data.includes(text)))

/** Fails if a read of the person has a private text. An unavailable post may give 503. */
export const findsNothing = Effect.fnUntraced(function*(person, post, ...morePaths) {
  const paths = [
    `/v1/statuses/${post.id}`,
    `/v1/statuses/${post.id}/history`,
    `/v1/accounts/${post.account.id}/statuses`,
    "/v1/timelines/home",
    "/v1/notifications",
    "/v1/conversations",
    ...morePaths
  ]
  for (const path of paths) assert.notInclude(JSON.stringify(yield* person.call(path)), secret, path)
})

/** Makes a private group, and waits until these people are its members. */
export const privateGroup = Effect.fnUntraced(function*(cells, owner, members, joining = "open") {
  const group = yield* owner.send("POST", "/x/groups", {
    username: `${owner.name}_club`,
    visibility: "private",
    joining
  })
  yield* cells.settle
  for (const member of members) yield* member.send("POST", `/x/groups/${group.id}/join`)
  yield* cells.settle
  return { id: group.id, path: `/x/groups/${group.id}` }
})
