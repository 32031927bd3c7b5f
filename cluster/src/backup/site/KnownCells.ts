/** What the schedule of backups needs from the topology. */
import type { Configuration } from "@rookery/config/Load"
import * as Topology from "@rookery/config/Topology"
import { Effect } from "effect"

export const namesOf = ({ datacenters }: Configuration): ReadonlyArray<string> => datacenters.map(({ name }) => name)

/** Reloads the topology, to include cells that were added since the start. The job `topology` reports errors. */
export const refresh = (started: Configuration): Effect.Effect<Configuration> =>
  Effect.match(Topology.load(started.topology), {
    onSuccess: ({ datacenters }) => ({ ...started, datacenters }),
    onFailure: () => started
  })

/** The environment that makes a child process work on this process's cell. */
export const environmentOf = ({ dataDir, topology }: Configuration): Readonly<Record<string, string>> => ({
  DATA_DIR: dataDir,
  TOPOLOGY: topology
})
