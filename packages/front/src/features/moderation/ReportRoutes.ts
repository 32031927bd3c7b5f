/** Reports people and their posts to moderators. */
import { AccountId, type PostId } from "@rookery/domain/ids/Ids"
import * as Moderation from "@rookery/domain/moderation/Moderation"
import * as TextLength from "@rookery/domain/text/TextLength"
import type { ModerationStore, Report } from "@rookery/store/moderation/ModerationStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { forbidden, invalid, notFound } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import { personal, type Route, withRateClass } from "../../http/Route.ts"
import * as AccountJson from "../accounts/AccountJson.ts"
import type { Account } from "../auth/Identity.ts"
import { activeAccount } from "../RouteSteps.ts"

interface Needs extends Pick<Deps, "accounts" | "reader" | "settings"> {
  readonly moderation: ModerationStore["Service"]
}

/** `forward` has no effect, because there are no other servers. */
const decodeReport = Input.decoder(Schema.Struct({
  account_id: Input.MaybeId,
  status_ids: Input.maybe(Input.listOf(Input.Id, Moderation.reportedPostsMax)),
  comment: Input.maybe(Input.Text),
  category: Input.maybe(Schema.Literals([...Moderation.categories, ""])),
  rule_ids: Input.maybe(Input.listOf(Input.Text, Moderation.reportedPostsMax)),
  forward: Input.maybe(Input.Flag)
}))

/** The `Report` entity without its accounts and posts. */
export const entity = (report: Report) => ({
  id: String(report.id),
  action_taken: report.resolvedAt !== null,
  action_taken_at: report.resolvedAt === null ? null : new Date(report.resolvedAt).toISOString(),
  category: report.category,
  comment: report.comment,
  forwarded: false,
  created_at: new Date(report.createdAt).toISOString(),
  status_ids: report.posts.map(String),
  rule_ids: null,
  collection_ids: null
})

/** Checks the reported posts. Each must be by the reported account and visible to the caller. */
const postsOf = (deps: Needs, me: Account, target: AccountId, ids: ReadonlyArray<bigint>) =>
  Effect.flatMap(deps.reader.visible(me, ids, "named"), (items) => {
    const posts: ReadonlyArray<PostId> = items.map((item) => item.rendered.post).filter((post) =>
      post.author === target
    ).map((post) => post.id)
    return posts.length === ids.length ? Effect.succeed(posts) : Effect.fail(notFound())
  })

const create = (deps: Needs) =>
  personal("POST", "/api/v1/reports", "write:reports", (request, me) =>
    Effect.gen(function*() {
      const { account_id, category, comment, rule_ids, status_ids } = yield* decodeReport(request.fields)
      const id = Input.idOf(account_id)
      if (id === undefined) return yield* Effect.fail(notFound())
      const target = yield* activeAccount(deps, AccountId.make(id))
      if (target.id === me.id) return yield* Effect.fail(forbidden("This action is not allowed"))
      if (!TextLength.fits(comment ?? "", Moderation.commentMax)) {
        return yield* Effect.fail(
          invalid(`Validation failed: Comment is too long (maximum is ${Moderation.commentMax} characters)`)
        )
      }
      // This server has no rules, so a report cannot name one.
      if (category === "violation" || Input.asList<string>(rule_ids ?? undefined).length > 0) {
        return yield* Effect.fail(invalid("Validation failed: Rules do not refer to valid rules"))
      }
      const posts = yield* postsOf(deps, me, target.id, [...new Set(Input.asList<bigint>(status_ids ?? undefined))])
      const report = yield* deps.moderation.report({
        reporter: me.id,
        target: target.id,
        category: category || "other",
        comment: comment ?? "",
        posts
      })
      return report === undefined
        ? yield* Effect.fail(invalid(`Validation failed: You already have ${Moderation.openReportsMax} open reports`))
        : Answer.json({ ...entity(report), target_account: AccountJson.entity(target, deps.settings) })
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [withRateClass("report", create(deps))]
