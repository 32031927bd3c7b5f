/** Keeps `restore` from putting the backup of one datacenter in the place of another. */
import type { Configuration } from "@rookery/config/Load"
import type { Layout, Rows } from "@rookery/store/backup/Layout"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { AdminError } from "../AdminError.ts"

export const table = "gossip_datacenters"

/** The name of a backup's datacenter, from its rows of `table`. Undefined for a server that was alone. */
export const nameIn = (layout: Layout, batches: ReadonlyArray<Rows>): string | undefined => {
  const columns = layout.tables.find(({ name }) => name === table)?.columns ?? []
  const rows = batches.flatMap(({ json }) => JSON.parse(json) as Array<Array<string>>)
  // Postgres writes true as "t" or "true".
  return rows.find((row) => row[columns.indexOf("own")]!.startsWith("t"))?.[columns.indexOf("name")]
}

/** How many datacenters a backup knows, from its rows of `table`. */
export const countIn = (batches: ReadonlyArray<Rows>): number =>
  batches.flatMap(({ json }) => JSON.parse(json) as Array<unknown>).length

/** Fails if this cell was split after the backup. No server would start on the restored database. */
export const requireAfterSplits = (known: number, { datacenter, datacenters }: Configuration) => {
  const half = datacenters.slice(known).find(({ splitFrom }) => splitFrom?.name === datacenter)
  return half === undefined ? Effect.void : Effect.fail(
    new AdminError({
      message: `this backup is from before ${half.name} was split from ${datacenter}: choose a later one`
    })
  )
}

/** By the settings, or by the header of a scheduled backup. */
export const isOneOfSeveral = (cell: { readonly datacenters: ReadonlyArray<unknown> } | undefined): boolean =>
  cell !== undefined && cell.datacenters.length > 1

const refuse = (owner: string | undefined, conflict: string) =>
  new AdminError({
    message:
      `this is a backup of ${owner === undefined ? "a server that was alone" : `the datacenter ${owner}`}, but ` +
      `${conflict}: choose another file, or other settings`
  })

/** A server that was alone has become the first datacenter. */
export const requireSettings = (owner: string | undefined, { datacenter, datacenters, links }: Configuration) =>
  links === undefined || datacenter === (owner ?? datacenters[0]!.name)
    ? Effect.void
    : Effect.fail(refuse(owner, `DATACENTER is ${datacenter}`))

/** The datacenter that the database belongs to. Undefined if it is empty, or that of a server that is alone. */
export const ofDatabase = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  if ((yield* sql`SELECT WHERE to_regclass(${table}) IS NOT NULL`).length === 0) return undefined
  const [own] = yield* sql<{ name: string; number: number }>`SELECT name, number FROM gossip_datacenters WHERE own`
  return own
})

/** The other cells of this site, whose data a backup of this one lacks. */
export const otherCells = ({ datacenter, datacenters }: Configuration): ReadonlyArray<string> => {
  const { site } = datacenters.find(({ name }) => name === datacenter)!
  return datacenters.flatMap((one) =>
    site !== undefined && one.site === site && one.name !== datacenter ? one.name : []
  )
}

/** Fails if the database is that of another datacenter, also if the settings name none. */
export const requireDatabase = Effect.fnUntraced(function*(owner: string | undefined) {
  const own = yield* ofDatabase
  if (own === undefined || (owner === undefined ? own.number === 0 : own.name === owner)) return
  return yield* refuse(owner, `the database belongs to ${own.name}`)
})
