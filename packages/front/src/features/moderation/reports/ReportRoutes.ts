/** Reports people and their posts to moderators. */
import { AccountId, type PostId } from "@rookery/domain/ids/Ids"
import * as Moderation from "@rookery/domain/moderation/Moderation"
import * as TextLength from "@rookery/domain/text/TextLength"
import type { ModerationStore } from "@rookery/store/moderation/ModerationStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../../Deps.ts"
import * as Answer from "../../../http/Answer.ts"
import { forbidden, invalid, notFound, unavailable, withCode } from "../../../http/Errors.ts"
import * as Input from "../../../http/input/Input.ts"
import { documented, personal, type Route, withRateClass } from "../../../http/Route.ts"
import * as AccountJson from "../../accounts/AccountJson.ts"
import type { Account } from "../../auth/Identity.ts"
import { activeAccount } from "../../RouteSteps.ts"
import * as Evidence from "./Evidence.ts"
import * as ReportInput from "./ReportInput.ts"
import * as ReportJson from "./ReportJson.ts"
import * as ReportSchemas from "./ReportSchemas.ts"

interface Needs extends Evidence.Needs, Pick<Deps, "accounts"> {
  readonly moderation: ModerationStore["Service"]
}

/** `forward` has no effect, because there are no other servers. */
const decodeReport = Input.decoder(Schema.Struct({
  account_id: Input.MaybeId,
  status_ids: Input.maybe(Input.listOf(Input.orBlank(Input.Id), Moderation.reportedPostsMax)),
  comment: Input.maybe(Input.Text),
  ...ReportInput.fields,
  forward: Input.maybe(Input.Flag)
}))

/**
 * Finds the reported posts. Each must be by the reported account, and written for the caller. Its author cannot escape
 * by deleting it or blocking the caller a moment earlier. `items` lacks deleted posts of other datacenters.
 */
const postsOf = Effect.fnUntraced(function*(deps: Needs, me: Account, target: AccountId, ids: ReadonlyArray<bigint>) {
  const visible = (yield* deps.reader.visible(me, ids, "named")).filter(({ author }) => author.row.id === target)
  const missing = ids.filter((id) => !visible.some(({ rendered }) => rendered.id === id))
  if (missing.some((id) => deps.hydration.isUnavailable(id))) return yield* Effect.fail(unavailable())
  const hidden = missing.length === 0 ? [] : yield* deps.moderation.reportablePosts(target, missing, me.id)
  if (hidden.length < missing.length) return yield* Effect.fail(notFound())
  return { posts: ids as ReadonlyArray<PostId>, items: [...visible, ...(yield* Evidence.hydrate(deps, hidden))] }
})

const create = (deps: Needs) =>
  personal("POST", "/api/v1/reports", "write:reports", (request, me) =>
    Effect.gen(function*() {
      const { account_id, comment, status_ids, ...input } = yield* decodeReport(request.fields)
      const id = Input.idOf(account_id)
      if (id === undefined) return yield* Effect.fail(notFound())
      const target = yield* activeAccount(deps, AccountId.make(id))
      if (target.id === me.id) return yield* Effect.fail(forbidden("This action is not allowed"))
      if (!TextLength.fits(comment ?? "", Moderation.commentMax)) {
        return yield* Effect.fail(
          withCode(
            invalid(`Validation failed: Comment is too long (maximum is ${Moderation.commentMax} characters)`),
            "too_long",
            Moderation.commentMax
          )
        )
      }
      const classification = yield* ReportInput.classificationOf(deps.settings, input)
      const ids = [...new Set(Input.nonBlank<bigint>(status_ids))]
      const { items, posts } = yield* postsOf(deps, me, target.id, ids)
      const groups = posts.map((post) => items.find(({ rendered }) => rendered.id === post)?.group?.row.id ?? null)
      const report = yield* deps.moderation.report(
        { reporter: me.id, target: target.id, ...classification, comment: comment ?? "", posts, groups },
        yield* Evidence.capture(deps, target, items)
      )
      return report === undefined
        ? yield* Effect.fail(
          withCode(
            invalid(`Validation failed: You already have ${Moderation.openReportsMax} open reports`),
            "too_many_reports",
            Moderation.openReportsMax
          )
        )
        : Answer.json({ ...ReportJson.entity(report), target_account: AccountJson.entity(target, deps.settings) })
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [documented(withRateClass("report", create(deps)), {
  summary: "Report an account to the moderators",
  input: decodeReport,
  fields: {
    status_ids: "Posts of that account",
    rule_ids: "The rules that were broken. With them, the category is `violation`"
  },
  required: ["account_id"],
  ignored: ["forward"],
  answer: ReportSchemas.Report,
  errors: { 404: "The account or a post does not exist" }
})]
