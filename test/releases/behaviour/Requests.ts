/** What clients of the previous release send. To cover more, add a step or a scenario: the release supplies the answers. */
import * as AccountRequests from "./AccountRequests.ts"
import * as AppRequests from "./AppRequests.ts"
import * as CommunityRequests from "./CommunityRequests.ts"
import * as CrowdRequests from "./CrowdRequests.ts"
import * as MemberRequests from "./MemberRequests.ts"
import * as PhoneAppRequests from "./PhoneAppRequests.ts"
import * as PictureRequests from "./PictureRequests.ts"
import * as PostRequests from "./PostRequests.ts"
import * as ProtectionRequests from "./ProtectionRequests.ts"
import type { Scenario } from "./Replay.ts"
import * as SanctionRequests from "./SanctionRequests.ts"

const poll = { options: ["yes", "no"], expires_in: 3_600 }

export const scenarios: Readonly<Record<string, Scenario>> = {
  posts: async ({ ada, bob, nobody, word }) => {
    const { id } = await ada("write", "POST v1/statuses", { status: `Hello @${word}bob #${word}`, language: "en" })
    await nobody("read", `GET v1/statuses/${id}`)
    await bob("reply", "POST v1/statuses", { status: "Hello", in_reply_to_id: id, visibility: "unlisted" })
    await ada("source", `GET v1/statuses/${id}/source`)
    await ada("warning alone", "POST v1/statuses", { spoiler_text: "only this" })
    await ada("blank", "POST v1/statuses", { status: " " })
    await ada("too long", "POST v1/statuses", { status: "a".repeat(5_000) })
    await nobody("without a token", "POST v1/statuses", { status: "Hello" })
    const hidden = await ada("private", "POST v1/statuses", { status: "Psst", visibility: "private" })
    await bob("read private", `GET v1/statuses/${hidden.id}`)
    await bob("delete another's", `DELETE v1/statuses/${id}`)
    await ada("delete", `DELETE v1/statuses/${hidden.id}`)
    await ada("read deleted", `GET v1/statuses/${hidden.id}`)
  },
  edits: async ({ ada, bob }) => {
    const draft = { status: "Tea", spoiler_text: "drinks", language: "de" }
    const edit = async (step: string, change: object) =>
      ada(step, `PUT v1/statuses/${(await ada(undefined, "POST v1/statuses", draft)).id}`, change)
    const { id } = await edit("all fields", { status: "Milk", spoiler_text: "", sensitive: false, language: "en" })
    await bob("another's", `PUT v1/statuses/${id}`, { status: "Mine" })
    await edit("no warning", { status: "Milk", language: "de" })
    await edit("no language", { status: "Milk", spoiler_text: "drinks" })
    await edit("no text", { sensitive: false })
  },
  polls: async ({ ada, bob }) => {
    const { id } = await ada("write", "POST v1/statuses", { status: "Tea?", poll })
    await bob("vote", `POST v1/polls/${id}/votes`, { choices: [0] })
    await bob("vote again", `POST v1/polls/${id}/votes`, { choices: [1] })
    await ada("one option", "POST v1/statuses", { status: "Tea?", poll: { ...poll, options: ["yes"] } })
    await ada("other options", `PUT v1/statuses/${id}`, { status: "Tea?", poll: { ...poll, options: ["a", "b"] } })
    await ada("edit without it", `PUT v1/statuses/${id}`, { status: "Tea" })
  },
  relations: async ({ ada, bob }) => {
    const { id } = await ada(undefined, "GET v1/accounts/verify_credentials")
    for (const action of ["follow", "mute", "unmute", "block", "unblock", "unfollow"]) {
      await bob(action, `POST v1/accounts/${id}/${action}`)
    }
    await ada("follow oneself", `POST v1/accounts/${id}/follow`)
    const post = await ada(undefined, "POST v1/statuses", { status: "Like me" })
    for (const action of ["favourite", "bookmark", "reblog", "pin"]) {
      await bob(action, `POST v1/statuses/${post.id}/${action}`)
    }
    await bob("report", "POST v1/reports", { account_id: id, comment: "Crows" })
  },
  profile: async ({ ada, nobody, word }) => {
    const path = "PATCH v1/accounts/update_credentials"
    await ada("change", path, { display_name: "Ada", note: "Rooks", fields_attributes: [{ name: "a", value: "b" }] })
    await ada("change one field", path, { bot: true })
    await nobody("look up", `GET v1/accounts/lookup?acct=${word}ada`)
    await nobody("unknown", "GET v1/accounts/lookup?acct=nobody")
  },
  lists: async ({ ada, word }) => {
    const list = await ada("create", "POST v1/lists", { title: "Near", exclusive: true })
    await ada("rename", `PUT v1/lists/${list.id}`, { title: "Far" })
    const keywords_attributes = [{ keyword: "crow" }]
    const filter = await ada("filter", "POST v2/filters", { title: "Crows", context: ["home"], keywords_attributes })
    await ada("change filter", `PUT v2/filters/${filter.id}`, { filter_action: "hide" })
    await ada("follow hashtag", `POST v1/tags/${word}x/follow`)
    await ada("schedule", "POST v1/statuses", { status: "Later", scheduled_at: "2099-01-01T00:00:00Z" })
    await ada("policy", "GET v2/notifications/policy")
    await ada("preferences", "GET v1/preferences")
  },
  ...CommunityRequests.scenarios,
  ...AppRequests.scenarios,
  ...PostRequests.scenarios,
  ...MemberRequests.scenarios,
  ...CrowdRequests.scenarios,
  ...ProtectionRequests.scenarios,
  ...PhoneAppRequests.scenarios,
  ...PictureRequests.scenarios,
  ...AccountRequests.scenarios,
  ...SanctionRequests.scenarios
}
