/** Port for minting ids. */
import type { Wanted } from "@rookery/domain/ids/IdGenerator"
import { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Clock, Context, Effect, Option, Order, Schema } from "effect"

/**
 * No id could be minted in time. Nothing was changed, so the caller may retry. `blockFull`: all machine ids of the
 * datacenter are leased. `leaseUnproven`: the lease store does not answer.
 */
export class IdsUnavailable extends Schema.TaggedError<IdsUnavailable>()("IdsUnavailable", {
  reason: Schema.Literals(["blockFull", "leaseUnproven"])
}) {
  override get message(): string {
    return this.reason === "blockFull"
      ? "all machine ids of this datacenter are in use: stop processes that are not needed"
      : "this process could not prove to the database that its machine id is still its own"
  }
}

/** Maximum number of ids in one call. More is a defect. */
const idsPerCallMax = 100_000

/** The machine numbers that belong to accounts, and not to processes (decision 217). */
export interface AccountMachines {
  readonly numbers: ReadonlyArray<number>
  /** False beside a process of the previous release, which would give an account's posts another number. */
  readonly takeAccounts: boolean
}

export const noAccountMachines: AccountMachines = { numbers: [], takeAccounts: false }

export const machineForNewAccount = ({ numbers, takeAccounts }: AccountMachines): Wanted =>
  takeAccounts ? numbers[Math.floor(Math.random() * numbers.length)] : undefined

/** The machine of an account's posts and pictures. Undefined if the account has the number of a process. */
export const machineOfAccount = ({ numbers }: AccountMachines, account: AccountId): Wanted =>
  numbers.includes(Snowflake.machineOf(account)) ? Snowflake.machineOf(account) : undefined

type Minted<A> = Effect.Effect<A, IdsUnavailable>

/**
 * Each call returns ids above those of all earlier calls in this process, and waits a few seconds at most. Other callers
 * may get ids between those of one call.
 */
export const minting = (
  mintOn: (machines: ReadonlyArray<Wanted>) => Minted<Array<bigint>>,
  accountMachines: () => AccountMachines
) => {
  const mintEach = (length: number, machineAt: (i: number) => Wanted): Minted<Array<bigint>> =>
    Effect.suspend(() =>
      length > idsPerCallMax
        ? Effect.die(new RangeError(`${length} ids at once`))
        : mintOn(Array.from({ length }, (_, i) => machineAt(i)))
    )
  const mintMany = (count: number) => mintEach(count, () => undefined)
  const mintAccounts = (count: number): Minted<Array<AccountId>> =>
    Effect.map(
      mintEach(count, () => machineForNewAccount(accountMachines())),
      (ids) => ids.sort(Order.BigInt).map((id) => AccountId.make(id))
    )
  return {
    accountMachines,
    mintOn,
    /** Not for an account, nor for its posts and pictures. */
    mint: Effect.map(mintMany(1), ([id]) => id!),
    /** Like `mint`. The ids ascend. */
    mintMany,
    mintAccount: Effect.map(mintAccounts(1), ([id]) => id!),
    /** The ids ascend. */
    mintAccounts,
    /** Returns an id for a post or picture of each account. Those of one account ascend, but not the whole list. */
    mintFor: (accounts: ReadonlyArray<AccountId>) =>
      mintEach(accounts.length, (i) => machineOfAccount(accountMachines(), accounts[i]!))
  }
}

export interface Ids extends Readonly<ReturnType<typeof minting>> {
  /** Milliseconds by which new ids are ahead of the clock (clock/IdLead.ts). Without it, they never are. */
  readonly leadMillis?: () => number
  /** The time of new ids. Infinite while it is unknown. Without it, ids have the time of this process. */
  readonly timeMillis?: () => number
}

export class IdSource extends Context.Service<IdSource, Ids>()("rookery/store/IdSource") {}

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
