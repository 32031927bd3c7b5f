/** What the page remembers from one response to the next: the colour and mark of each runner, and which shards have moved. */
import { nameOf } from "@rookery/domain/cluster/ProcessNames"
import type { Cluster, Process } from "./View.ts"

export interface Scene {
  readonly cluster: Cluster
  /** The service worker has answered with its copy of the last response. */
  readonly isCopy: boolean
  /** By address. */
  readonly labels: ReadonlyMap<string, Label>
  /** By shard number minus one. */
  readonly shards: ReadonlyArray<Shard>
}

/** How the page shows a runner. */
export interface Label {
  /** Chooses its colour. It stays while the runner is listed. */
  readonly slot: number
  /** For its shards: its number, or a letter if it has only an address. */
  readonly mark: string
  readonly name: string
}

export interface Shard {
  /** Undefined while no runner has it. */
  readonly runner: string | undefined
  readonly lastRunner: string | undefined
  /** Set for some seconds after it has come from another runner. */
  readonly movedAt: number | undefined
}

const markMillis = 8_000

/** A to Z, then A2 and so on. */
const letterOf = (slot: number): string =>
  String.fromCodePoint(65 + slot % 26) + (slot < 26 ? "" : Math.floor(slot / 26) + 1)

const labelsOf = (runners: ReadonlyArray<Process>, before: Scene["labels"] | undefined): Scene["labels"] => {
  const taken = new Set(runners.map(({ address }) => before?.get(address)?.slot))
  let free = 0
  const freeSlot = (): number => {
    while (taken.has(free)) free++
    return free++
  }
  return new Map(
    runners.toSorted((a, b) => (a.number ?? 0) - (b.number ?? 0)).map((runner) => {
      const { address, number } = runner
      const known = before?.get(address)
      // Numbers come from Postgres, which may not have answered.
      if (known !== undefined && number === undefined) return [address, known]
      const slot = known?.slot ?? freeSlot()
      return [address, { slot, mark: number === undefined ? letterOf(slot) : `${number}`, name: nameOf(runner) }]
    })
  )
}

/** The runners among `processes`, in the order of their colours. */
export const runnersOf = (processes: ReadonlyArray<Process>, labels: Scene["labels"]) =>
  processes.filter(({ kind }) => kind !== "front")
    .map((process) => ({ process, label: labels.get(process.address)! }))
    .toSorted((a, b) => a.label.slot - b.label.slot)

export const next = (before: Scene | undefined, cluster: Cluster, now: number): Scene => {
  const isCopy = before?.cluster.at === cluster.at
  if (cluster.details === null) return { labels: new Map(), shards: [], ...before, cluster, isCopy }
  const runners = cluster.details.processes.filter(({ kind }) => kind !== "front")
  const owners = new Map(runners.flatMap(({ address, shards }) => shards.map((shard) => [shard, address])))
  const shards = Array.from({ length: cluster.details.shardCount }, (_, i): Shard => {
    const runner = owners.get(i + 1)
    const { lastRunner = runner, movedAt = -Infinity } = before?.shards[i] ?? {}
    const hasMoved = runner !== undefined && runner !== lastRunner
    return {
      runner,
      lastRunner: runner ?? lastRunner,
      movedAt: hasMoved ? now : now - movedAt < markMillis ? movedAt : undefined
    }
  })
  return { cluster, isCopy, shards, labels: labelsOf(runners, before?.labels) }
}
