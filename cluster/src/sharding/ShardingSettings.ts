/** Settings of `effect/cluster`, tuned so that users of a killed runner are served again within seconds. */
import { Duration, Option } from "effect"
import { RunnerAddress, type ShardingConfig } from "effect/cluster"
import * as LostShards from "./LostShards.ts"

/** Address and role of a process in the cluster. */
export interface Member {
  /** Where other members reach it. It is also its name in the cluster. */
  readonly host: string
  readonly port: number
  /** Where it listens, if that differs from `host`. */
  readonly listenHost?: string | undefined
  /** True for runners. Fronts are members without shards. */
  readonly holdsShards: boolean
  /** If set, the runner gets its shards only through `Handover.join`, which takes this long. */
  readonly handoverMillis?: number | undefined
}

export interface Knobs {
  /** Fixed for the life of a cluster. Prime, so that ids spread evenly. */
  readonly shardsPerGroup: number
  /** Maximum number of actors in one runner. Messages to further ones fail with `MailboxFull`. */
  readonly residentEntitiesMax: number
  /** An actor closes after being idle for this long. Effect checks about every 5 s. */
  readonly entityIdleMillis: number
  /**
   * How long a silent runner (paused, or without the database) keeps its shards, and how often it renews its locks. A
   * shorter time recovers sooner; a longer one tolerates longer pauses.
   */
  readonly lockExpirationMillis: number
  readonly lockRefreshMillis: number
  /** Interval at which members read who owns which shard. */
  readonly assignmentsMillis: number
  readonly healthCheckMillis: number
  /** Pause of the loop that acquires shards after an error, such as a restart of Postgres. */
  readonly pollMillis: number
}

/** The defaults of the settings, for tests and benches. */
export const defaultKnobs: Knobs = {
  shardsPerGroup: 127,
  residentEntitiesMax: 100_000,
  entityIdleMillis: 30_000,
  lockExpirationMillis: 6000,
  lockRefreshMillis: 2000,
  assignmentsMillis: 500,
  healthCheckMillis: 1000,
  pollMillis: 1000
}

type Config = ShardingConfig.ShardingConfig["Service"]

/** Settings that a single process and a cluster share. */
const common = (knobs: Knobs): Partial<Config> => ({
  shardsPerGroup: knobs.shardsPerGroup,
  maxResidentEntities: knobs.residentEntitiesMax,
  entityMaxIdleTime: knobs.entityIdleMillis,
  entityTerminationTimeout: LostShards.terminationTimeout,
  // It costs 4 µs a message and only helps tests.
  simulateRemoteSerialization: false
})

/** For a single process, which need not look for other runners' shards. */
export const singleProcessConfig = (knobs: Knobs): Partial<Config> => ({
  ...common(knobs),
  runnerAddress: Option.some(RunnerAddress.make("one-process", 1)),
  entityMessagePollInterval: "1 hour",
  entityReplyPollInterval: "1 hour",
  refreshAssignmentsInterval: "1 hour",
  sendRetryInterval: "20 millis"
})

/** For a member of a cluster. Every interval here is part of the time from `kill -9` to the next answer. */
export const clusterConfig = (knobs: Knobs, member: Member): Partial<Config> => ({
  ...common(knobs),
  runnerAddress: Option.some(RunnerAddress.make(member.host, member.port)),
  runnerListenAddress: Option.some(RunnerAddress.make(member.listenHost ?? member.host, member.port)),
  assignedShardGroups: member.holdsShards ? ["default"] : [],
  shardLockExpiration: knobs.lockExpirationMillis,
  shardLockRefreshInterval: knobs.lockRefreshMillis,
  // `ShardingClock` recognises this object.
  refreshAssignmentsInterval: Duration.millis(knobs.assignmentsMillis),
  runnerHealthCheckInterval: knobs.healthCheckMillis,
  entityMessagePollInterval: knobs.pollMillis,
  sendRetryInterval: "25 millis"
})
