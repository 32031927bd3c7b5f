/** What the page remembers from one response to the next: the letter of each runner, and which shards have moved. */
import type { Cluster } from "./View.ts"

export interface Scene {
  readonly cluster: Cluster
  /** The service worker has answered with its copy of the last response. */
  readonly isCopy: boolean
  /** The number that gives a runner its letter and colour, by address. It stays while the runner is listed. */
  readonly slots: ReadonlyMap<string, number>
  /** By shard number minus one. */
  readonly shards: ReadonlyArray<Shard>
}

export interface Shard {
  /** Undefined while no runner has it. */
  readonly runner: string | undefined
  readonly lastRunner: string | undefined
  /** Set for some seconds after it has come from another runner. */
  readonly movedAt: number | undefined
}

const markMillis = 8_000

const slotsOf = (addresses: ReadonlyArray<string>, before: Scene["slots"] | undefined): Scene["slots"] => {
  const slots = new Map([...before ?? []].filter(([address]) => addresses.includes(address)))
  const taken = new Set(slots.values())
  let free = 0
  for (const address of addresses.filter((one) => !slots.has(one))) {
    while (taken.has(free)) free++
    slots.set(address, free++)
  }
  return slots
}

export const next = (before: Scene | undefined, cluster: Cluster, now: number): Scene => {
  const isCopy = before?.cluster.at === cluster.at
  if (cluster.details === null) return { slots: new Map(), shards: [], ...before, cluster, isCopy }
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
  return { cluster, isCopy, shards, slots: slotsOf(runners.map(({ address }) => address), before?.slots) }
}

/** A to Z, then A2 and so on. */
export const letterOf = (slot: number): string =>
  String.fromCodePoint(65 + slot % 26) + (slot < 26 ? "" : Math.floor(slot / 26) + 1)
