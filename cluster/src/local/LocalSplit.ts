/** Does the operator's part of `rookery datacenters split` for a cell of a local site (docs/operations/growing.md). */
import * as Topology from "@rookery/config/Topology"
import { Effect, Latch, Schedule } from "effect"
import { cp, rm, symlink } from "node:fs/promises"
import { dirname, join } from "node:path"
import * as EmbeddedPostgres from "../servers/EmbeddedPostgres.ts"
import * as PostgresStandby from "../servers/PostgresStandby.ts"
import * as LocalCluster from "./LocalCluster.ts"
import type { LocalDatacenter, SharedParts } from "./LocalDatacenter.ts"
import * as MemberProcess from "./MemberProcess.ts"
import * as StateFile from "./StateFile.ts"

export interface Split {
  readonly shared: SharedParts
  /** It runs. */
  readonly from: LocalDatacenter
  /** The NATS servers know it already, but no topology does. */
  readonly to: LocalDatacenter
  /** Gives the new cell's entry of the topology to all cells. */
  readonly handOut: (entry: Topology.Datacenter) => Effect.Effect<void>
  /** Receives the lines of the command. */
  readonly onLine: (line: string) => void
}

/**
 * The command writes the files of a site into this folder. Only its new entry is used, since local cells reach each other
 * through proxies, and so each has a topology of its own.
 */
const writeSiteFolder = async ({ from, shared }: Split, folder: string): Promise<void> => {
  await cp(from.env()!["TOPOLOGY"]!, join(folder, "topology.json"))
  for (const { name } of shared.entries) {
    await StateFile.write(join(folder, name, "links.json"), shared.nats.get(name)!.credentials)
  }
}

const command = ({ from, onLine, to }: Split, topology: string, args: ReadonlyArray<string>, onStop = () => {}) => {
  // The lines about files, and the last ones, ask an operator for what happens by itself here.
  let isDone = false
  return MemberProcess.runToEnd({
    name: "split",
    program: LocalCluster.programOf({}),
    args: ["datacenters", "split", to.name, ...args],
    env: { ...from.env(), TOPOLOGY: topology },
    onLine: (line) => {
      if (line.startsWith("Stop all processes")) onStop()
      isDone ||= line.endsWith("Next:")
      if (!isDone && !line.includes(dirname(topology))) onLine(line)
    }
  }).pipe(Effect.scoped)
}

const splitOnStandby = Effect.fnUntraced(function*(split: Split, topology: string) {
  const { from, handOut, shared, to } = split
  const folder = join(to.folder, "postgres")
  yield* PostgresStandby.copy(from.postgres()!, folder)
  // Both halves use one media store.
  yield* Effect.tryPromise(() => symlink(from.env()!["MEDIA_FOLDER"]!, join(to.folder, "media")))
  const standby = yield* EmbeddedPostgres.start({ folder, settings: shared.postgresSettings })
  const { leafUrl, url } = shared.nats.get(to.name)!
  const args = ["--database", standby.url, "--nats", url, "--leaf", leafUrl, "--fronts", to.frontsUrl]
  const isHeld = Latch.makeUnsafe()
  const newEntry = Effect.map(Topology.load(topology), ({ datacenters }) => datacenters[shared.entries.length]).pipe(
    Effect.repeat({ until: (entry) => entry !== undefined, schedule: Schedule.spaced(100) })
  )
  const operate = Effect.gen(function*() {
    yield* isHeld.await
    yield* Effect.forEach(from.cluster()!.members(), ({ stop }) => stop, { concurrency: "unbounded" })
    yield* handOut((yield* newEntry)!)
  })
  yield* Effect.all([command(split, topology, args, () => isHeld.openUnsafe()), operate], { concurrency: 2 })
}, Effect.scoped)

/**
 * Stops the members of `from`, and ends when both halves may be started. After a failure it cancels the split, and returns
 * the error. It fails, and keeps all files, only if the split cannot be cancelled.
 */
export const run = Effect.fnUntraced(function*(split: Split) {
  const folder = join(split.from.folder, "split")
  const topology = join(folder, "topology.json")
  const remove = (path: string) => Effect.promise(() => rm(path, { recursive: true, force: true }))
  yield* Effect.promise(() => writeSiteFolder(split, folder))
  const error = yield* Effect.match(splitOnStandby(split, topology), {
    onSuccess: () => undefined,
    onFailure: (e) => e
  })
  if (error !== undefined) {
    yield* Effect.mapError(command(split, topology, ["--cancel"]), () => error)
    yield* remove(split.to.folder)
  }
  yield* remove(folder)
  return error
})
