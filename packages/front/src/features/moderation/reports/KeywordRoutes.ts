/** Moderators read and write the keyword rules. They have the limits of one person's filters. */
import * as Filters from "@rookery/domain/filters/Filters"
import type * as Keywords from "@rookery/domain/moderation/Keywords"
import { keywordActions } from "@rookery/domain/moderation/Reports"
import type { KeywordStore } from "@rookery/store/moderation/reports/KeywordStore"
import type { FeatureLevelStore } from "@rookery/store/releases/FeatureLevelStore"
import { Effect, Schema } from "effect"
import type { Watched } from "../../../cache/WatchedTables.ts"
import type { Deps } from "../../../Deps.ts"
import * as Answer from "../../../http/Answer.ts"
import { notFound, upgrading } from "../../../http/Errors.ts"
import { refuse, requiredText } from "../../../http/input/Checks.ts"
import * as Input from "../../../http/input/Input.ts"
import * as Output from "../../../http/Output.ts"
import type { Route } from "../../../http/Route.ts"
import { idIn } from "../../RouteSteps.ts"
import { actOf, decodeReason, moderating } from "../AdminAccess.ts"
import * as ReportSchemas from "./ReportSchemas.ts"

interface Needs extends Pick<Deps, "accounts"> {
  readonly keywords: KeywordStore["Service"]
  readonly keywordRules: Watched<unknown>
  readonly featureLevels: FeatureLevelStore["Service"]
}

const decode = Input.decoder(
  Schema.Struct({
    keyword: Input.Text,
    whole_word: Input.maybe(Input.Flag),
    action: Input.maybe(Schema.Literals(keywordActions))
  })
)

const entity = ({ action, id, keyword, wholeWord }: Keywords.Rule) => ({
  id: String(id),
  keyword,
  whole_word: wholeWord,
  action
})

type NewRule = Omit<Keywords.Rule, "id">

const problemWith = (rule: NewRule) => (others: ReadonlyArray<NewRule>): string | undefined => {
  const folded = Filters.textOf([rule.keyword])
  if (others.some(({ keyword, wholeWord }) => wholeWord === rule.wholeWord && Filters.textOf([keyword]) === folded)) {
    return "Keyword has a rule already. To change what the rule does, remove it and add the keyword again"
  }
  if (others.length >= Filters.keywordsMax) return `There can be at most ${Filters.keywordsMax} keywords`
  const size = [rule, ...others].reduce((sum, one) => sum + Filters.sizeOf({ ...one, id: "" }), 0)
  return size > Filters.keywordCharactersMax
    ? `All keywords together can have at most ${Filters.keywordCharactersMax} characters`
    : undefined
}

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  moderating(deps, "GET", "keywords", "admin:read:reports", {
    summary: "The keyword rules, newest first",
    answer: Output.list(ReportSchemas.KeywordRule)
  }, () => Effect.map(deps.keywords.all, (rules) => Answer.json(rules.map(entity)))),
  moderating(deps, "POST", "keywords", "admin:write:reports", {
    summary: "Add a keyword rule for new and edited posts, except messages and posts in private groups",
    input: [decode, decodeReason],
    fields: {
      keyword: `A word or phrase, at most ${Filters.keywordMax} characters`,
      whole_word: "`false` to match inside words too",
      action:
        "`flag` (default) reports the post, `hold` keeps it until a moderator approves it, and `refuse` refuses it"
    },
    answer: ReportSchemas.KeywordRule
  }, (request, me) =>
    Effect.gen(function*() {
      const input = yield* decode(request.fields)
      const keyword = yield* requiredText(
        "Keyword",
        Filters.isBlank(input.keyword) ? "" : input.keyword,
        Filters.keywordMax
      )
      const rule = { keyword, wholeWord: input.whole_word ?? true, action: input.action ?? "flag" }
      if (rule.action !== "flag" && !(yield* deps.featureLevels.allEverywhere("keywordActions"))) {
        return yield* Effect.fail(upgrading)
      }
      const added = yield* deps.keywords.add(rule, yield* actOf(request, me), problemWith(rule))
      if (typeof added === "string") return yield* refuse(added)
      yield* deps.keywordRules.reload
      return Answer.json(entity(added))
    })),
  moderating(deps, "DELETE", "keywords/:id", "admin:write:reports", {
    summary: "Remove a keyword rule. Its reports and held posts stay",
    input: decodeReason,
    answer: Output.empty
  }, (request, me) =>
    Effect.gen(function*() {
      if (!(yield* deps.keywords.remove(yield* idIn(request), yield* actOf(request, me)))) {
        return yield* Effect.fail(notFound())
      }
      yield* deps.keywordRules.reload
      return Answer.json({})
    }))
]
