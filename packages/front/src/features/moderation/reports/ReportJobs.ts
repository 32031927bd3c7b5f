/** Background work of every front: checks posts against the keyword rules, and keeps the content of their reports. */
import * as Jobs from "@rookery/observe/Jobs"
import type { KeywordStore } from "@rookery/store/moderation/reports/KeywordStore"
import type { ReportStore } from "@rookery/store/moderation/reports/ReportStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, type Scope } from "effect"
import type { Deps } from "../../../Deps.ts"
import type * as Screening from "../held/Screening.ts"
import * as Evidence from "./Evidence.ts"

interface Needs extends Evidence.Needs, Pick<Deps, "accounts">, Pick<Screening.Needs, "keywordRules"> {
  readonly keywords: KeywordStore["Service"]
  readonly moderation: ReportStore
}

/** Steps of one run. The next run does the rest. */
const stepsMax = 25
const reportsPerRun = 200

/** Also serves reports that an earlier version took, and those of a front that died between the two steps. */
const keepMissingEvidence = (deps: Needs): Effect.Effect<void, StoreError> =>
  Effect.gen(function*() {
    for (const { id, posts, target } of yield* deps.moderation.reportsWithoutEvidence(reportsPerRun)) {
      const [account] = yield* deps.accounts.byIds([target])
      if (account === undefined) continue
      const items = yield* Evidence.hydrate(deps, yield* deps.moderation.reportablePosts(target, posts, undefined))
      yield* deps.moderation.keepEvidence(id, yield* Evidence.capture(deps, account, items))
    }
  })

const checkPosts = (deps: Needs): Effect.Effect<void, StoreError> =>
  Effect.gen(function*() {
    const judge = deps.keywordRules.current().afterPublishing
    if (judge === undefined) return
    for (let step = 0; step < stepsMax; step++) {
      const { dropped, flagged, more } = yield* deps.keywords.check((post) => judge(post)?.keywords)
      if (flagged > 0) yield* keepMissingEvidence(deps)
      if (dropped > 0) {
        yield* Effect.annotateLogs(Effect.logWarning("posts were not flagged: too many reports are open"), { dropped })
      }
      if (!more) return
    }
  })

/** Runs until the scope closes. */
export const start = (deps: Needs): Effect.Effect<void, never, Scope.Scope> =>
  Effect.gen(function*() {
    yield* Jobs.start(
      {
        name: "keyword-flags",
        everyMillis: 1_000,
        isDelayed: true,
        failure: "checking posts for keywords failed; trying again later"
      },
      checkPosts(deps)
    )
    yield* Jobs.start(
      {
        name: "report-evidence",
        everyMillis: 60_000,
        isDelayed: true,
        failure: "keeping reported content failed; trying again later"
      },
      keepMissingEvidence(deps)
    )
  })
