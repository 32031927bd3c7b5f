/** Fills timelines in Redis up to their limit, before a measurement. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import type * as RespClient from "./RespClient.ts"
import type { Way } from "./TimelinesInRedis.ts"

/** Entries in one write, about 2 MB. */
const entriesAtOnce = 40_000
const dayMillis = 86_400_000

/** Returns the key of a reader's timeline. */
export const timelineOf = (reader: number): string => `t:${reader}`

/** Returns the `i`th id after `millis`, as if many machines had made them. */
export const idAt = (millis: number, i: number): string => String(Snowflake.make(millis, 1 + (i >> 12), i & 4095))

/** Writes each timeline separately, as feed servers do. Deliveries to timelines made with COPY cost about 10 % more. */
export const fillTimelines = async (client: RespClient.RespClient, way: Way, timelines: number): Promise<void> => {
  const start = Date.now() - dayMillis
  const fill = way.fill(Array.from({ length: way.entries }, (_, i) => idAt(start, i)))
  const atOnce = Math.ceil(entriesAtOnce / way.entries)
  for (let reader = 0; reader < timelines; reader += atOnce) {
    const keys = Array.from({ length: Math.min(atOnce, timelines - reader) }, (_, i) => timelineOf(reader + i))
    await client.send(Buffer.from(keys.map(fill).join(""), "latin1"), keys.length)
  }
}
