/** The scenarios for what releases 0.9 and 0.10 added for phone apps. */
import type { Scenario } from "./Replay.ts"

export const scenarios: Readonly<Record<string, Scenario>> = {
  "phone apps": async ({ signUp }) => {
    const android = await signUp("andy", "mastodon-android-auth://callback")
    await android("default header", "GET v1/accounts/verify_credentials")
    const { id } = await android("sensitive", "POST v1/statuses", { status: "Raw", sensitive: true })
    await android("an edit keeps it", `PUT v1/statuses/${id}`, { status: "Rare", sensitive: false })
    await android("a warning", "POST v1/statuses", { status: "Raw", spoiler_text: "food", sensitive: false })
    await android("empty limit", "GET v1/bookmarks?limit=")

    const iceCubes = await signUp("ice", "icecubesapp://")
    const poll = { options: ["yes", "no"], expires_in: 3_600 }
    const asked = await iceCubes(undefined, "POST v1/statuses", { status: "Tea?", poll })
    await iceCubes("an edit keeps the poll", `PUT v1/statuses/${asked.id}`, { status: "Green tea?" })
    await iceCubes("blur", "POST v2/filters", { title: "Crows", context: ["home"], filter_action: "blur" })
  },
  "the first version of the notification policy": async ({ signUp }) => {
    const pia = await signUp("pia")
    await pia("default", "GET v1/notifications/policy")
    await pia("put", "PUT v1/notifications/policy", { filter_not_following: true })
    await pia("patch", "PATCH v1/notifications/policy", { filter_new_accounts: true })
    await pia("second version", "GET v2/notifications/policy")
  }
}
