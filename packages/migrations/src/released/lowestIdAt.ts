/**
 * The lowest id at `millis` (since 1970). A copy of domain/Snowflake.ts, since migrations import no code that may
 * change.
 */
export const lowestIdAt = (millis: number): bigint => BigInt(Math.max(0, millis - 1_735_689_600_000)) << 22n
