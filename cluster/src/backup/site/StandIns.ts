/**
 * No command reaches the embedded Postgres of a stopped cell on another machine. So `site restore` restores that cell
 * into a local folder, the stand-in, which the operator then copies to the cell's machine.
 */
import { Effect } from "effect"
import { resolve, sep } from "node:path"
import { AdminError } from "../../admin/AdminError.ts"
import * as Derive from "../../programs/Derive.ts"
import type { Cell } from "./Cells.ts"

/** Probes the cell's fronts, since the lock in the cell's database is out of reach. */
export const requireStopped = Effect.fnUntraced(function*({ configuration: { datacenters }, name }: Cell) {
  for (const url of datacenters.find((one) => one.name === name)!.fronts ?? []) {
    const answers = yield* Effect.promise(() =>
      fetch(new URL("/health", url), { signal: AbortSignal.timeout(5_000) }).then(
        async (response) => response.ok && await response.text() === "OK"
      ).catch(() => false)
    )
    if (answers) return yield* new AdminError({ message: `cell ${name}: it runs at ${url}: stop it first` })
  }
})

/** What is left for the operator to do. */
export const stepsOf = ({ configuration, isStandIn, name }: Cell, isNatsEmptied: boolean): ReadonlyArray<string> => {
  if (isStandIn !== true) return []
  const dataDir = resolve(configuration.dataDir)
  const media = Derive.mediaPlace(configuration)
  const also = media.kind === "folder" && !media.folder.startsWith(dataDir + sep) ? `, and ${media.folder} too` : ""
  return [
    `${name}: copy ${dataDir} to its machine in place of its DATA_DIR${also}. Then delete postgres and media in the folder here`,
    ...isNatsEmptied ? [] : [`${name}: its NATS server did not answer: start it with an empty store_dir`],
    `${name}: if it has a Redis, empty that`
  ]
}
