/** Port for minting ids. */
import { Clock, Context, Effect, Option, Schema } from "effect"

/**
 * No id could be minted in time. Nothing was changed, so the caller may retry. `blockFull`: all machine ids of the
 * datacenter are leased. `leaseUnproven`: the lease store does not answer.
 */
export class IdsUnavailable extends Schema.TaggedError<IdsUnavailable>()("IdsUnavailable", {
  reason: Schema.Literals(["blockFull", "leaseUnproven"])
}) {
  override get message(): string {
    return this.reason === "blockFull"
      ? "all machine ids of this datacenter are in use: stop processes that are not needed, or give the datacenter more machine ids in TOPOLOGY"
      : "this process could not prove to the database that its machine id is still its own"
  }
}

/** Maximum number of ids in one call. More is a defect. */
export const idsPerCallMax = 100_000

export class IdSource extends Context.Service<IdSource, {
  /** Returns an id above all ids that this process minted before. Waits a few seconds at most. */
  readonly mint: Effect.Effect<bigint, IdsUnavailable>
  /** Returns `count` ascending ids. Other callers may get ids between them. */
  readonly mintMany: (count: number) => Effect.Effect<Array<bigint>, IdsUnavailable>
  /** Milliseconds by which new ids are ahead of the clock (clock/IdLead.ts). Without it, they never are. */
  readonly leadMillis?: () => number
  /** The time of new ids. Infinite while it is unknown. Without it, ids have the time of this process. */
  readonly timeMillis?: () => number
}>()("rookery/store/IdSource") {}

/** The lead of this process's ids, without a statement. 0 if it mints none. */
export const leadMillis: Effect.Effect<number> = Effect.map(
  Effect.serviceOption(IdSource),
  (ids) => Option.getOrUndefined(ids)?.leadMillis?.() ?? 0
)

/** The time of new ids, without a statement. */
export const idTime: Effect.Effect<number> = Effect.flatMap(Effect.serviceOption(IdSource), (source) => {
  const time = Option.getOrUndefined(source)?.timeMillis?.() ?? Infinity
  return time < Infinity
    ? Effect.succeed(time)
    : Effect.zipWith(Clock.currentTimeMillis, leadMillis, (now, lead) => now + lead)
})
