/**
 * Runs of the whole-graph job, and their results: influence and community of each account.
 *
 * At most one run is open, and at most one is published. Each attempt gets a new id. So if two processes work on the
 * same run, only the later one can report and publish, and the other one learns that it was replaced.
 *
 * There is no lock. After `kill -9`, Postgres keeps a session's advisory lock until its current statement ends, and a
 * timeout would mistake a long step for a dead process. Attempts are limited and back off, since one that exhausts the
 * memory of its runner would do so on the next one too.
 */
import { Context, type Effect } from "effect"
import type { StoreError } from "../StoreError.ts"

/** Steps of a run, in order. */
export type GraphPhase = "reading" | "influence" | "communities" | "saving"

/** Parallel arrays, one item for each account. */
export interface GraphScores {
  /** Local numbers, ascending. */
  readonly accounts: Int32Array
  /** 1 on average. */
  readonly influence: Float32Array
  readonly community: Int32Array
}

export interface GraphResult {
  readonly accounts: number
  readonly edges: number
  readonly communities: number
  /** From -0.5 to 1. */
  readonly modularity: number
  readonly seconds: number
  /** Most memory that the computation held. */
  readonly memoryBytes: number
}

/** The run that waits, works, or has failed. */
export interface OpenGraphRun {
  /** Undefined before the first attempt. */
  readonly startedAt: Date | undefined
  readonly attempts: number
  readonly phase: GraphPhase
  /** Finished share of the phase, from 0 to 1. */
  readonly share: number
  /** Seconds since the process that works on it last reported. */
  readonly silentSeconds: number
  /** Why the last attempt failed. Undefined while one is running. */
  readonly problem: string | undefined
  /** No further attempt follows until somebody asks for a run again. */
  readonly givenUp: boolean
}

export interface PublishedGraphRun {
  readonly id: bigint
  readonly publishedAt: Date
  /** An operator imported the scores. Then only `accounts` and `communities` of the result are known. */
  readonly imported: boolean
  readonly result: GraphResult
}

export interface GraphRunStatus {
  readonly open: OpenGraphRun | undefined
  readonly published: PublishedGraphRun | undefined
}

export class GraphRunStore extends Context.Service<GraphRunStore, {
  readonly status: Effect.Effect<GraphRunStatus, StoreError>
  /** Asks for a run. Does nothing if one is waiting or working. */
  readonly request: Effect.Effect<void, StoreError>
  /**
   * Asks for a run if the last one started before `since`, in milliseconds since 1970. A database without accounts from
   * that time gets none.
   */
  readonly requestUnlessSince: (since: number) => Effect.Effect<void, StoreError>
  /**
   * Starts the next attempt of the open run, also if another process worked on it. Returns its id. Undefined if there
   * is nothing to do, or not yet: from the third attempt on there are pauses.
   */
  readonly claim: Effect.Effect<bigint | undefined, StoreError>
  /** Returns false if another attempt has replaced this one. */
  readonly report: (id: bigint, phase: GraphPhase, share: number) => Effect.Effect<boolean, StoreError>
  readonly fail: (id: bigint, problem: string) => Effect.Effect<void, StoreError>
  /**
   * Reads all follows as they are at one moment. `onEdges` gets pairs `follower, followee` of local numbers, and the
   * share that has been read. Returns the local numbers of suspended accounts. With `discard` it may use a replica.
   * It may then have to start again, and runs `discard` before each start.
   */
  readonly readEdges: (
    onEdges: (edges: Int32Array, share: number) => Effect.Effect<void>,
    discard?: Effect.Effect<void>
  ) => Effect.Effect<ReadonlyArray<number>, StoreError>
  /** Saves scores for an attempt. At most 20,000 accounts. Returns false if another attempt has replaced this one. */
  readonly save: (id: bigint, scores: GraphScores) => Effect.Effect<boolean, StoreError>
  /** Replaces the published result by that of this attempt. Returns false if another attempt has replaced this one. */
  readonly publish: (id: bigint, result: GraphResult) => Effect.Effect<boolean, StoreError>
  /** Deletes some scores of runs that are neither open nor published. Returns whether there are more. */
  readonly removeOld: Effect.Effect<boolean, StoreError>
}>()("rookery/store/GraphRunStore") {}
