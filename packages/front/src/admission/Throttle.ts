/**
 * Rate limits: first for each address, then for each token and account. An app's server key counts instead of the
 * address, since an app sends the requests of many people. A client over a limit is refused before the body is read and
 * before any query.
 */
import {
  accountClasses,
  addressClasses,
  type Allowance,
  isDefault,
  type LimitName,
  type RequestLimits,
  type RouteClass
} from "@rookery/domain/admission/RequestLimits"
import * as Metrics from "@rookery/observe/Metrics"
import type { Limiter, RateLimits, Usage } from "@rookery/store/admission/RateLimits"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { IncomingHttpHeaders, IncomingMessage } from "node:http"
import type { Key } from "../features/apps/Keys.ts"
import type { Identity } from "../features/auth/Identity.ts"
import type { TokensAndKeys } from "../features/auth/Tokens.ts"
import type { AuthorizeStream } from "../features/streaming/StreamRequest.ts"
import { authorize, tokenOf } from "../http/Authorize.ts"
import { type Client, mayBeUntrustedProxy } from "../http/ClientAddress.ts"
import { type ApiError, tooMany } from "../http/Errors.ts"
import { empty, type Fields } from "../http/input/Fields.ts"
import type { Access } from "../http/Route.ts"
import * as Crowds from "./Crowds.ts"
import * as Pacing from "./Pacing.ts"
import * as Proofs from "./Proofs.ts"
import { rateLimitHeaders } from "./RateLimitHeaders.ts"

/** The rate limit state of a request. */
export interface CountedRequest {
  readonly client: Client
  readonly rateClass: RouteClass
  /** Whether the request was counted for the limit `anonymous`. */
  isAnonymous: boolean
  /** Whether the request was counted for the key of an app. */
  isCountedForKey?: boolean
  readonly isEntrance?: boolean
  /** Whether the request was refunded to the address's limit. */
  isRefunded?: boolean
  /** State of the limit with the fewest requests left, among all that count this request. */
  usage: Usage | undefined
}

export interface Throttle {
  /** Returns an error if this process already knows that the sender is over a limit. Counts nothing. */
  readonly refusalOf: (
    client: Client,
    rateClass: RouteClass,
    request: IncomingMessage,
    isEntrance?: boolean
  ) => ApiError | undefined
  /**
   * Counts a request for the client's address, eagerly, before the body is parsed. `hasToken`: in the headers or the
   * query. Fails with 429.
   */
  readonly enter: (
    counted: CountedRequest,
    hasToken: boolean,
    headers?: IncomingHttpHeaders
  ) => Effect.Effect<void, ApiError>
  /**
   * Finds out who calls, with `authorize`, and counts the request for that account. Fails as `authorize` does, and with
   * 429.
   */
  readonly identify: (
    counted: CountedRequest,
    access: Access,
    headers: IncomingHttpHeaders,
    fields: Fields
  ) => Effect.Effect<Identity | undefined, ApiError | StoreError>
  /** Limits the concurrent refundable requests of an address. `work` includes `enter`. */
  readonly pace: <A, E>(
    counted: CountedRequest,
    wasForwarded: boolean,
    work: Effect.Effect<A, E>
  ) => Effect.Effect<A, E>
  /**
   * Charges a request to a proof, such as a correct password or an invitation, and refunds the address, as long as the
   * proof's own limit allows.
   */
  readonly prove: (counted: CountedRequest, proof: Proofs.Proof) => Effect.Effect<void, ApiError>
  /** Refunds the address for a request that another datacenter has charged to a proof. */
  readonly refund: (counted: CountedRequest) => Effect.Effect<void>
}

interface Rule {
  readonly name: LimitName
  readonly limiter: Limiter
  readonly extra?: Crowds.Extra | undefined
  /** Milliseconds since 1970. After this time no key is over the limit, so there is no need to check. */
  refusesUntil: number
}

/** Limits for the requests of one class, besides `address` and `app`, which apply to all. */
interface ClassRules {
  readonly byAddress: Rule | undefined
  readonly anonymous: Rule | undefined
  readonly byAccount: Rule | undefined
}

type Rules = Readonly<Record<LimitName, Rule | undefined>>

export const makeCounted = (client: Client, rateClass: RouteClass, isEntrance = false): CountedRequest => ({
  client,
  rateClass,
  isEntrance,
  isRefunded: false,
  isAnonymous: false,
  isCountedForKey: false,
  usage: undefined
})

/** Omits this front's rate limit headers from a forwarded response, which has the other datacenter's headers. */
export const forgetUsage = (counted: CountedRequest): void => {
  counted.usage = undefined
}

/** Returns the rate limit headers for an answer; undefined if no limit counted the request. */
export const headersOf = ({ usage }: CountedRequest): ReadonlyArray<string> | undefined =>
  usage === undefined ? undefined : rateLimitHeaders(usage.limit, usage.remaining, usage.resetAt)

const rulesOf = (limits: RequestLimits, rateLimits: RateLimits["Service"], crowds: Crowds.Crowds): Rules => {
  const rules: Partial<Record<LimitName, Rule>> = {}
  for (const [name, allowance] of Object.entries(limits) as ReadonlyArray<[LimitName, Allowance | undefined]>) {
    if (allowance === undefined) continue
    const extra = isDefault(limits, name) ? crowds.extraFor(name, allowance) : undefined
    rules[name] = { name, limiter: rateLimits.limiter({ name, ...allowance }), extra, refusesUntil: 0 }
  }
  return rules as Rules
}

const classRulesOf = (rules: Rules): Readonly<Record<RouteClass, ClassRules>> => {
  const none: ClassRules = { byAddress: undefined, anonymous: undefined, byAccount: undefined }
  const classes: Partial<Record<RouteClass, ClassRules>> = { file: none, probe: none }
  for (const name of addressClasses) classes[name] = { ...none, byAddress: rules[name] }
  for (const name of accountClasses) classes[name] = { ...none, anonymous: rules.anonymous, byAccount: rules[name] }
  return classes as Record<RouteClass, ClassRules>
}

const refuse = (rateClass: RouteClass, rule: Rule, { limit, resetAt }: Usage): ApiError => {
  Metrics.rateLimited.at(rateClass, rule.name).value++
  rule.refusesUntil = Math.max(rule.refusesUntil, resetAt)
  return tooMany(limit, resetAt)
}

/** Counts a request eagerly, before the returned effect runs. Fails if the key is over the limit. */
const count = (counted: CountedRequest, rule: Rule | undefined, key: string): Effect.Effect<void, ApiError> => {
  if (rule === undefined) return Effect.void
  const applyUsage = (usage: Usage): Effect.Effect<void, ApiError> => {
    if (!usage.isAllowed) {
      const isExtra = rule.extra?.take(key, counted.isEntrance === true) === true
      return isExtra ? Effect.void : Effect.fail(refuse(counted.rateClass, rule, usage))
    }
    if (counted.usage === undefined || usage.remaining < counted.usage.remaining) counted.usage = usage
    return Effect.void
  }
  const usage = rule.limiter.takeLocally(key)
  return usage === undefined ? Effect.flatMap(rule.limiter.take(key), applyUsage) : applyUsage(usage)
}

const refusalAt = (
  rateClass: RouteClass,
  rule: Rule | undefined,
  key: string,
  now: number,
  isEntrance = false
): ApiError | undefined => {
  if (rule === undefined || rule.refusesUntil <= now) return undefined
  const usage = rule.limiter.exceeded(key)
  return usage === undefined || rule.extra?.isLeft(key, isEntrance) === true
    ? undefined
    : refuse(rateClass, rule, usage)
}

/** The owner chooses a key's limit, so the limit applies to exempt addresses too. */
const makeKeyLimits = (rateLimits: RateLimits["Service"], tokens: TokensAndKeys) => {
  const byLimit = new Map<number, Rule>()
  const ruleOf = (limit: number): Rule => {
    const rule = byLimit.get(limit) ??
      {
        name: "app",
        limiter: rateLimits.limiter({ name: `keys of ${limit}`, limit, windowSeconds: 60 }),
        refusesUntil: 0
      }
    byLimit.set(limit, rule)
    return rule
  }
  return {
    serverKeyIn: (headers: IncomingHttpHeaders | undefined): Key | undefined =>
      headers?.authorization?.includes(" rk_") === true ? tokens.serverKeyOf(tokenOf(headers, empty)!) : undefined,
    countKey: (counted: CountedRequest, { id, requestsPerMinute }: Key): Effect.Effect<void, ApiError> => {
      if (counted.isCountedForKey || requestsPerMinute === null) return Effect.void
      counted.isCountedForKey = true
      return count(counted, ruleOf(requestsPerMinute), id)
    }
  }
}

/**
 * Concurrent refundable requests of an address. Requests count until the refund, so the numbers are far below the
 * limits, which leaves room for a school class that mistypes passwords.
 */
const refundableAtOnce: Readonly<Partial<Record<RouteClass, number>>> = { "log-in": 4, "sign-up": 1 }

const makeRefunds = (
  limits: RequestLimits,
  rules: Rules,
  rateLimits: RateLimits["Service"],
  crowds: Crowds.Crowds
): Pick<Throttle, "pace" | "prove" | "refund"> => {
  const pacing = Pacing.make()
  let countProof: ReturnType<typeof Proofs.makeCount> | undefined
  const refundable = ({ client, rateClass }: CountedRequest): Rule | undefined =>
    (rateClass === "log-in" || rateClass === "sign-up") && client.isLimited && isDefault(limits, rateClass)
      ? rules[rateClass]
      : undefined
  const refund = (counted: CountedRequest, steps = 1): Effect.Effect<void> => {
    const rule = refundable(counted)
    if (rule === undefined || counted.isRefunded === true) return Effect.void
    counted.isRefunded = true
    return Effect.replicateEffect(rule.limiter.refund(counted.client.address), steps, { discard: true })
  }
  return {
    refund,
    pace: (counted, wasForwarded, work) => {
      if (refundable(counted) === undefined) return work
      // Two datacenters that forward to each other must not wait for each other's permits.
      const key = `${counted.rateClass} ${counted.client.address} ${wasForwarded}`
      return pacing(key, refundableAtOnce[counted.rateClass]!, work)
    },
    prove: Effect.fnUntraced(function*(counted, proof) {
      const { client: { address, isLimited }, rateClass } = counted
      if (!isLimited) return
      if (proof.people !== undefined) crowds.see(address, `invitation ${proof.id}`, proof.people)
      if (refundable(counted) === undefined) return
      countProof ??= Proofs.makeCount(rateLimits)
      if (yield* countProof(proof, address)) return yield* refund(counted, proof.steps)
      // Once an invitation is over the limit, the address's ordinary sign-up limit applies.
      if (proof.kind === "invitation" && rateClass !== "sign-up") yield* count(counted, rules["sign-up"], address)
    })
  }
}

/** `onUntrustedProxy` runs once, when an address over a limit may be a proxy that is missing in `TRUSTED_PROXIES`. */
export const make = (
  limits: RequestLimits,
  rateLimits: RateLimits["Service"],
  tokens: TokensAndKeys,
  onUntrustedProxy: (address: string) => void = () => {}
): Throttle => {
  const crowds = Crowds.make()
  const rules = rulesOf(limits, rateLimits, crowds)
  const classes = classRulesOf(rules)
  const { countKey, serverKeyIn } = makeKeyLimits(rateLimits, tokens)
  let wasReported = false

  /** All tabs of the web app share one token, and each page load takes about 15 requests. The account's limits remain. */
  const tokenRuleOf = ({ isWebApp, key }: Identity): Rule | undefined =>
    key?.kind === "server" || (isWebApp === true && isDefault(limits, "app")) ? undefined : rules.app

  const refusalOfAddress = (
    client: Client,
    rateClass: RouteClass,
    request: IncomingMessage,
    now: number,
    isEntrance: boolean
  ): ApiError | undefined => {
    const { anonymous, byAddress } = classes[rateClass]
    const { address } = client
    const hasToken = request.headers.authorization !== undefined || request.url?.includes("access_token") === true
    const refusal = refusalAt(rateClass, rules.address, address, now) ??
      refusalAt(rateClass, byAddress, address, now) ??
      (hasToken ? undefined : refusalAt(rateClass, anonymous, address, now, isEntrance))
    if (refusal !== undefined && serverKeyIn(request.headers) !== undefined) return undefined
    if (refusal !== undefined && !wasReported && mayBeUntrustedProxy(request, client)) {
      wasReported = true
      onUntrustedProxy(address)
    }
    return refusal
  }

  const refusalOfPerson = (rateClass: RouteClass, headers: IncomingHttpHeaders, now: number): ApiError | undefined => {
    const { byAccount } = classes[rateClass]
    const isAnyRefused = Math.max(rules.app?.refusesUntil ?? 0, byAccount?.refusesUntil ?? 0) > now
    const token = isAnyRefused ? tokenOf(headers, empty) : undefined
    const identity = token === undefined ? undefined : tokens.peek(token)
    if (identity?.account === undefined || !identity.isLimited) return undefined
    return refusalAt(rateClass, rules.app, identity.tokenHash, now) ??
      refusalAt(rateClass, byAccount, String(identity.account.no), now)
  }

  const countAnonymous = (counted: CountedRequest): Effect.Effect<void, ApiError> => {
    if (counted.isAnonymous || !counted.client.isLimited) return Effect.void
    counted.isAnonymous = true
    return count(counted, classes[counted.rateClass].anonymous, counted.client.address)
  }
  const countCaller = (counted: CountedRequest, identity: Identity | undefined): Effect.Effect<void, ApiError> => {
    const account = identity?.account
    if (account === undefined) return identity?.key === undefined ? countAnonymous(counted) : Effect.void
    if (!counted.client.isLimited || !identity!.isLimited) return Effect.void
    if (identity!.key?.kind !== "server") crowds.see(counted.client.address, account.no)
    return Effect.flatMapEager(
      count(counted, tokenRuleOf(identity!), identity!.tokenHash),
      () => count(counted, classes[counted.rateClass].byAccount, String(account.no))
    )
  }

  /** Loads a token that this front does not know from Postgres. Limits how many invalid tokens one address may send. */
  const resolve =
    (counted: CountedRequest) => (token: string): Effect.Effect<Identity | undefined, ApiError | StoreError> => {
      const { address, isLimited } = counted.client
      if (!isLimited) return tokens.resolve(token)
      const refusal = tokens.wasGood(token)
        ? undefined
        : refusalAt(counted.rateClass, rules["wrong-token"], address, Date.now())
      if (refusal !== undefined) return Effect.fail(refusal)
      const countWrong = () => count(counted, rules["wrong-token"], address)
      return tokens.resolve(token).pipe(
        Effect.tapError((error) =>
          error._tag === "ApiError" && error.status === 401 && !tokens.wasGood(token) ? countWrong() : Effect.void
        ),
        Effect.tap((identity) => identity === undefined ? countWrong() : Effect.void)
      )
    }

  return {
    ...makeRefunds(limits, rules, rateLimits, crowds),
    refusalOf: (client, rateClass, request, isEntrance = false) => {
      if (!client.isLimited || rateClass === "probe") return undefined
      const now = Date.now()
      return refusalOfAddress(client, rateClass, request, now, isEntrance) ??
        refusalOfPerson(rateClass, request.headers, now)
    },
    enter: (counted, hasToken, headers) => {
      const { client: { address, isLimited }, rateClass } = counted
      const key = hasToken ? serverKeyIn(headers) : undefined
      if (key !== undefined) return countKey(counted, key)
      if (!isLimited || rateClass === "probe") return Effect.void
      const { byAddress } = classes[rateClass]
      const all = count(counted, rules.address, address)
      if (byAddress !== undefined) return Effect.flatMapEager(all, () => count(counted, byAddress, address))
      return hasToken ? all : Effect.flatMapEager(all, () => countAnonymous(counted))
    },
    identify: (counted, access, headers, fields) =>
      Effect.flatMapEager(authorize(tokens.peek, resolve(counted), access, headers, fields), (identity) => {
        const key = identity?.key
        const ofCaller = countCaller(counted, identity)
        // The key is counted last, so that a person's refused requests do not use up the whole app's limit.
        const counting = key === undefined ? ofCaller : Effect.flatMapEager(ofCaller, () => countKey(counted, key))
        return Effect.mapEager(counting, () => identity)
      })
  }
}

/** Returns the function that authorizes and counts a new stream. */
export const forStreams =
  (throttle: Throttle, clientOf: (request: IncomingMessage) => Client): AuthorizeStream =>
  (request, access, headers) => {
    const counted = makeCounted(clientOf(request), "stream")
    return Effect.flatMap(
      throttle.enter(counted, true, headers),
      () => throttle.identify(counted, access, headers, empty)
    )
  }
