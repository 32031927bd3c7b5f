/** Tests which log-in attempts count as guesses. */
import { assert, describe, it } from "@effect/vitest"
import { RateLimits } from "@rookery/store/admission/RateLimits"
import * as RateLimitsMemory from "@rookery/store/admission/RateLimitsMemory"
import { Effect, Exit } from "effect"
import * as FairQueue from "../../../../src/admission/FairQueue.ts"
import { logIn } from "../../../../src/features/logIn/passwords/LogIn.ts"
import * as LoginThrottle from "../../../../src/features/logIn/passwords/LoginThrottle.ts"
import { defaultLimits } from "../../../../src/Settings.ts"

describe("a password that was not checked", () => {
  it.live("does not count as a guess, so that people who gave up waiting are not locked out", () =>
    Effect.gen(function*() {
      const deps = {
        accounts: {
          credentials: () => Effect.undefined,
          currentLogin: (login: string) => Effect.succeed({ login, isHidden: false })
        },
        oauth: { knownPlaces: () => Effect.succeed(new Set()) },
        loginThrottle: LoginThrottle.make(yield* RateLimits, { ...defaultLimits, loginFailuresPerPlace: 1 }),
        loginHashes: FairQueue.make({ atOnce: 1, waitingMax: 1, waitingPerKey: 1 })
      } as unknown as Parameters<typeof logIn>[0]
      const attempt = (isGone: boolean) =>
        Effect.exit(
          logIn(deps, {
            way: "page",
            address: "192.0.2.1",
            name: "ann",
            password: "x",
            device: "d",
            isGone: () => isGone
          })
        )
      for (const _ of [1, 2, 3]) assert.isTrue(Exit.hasInterrupts(yield* attempt(true)))
      assert.deepStrictEqual(yield* attempt(false), Exit.succeed(undefined))
      assert.isTrue(Exit.isFailure(yield* attempt(false)))
    }).pipe(Effect.provide(RateLimitsMemory.layer)))
})
