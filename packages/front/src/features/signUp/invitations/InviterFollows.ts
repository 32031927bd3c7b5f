/** Makes new members follow the person who invited them, as soon as their account is open. */
import * as QueueWorker from "@rookery/observe/QueueWorker"
import * as PendingWork from "@rookery/store/PendingWork"
import type { InviterFollow, SignUpStore } from "@rookery/store/signUp/SignUpStore"
import { Effect, type Scope } from "effect"
import type { Deps } from "../../../Deps.ts"
import * as RelationChanges from "../../relations/RelationChanges.ts"

export type Needs = Pick<Deps, "accounts" | "blocksAndMutes" | "calls" | "hydration">

/** The front that opens an account wakes its worker. Only a crash, or an approval in another datacenter, waits. */
const everyMillis = 5_000
const claimMillis = 30_000

/** Returns a function that wakes the worker. */
export const start = (
  deps: Needs,
  { inviterFollows }: SignUpStore["Service"]
): Effect.Effect<() => void, never, Scope.Scope> =>
  QueueWorker.start({
    name: "inviter-follows",
    everyMillis,
    when: PendingWork.inviterFollows,
    atOnce: 4,
    claim: (free) => inviterFollows.claim(free, claimMillis),
    handle: Effect.fnUntraced(function*({ account, inviter }: InviterFollow) {
      const rows = yield* deps.accounts.byIds([account, inviter])
      const [member, other] = [account, inviter].map((wanted) => rows.find(({ id }) => id === wanted))
      if (member !== undefined && other?.disabledAt === null) {
        // A refusal, as after a block, is final. Other failures are tried again.
        yield* Effect.catchIf(
          deps.calls.setFollow(account, inviter, true),
          ({ status }) => status < 500 && status !== 429,
          (error) => Effect.logInfo("a new member cannot follow their inviter", error)
        )
        RelationChanges.between(deps, member, inviter)
      }
      yield* inviterFollows.finish(account)
    })
  })
