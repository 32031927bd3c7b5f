/** A response of `GET /api/x/admin/cluster` for a cluster larger than one machine can run. */
import * as Advice from "@rookery/domain/cluster/Advice"
import * as ClusterView from "@rookery/domain/cluster/ClusterView"
import { Schema } from "effect"

const shardCount = 127

const figuresOf = (n: number, isRunner: boolean) => ({
  version: "0.6.0",
  seconds: 10,
  load: (12 + n * 7 % 40) / 100,
  needed: (12 + n * 7 % 40) / 60,
  memory_bytes: 410_000_000 + n * 13_000_000,
  requests_per_second: 1_200 + n * 31,
  streams: 9_000,
  bus_messages_per_second: 300,
  full_mailboxes_per_second: 0,
  pool_waiters: 0,
  lags: [],
  slow_routes: isRunner || n > 2 ? [] : [
    { route: "GET /api/v1/accounts/:id/statuses", requests: 2, seconds_max: 3, seconds: { front: 1, postgres: 3 } }
  ],
  runner: !isRunner ? null : {
    actors: { author: 1_200 + n, post_owner: 256, user_timeline: 81_000 + n, session: 12_400 + n },
    timelines: 81_000 + n,
    timelines_max: 100_000,
    deliveries_per_second: 52_000 + n * 911,
    reads_per_second: 900,
    postgres_share: 0.02 + n / 500,
    timeline_loads_per_second: 5,
    timeline_evictions_per_second: 0,
    graph_loads_per_second: 0,
    graph_share: 0.4
  }
})

export interface Shape {
  readonly cells: number
  readonly runners: number
  /** The cell whose details are wanted. */
  readonly cell?: string | null
  /** Whether only the first cell has lost its link to the third. */
  readonly hasDetour?: boolean
}

/** The third cell is cut off, and the second has a runner that does not report. */
export const clusterOf = ({ cell: wanted, cells, hasDetour = false, runners }: Shape) => {
  const names = Array.from({ length: cells }, (_, i) => `cell-${i + 1}`)
  const [cell, cut] = [wanted ?? names[0], names[2]]
  const detailsOf = (name: string) => {
    const number = names.indexOf(name) + 1
    const process = (kind: string, n: number) => {
      const isOld = name === names[1] && kind === "runner" && n === 1
      const all = Array.from({ length: kind === "runner" ? shardCount : 0 }, (_, i) => i + 1)
      return {
        address: `10.0.${number}.${(kind === "runner" ? 20 : 10) + n}:34431`,
        kind,
        health: isOld ? "not_reporting" : "healthy",
        shards: all.filter((shard) => (shard * shard * 31 + shard * 17) % 1_009 % runners === n),
        figures: isOld ? null : figuresOf(n + number, kind === "runner")
      }
    }
    return {
      shard_count: shardCount,
      processes: [
        ...Array.from({ length: 3 }, (_, n) => process("front", n)),
        ...Array.from({ length: runners }, (_, n) => process("runner", n))
      ],
      servers: [
        { name: "Postgres", health: "healthy", version: "18.1", connections: { open: 130, active: 9, max: 300 } },
        { name: "Redis", health: "healthy", version: "8.0.2", operations_per_second: 4_100, memory_bytes: 9e8 },
        { name: "NATS", health: "healthy", version: "2.10.27", operations_per_second: 3_300 }
      ],
      links: names.filter((other) => other !== name).map((other, i) =>
        other === cut
          ? { cell: other, cut_seconds: 42, lag_seconds: null, incoming: null, outgoing: 1_250 }
          : { cell: other, cut_seconds: null, lag_seconds: 0.011 + i / 400, incoming: i % 3, outgoing: 0 }
      ),
      pulled: { count: 14, largest: [{ id: "7", username: "weather", followers: 120_000 }] }
    }
  }
  const summaryOf = (name: string) =>
    Advice.summaryOf({
      ...detailsOf(name),
      shardCount,
      cutOffFrom: cut === undefined || (hasDetour && name !== names[0]) ? [] : [cut]
    })
  return Schema.decodeUnknownSync(ClusterView.Cluster)({
    at: new Date().toISOString(),
    cells: names.map((name) =>
      name === cut ? { name, health: "silent", summary: null } : { name, health: "healthy", summary: summaryOf(name) }
    ),
    cell,
    details: cell === cut ? null : detailsOf(cell)
  })
}
