/** What the schedule of backups needs from the topology. */
import type { Configuration } from "@rookery/config/internal/Load"
import * as Topology from "@rookery/config/internal/Topology"
import { Effect } from "effect"

export const namesOf = ({ datacenters }: Configuration): ReadonlyArray<string> => datacenters.map(({ name }) => name)

/** Adds the cells that came while the process ran. The job `topology` reports a file that cannot be read. */
export const refresh = (started: Configuration): Effect.Effect<Configuration> =>
  Effect.match(Topology.load(started.topology), {
    onSuccess: ({ datacenters }) => ({ ...started, datacenters }),
    onFailure: () => started
  })

/** Makes a child process the same cell as this one. */
export const environmentOf = ({ dataDir, topology }: Configuration): Readonly<Record<string, string>> => ({
  DATA_DIR: dataDir,
  TOPOLOGY: topology
})
