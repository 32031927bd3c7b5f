/**
 * Empty answers for features that clients expect and Rookery does not have, so that clients keep working. A route
 * belongs here only if Rookery stores no such data; then the empty answer is true.
 */
import { Effect } from "effect"
import * as Answer from "../../http/Answer.ts"
import * as Output from "../../http/Output.ts"
import { type Access, core, documented, open, optional, person, type Route, route } from "../../http/Route.ts"

const lists: ReadonlyArray<readonly [pattern: string, access: Access]> = [
  ["/api/v1/accounts/:id/identity_proofs", optional()],
  ["/api/v1/domain_blocks", person("read:blocks")],
  ["/api/v1/instance/peers", open],
  ["/api/v1/instance/domain_blocks", open]
]

const fixed: ReadonlyArray<readonly [pattern: string, access: Access, value: Record<string, unknown>]> = [
  // There are no annual reports.
  ["/api/v1/annual_reports", person("read:accounts"), { annual_reports: [], accounts: [], statuses: [] }],
  ["/api/v1/annual_reports/:year/state", person("read:accounts"), { state: "ineligible" }],
  // There are no translations.
  ["/api/v1/instance/translation_languages", open, {}]
]

const emptyList = ([pattern, access]: (typeof lists)[number]): Route =>
  documented(core(route("GET", pattern, access, () => Effect.succeed(Answer.json([])))), {
    summary: "For Mastodon's clients. The list is always empty",
    answer: Output.list(Output.Anything)
  })

/** The lists are `core`. Apps ask for them when they start, and a refusal would cost as much as the answer. */
export const routes: ReadonlyArray<Route> = [
  ...lists.map(emptyList),
  ...fixed.map(([pattern, access, value]) =>
    documented(route("GET", pattern, access, () => Effect.succeed(Answer.json(value))), {
      summary: `For Mastodon's clients. The answer is always \`${JSON.stringify(value)}\``,
      answer: Output.map(Output.Anything)
    })
  )
]
