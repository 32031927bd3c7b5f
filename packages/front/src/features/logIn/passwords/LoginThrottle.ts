/**
 * Limits for wrong passwords, shared by all fronts. They count for each name together with the network or device, so
 * that an attacker elsewhere cannot lock out the owner (docs/operations/security.md). Names that do not exist are
 * counted too.
 */
import * as EmailSpellings from "@rookery/domain/accounts/EmailSpellings"
import type { Limiter, RateLimits, Usage } from "@rookery/store/admission/RateLimits"
import { Effect } from "effect"
import { type ApiError, tooMany } from "../../../http/Errors.ts"
import type { FrontLimits } from "../../../Settings.ts"
import * as Secrets from "../../auth/Secrets.ts"

/**
 * Stands for the username, the e-mail address, or all former names without a redirect. The three have separate counts,
 * which hide that they belong to one account. A former name with a redirect counts as the username.
 */
export const nameKeyOf = ({ isHidden, login }: { readonly isHidden: boolean; readonly login: string }): string =>
  (isHidden ? "before " : "") + Secrets.digest(EmailSpellings.keyOf(login.normalize("NFKC")))

export interface LoginAttempt {
  /** From `nameKeyOf`. */
  readonly name: string
  readonly network: string
  /** The device, if the account has logged in from it before. */
  readonly device: string | undefined
  /** Whether the account has logged in from this network before. */
  readonly isNetworkKnown: boolean
}

/** A counted guess, to be corrected when the result is known. A wrong password needs no correction. */
export interface CountedAttempt {
  /** Takes the count back, because the password was not checked. */
  readonly giveBack: Effect.Effect<void>
  /** Call it after a correct password. Resets the count of this name and network or device. */
  readonly succeed: Effect.Effect<void>
}

export interface LoginThrottle {
  /**
   * Counts a guess before the password is checked, so that simultaneous guesses cannot exceed the limit. Fails with 429
   * over a limit.
   */
  readonly take: (guess: LoginAttempt) => Effect.Effect<CountedAttempt, ApiError>
}

type Count = readonly [limiter: Limiter, key: string]

const refuse = ({ limit, resetAt }: Usage): ApiError => tooMany(limit, resetAt)

const giveBack = (counts: ReadonlyArray<Count>): Effect.Effect<void> =>
  Effect.forEach(counts, ([limiter, key]) => limiter.refund(key), { discard: true })

export const make = (rateLimits: RateLimits["Service"], limits: FrontLimits): LoginThrottle => {
  const {
    loginFailuresPerAddress,
    loginFailuresPerName,
    loginFailuresPerPlace,
    loginNameWindowSeconds,
    loginWindowSeconds
  } = limits
  const ofNetwork = rateLimits.limiter({
    name: "guesses of a network",
    limit: loginFailuresPerAddress,
    windowSeconds: loginWindowSeconds
  })
  const ofPlace = rateLimits.limiter({
    name: "guesses of a place",
    limit: loginFailuresPerPlace,
    windowSeconds: loginWindowSeconds
  })
  const ofName = rateLimits.limiter({
    name: "guesses of a name",
    limit: loginFailuresPerName,
    windowSeconds: loginNameWindowSeconds
  })

  /**
   * Returns the counts for a guess, the one for name and network or device first. A known device has no other, so
   * nobody else can lock it out.
   */
  const countsOf = ({ device, isNetworkKnown, name, network }: LoginAttempt): ReadonlyArray<Count> => {
    if (device !== undefined) return [[ofPlace, `${name} device ${device}`]]
    const here: ReadonlyArray<Count> = [[ofPlace, `${name} ${network}`], [ofNetwork, network]]
    return isNetworkKnown ? here : [...here, [ofName, name]]
  }

  return {
    take: (attempt) =>
      Effect.gen(function*() {
        const counts = countsOf(attempt)
        for (const [n, [limiter, key]] of counts.entries()) {
          const usage = yield* limiter.take(key)
          if (usage.isAllowed) continue
          yield* giveBack(counts.slice(0, n))
          return yield* Effect.fail(refuse(usage))
        }
        const [[place, key], ...others] = counts as readonly [Count, ...Array<Count>]
        return { giveBack: giveBack(counts), succeed: Effect.andThen(place.reset(key), giveBack(others)) }
      })
  }
}
