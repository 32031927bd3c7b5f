/** Tells what the running processes and the other datacenters understand (`FeatureLevels.ts` in `domain`). */
import * as FeatureLevels from "@rookery/domain/releases/FeatureLevels"
import { Cache, Context, Effect, Exit } from "effect"
import { SqlClient, type Statement } from "effect/sql"
import { operations, type Stored } from "../db/Statement.ts"

export interface Levels {
  /** The lowest level of this datacenter's running processes, and of this program. */
  readonly here: number
  /** The lowest level of this datacenter and of `others`. */
  readonly everywhere: number
  /** Names of the running processes whose level is below this program's. */
  readonly behind: ReadonlyArray<{ readonly name: string; readonly level: number }>
  /** The level that each other datacenter said last. One that has never answered is left out, so that adding a cell turns nothing off. */
  readonly others: ReadonlyArray<{ readonly name: string; readonly level: number }>
}

/** How old the answers of `allHere` and `allEverywhere` may be. */
const freshMillis = 1_000

/** The condition that every running process of this datacenter has the feature, for a statement that depends on it. */
export const allHereSql = (sql: SqlClient.SqlClient, feature: FeatureLevels.Feature): Statement.Fragment =>
  sql`processes_have_level(${FeatureLevels.features[feature]}::int)`

/** The same for all datacenters, as SQL that a statement evaluates once. */
export const allEverywhereSql = (feature: FeatureLevels.Feature): string => {
  const level = FeatureLevels.features[feature]
  return `(SELECT processes_have_level(${level}) AND NOT EXISTS (
    SELECT FROM gossip_datacenters JOIN datacenter_levels USING (number) WHERE NOT own AND level < ${level}))`
}

const read = Effect.fnUntraced(function*(sql: SqlClient.SqlClient) {
  // A holder is the name of its process, a slash and a random part.
  const behind = yield* sql<Levels["behind"][number]>`
    SELECT regexp_replace(holder, '/[^/]*$', '') AS name, level FROM process_levels()
    WHERE level < ${FeatureLevels.current}::int ORDER BY level, holder`
  const others = yield* sql<Levels["others"][number]>`
    SELECT name, level FROM gossip_datacenters JOIN datacenter_levels USING (number) WHERE NOT own ORDER BY number`
  const here = behind[0]?.level ?? FeatureLevels.current
  const levels: Levels = {
    here,
    everywhere: Math.min(here, ...others.map(({ level }) => level)),
    behind,
    others
  }
  return levels
})

export const make = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const store = operations("FeatureLevelStore", {
    read: read(sql),
    /** Saves the level that another datacenter has said. Writes nothing if it is the same. */
    saveOther: (datacenter: number, level: number) =>
      Effect.asVoid(sql`
        INSERT INTO datacenter_levels SELECT ${datacenter}::smallint, ${level}::smallint EXCEPT SELECT * FROM datacenter_levels
        ON CONFLICT (number) DO UPDATE SET level = excluded.level`)
  })
  const recent = yield* Cache.makeWith(() => store.read, {
    capacity: 1,
    timeToLive: (exit) => Exit.isSuccess(exit) ? freshMillis : 0
  })
  const all = (lowestOf: (levels: Levels) => number) => (feature: FeatureLevels.Feature): Stored<boolean> =>
    Effect.map(Cache.get(recent, undefined), (levels) => FeatureLevels.has(lowestOf(levels), feature))
  return {
    ...store,
    /** Whether every running process of this datacenter has the feature. */
    allHere: all(({ here }) => here),
    /** Whether every running process of every datacenter that has ever answered has the feature. */
    allEverywhere: all(({ everywhere }) => everywhere)
  }
})

export class FeatureLevelStore
  extends Context.Service<FeatureLevelStore>()("rookery/store/FeatureLevelStore", { make })
{}
