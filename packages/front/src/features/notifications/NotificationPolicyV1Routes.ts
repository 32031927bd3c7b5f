/** Version 1 of the notification policy, which Mastodon's own apps use. It has flags instead of actions. */
import type { NotificationPolicy } from "@rookery/store/notifications/NotificationPolicyStore"
import { Effect, Record, Schema } from "effect"
import * as Answer from "../../http/Answer.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { documented, personal, type Route } from "../../http/Route.ts"
import type { Account } from "../auth/Identity.ts"
import * as NotificationRequests from "./NotificationRequests.ts"

type Needs = NotificationRequests.Needs

const path = "/api/v1/notifications/policy"

const categories = {
  filter_not_following: "notFollowing",
  filter_not_followers: "notFollowers",
  filter_new_accounts: "newAccounts",
  filter_private_mentions: "privateMentions"
} as const

const decodeFlags = Input.decoder(Schema.Struct(Record.map(categories, () => Input.maybe(Input.Flag))))

const PolicyV1 = Output.entity("NotificationPolicyV1", "Whose notifications the caller filters or drops", () => ({
  ...Output.each(Record.keys(categories), Output.Flag),
  summary: Output.object({ pending_requests_count: Output.Count, pending_notifications_count: Output.Count })
}))

const flagsOf = (policy: NotificationPolicy) => Record.map(categories, (category) => policy[category] !== "accept")

const answer = (deps: Needs, me: Account, policy: NotificationPolicy) =>
  Effect.map(NotificationRequests.summary(deps, me), (summary) => Answer.json({ ...flagsOf(policy), summary }))

const read = (deps: Needs) =>
  personal(
    "GET",
    path,
    "read:notifications",
    (_, me) => Effect.flatMap(deps.notificationPolicies.choices(me.id), (policy) => answer(deps, me, policy))
  )

/** Apps send all flags with each change. Only those that differ are saved, so that `drop` does not become `filter`. */
const change = (deps: Needs, method: "PUT" | "PATCH") =>
  personal(method, path, "write:notifications", (request, me) =>
    Effect.gen(function*() {
      const sent = yield* decodeFlags(request.fields)
      const before = flagsOf(yield* deps.notificationPolicies.choices(me.id))
      const changes = Record.toEntries(categories)
        .filter(([flag]) => sent[flag] === !before[flag])
        .map(([flag, category]) => [category, sent[flag] ? "filter" : "accept"])
      return yield* answer(deps, me, yield* deps.notificationPolicies.choose(me.id, Object.fromEntries(changes)))
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(read(deps), { summary: "Whose notifications I filter, for older clients", answer: PolicyV1 }),
  ...(["PUT", "PATCH"] as const).map((method) =>
    documented(change(deps, method), {
      summary: "Change whose notifications I filter, for older clients",
      input: decodeFlags,
      answer: PolicyV1
    })
  )
]
