/** Numbers that describe the whole server. Counting reads large tables, so they are cached. */
import type { AccountStore, WeekActivity } from "@rookery/store/accounts/AccountStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Schema } from "effect"
import * as SharedCache from "../../cache/SharedCache.ts"
import type * as InstanceJson from "./InstanceJson.ts"

/** Minimum time between two counts, in milliseconds. */
const freshMillis = 30_000
/** Counting takes time for each account, so a large server counts less often: with a million, every ten minutes. */
const millisPerAccount = 0.6

const keptMillis = (accounts: number, secondsMax: number): number =>
  Math.min(accounts * millisPerAccount, secondsMax * 1_000)

export type Totals = Effect.Effect<InstanceJson.Totals, StoreError>
export type Activity = Effect.Effect<ReadonlyArray<WeekActivity>, StoreError>

const TotalsSchema = Schema.Struct({ accounts: Schema.Int, posts: Schema.Int, activeMonth: Schema.Int })
const ActivitySchema = Schema.Array(
  Schema.Struct({ week: Schema.Int, posts: Schema.Int, logins: Schema.Int, registrations: Schema.Int })
)

/** Total numbers of people and posts. */
export const make = (
  accounts: AccountStore["Service"],
  sharing: SharedCache.Sharing,
  secondsMax: number = Infinity
): Effect.Effect<Totals> =>
  Effect.map(
    SharedCache.make(sharing, {
      name: "totals",
      schema: TotalsSchema,
      freshMillis,
      keptMillisOf: (totals) => keptMillis(totals.accounts, secondsMax),
      load: () => accounts.totals
    }),
    (cache) => cache("now")
  )

/** The numbers of each of the last weeks. */
export const makeActivity = (
  accounts: AccountStore["Service"],
  sharing: SharedCache.Sharing,
  secondsMax: number = Infinity
): Effect.Effect<Activity> =>
  Effect.map(
    SharedCache.make(sharing, {
      name: "activity",
      schema: ActivitySchema,
      freshMillis,
      keptMillisOf: (weeks) =>
        keptMillis(weeks.reduce((sum, week) => sum + week.logins + week.registrations, 0), secondsMax),
      load: () => accounts.activity
    }),
    (cache) => cache("now")
  )
