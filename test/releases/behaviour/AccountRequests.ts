/** The scenarios for what release 0.11 added to accounts and posts: new usernames, and safer defaults. */
import type { Scenario } from "./Replay.ts"

export const scenarios: Readonly<Record<string, Scenario>> = {
  renames: async ({ ada, as, nobody, owner, signUp, word }) => {
    const { id } = await (await signUp("max"))(undefined, "GET v1/accounts/verify_credentials")
    const path = `POST x/admin/accounts/${id}/rename`
    await ada("by a member", path, { username: `${word}maxi` })
    await owner("taken name", path, { username: `${word}ada` })
    await owner("rename", path, { username: `${word}maxi` })
    await nobody("former name", `GET v1/accounts/lookup?acct=${word}max`)
    await owner("without a redirect", path, { username: `${word}maxim`, redirect: false })
    await nobody("former name without a redirect", `GET v1/accounts/lookup?acct=${word}maxi`)

    const { id: appId } = await owner(undefined, "POST x/admin/apps", { name: `${word} names` })
    const app = as((await owner(undefined, `POST x/admin/apps/${appId}/keys`, { kind: "server" })).secret)
    await app(undefined, "POST x/app/accounts", { external_id: "1", username: `${word}baker` })
    await app("by an app", "POST x/app/accounts/1/rename", { username: `${word}chef` })
    await app("another's former name", "POST x/app/accounts/1/rename", { username: `${word}max` })
    await app("a chosen datacenter", "POST x/app/accounts", { external_id: "2", datacenter: "west" })
  },
  "safe defaults": async ({ signUp }) => {
    const pam = await signUp("pam")
    await pam("presence", "GET x/presence")
    await pam("show presence", "PUT x/presence", { visible: true })
    await pam("hide presence", "PUT x/presence", { visible: false })
    const { id } = await pam(undefined, "POST v1/statuses", { status: "Psst", visibility: "private" })
    await pam("a reply without a visibility", "POST v1/statuses", { status: "More", in_reply_to_id: id })
  },
  "edits of scheduled posts": async ({ ada }) => {
    const { id } = await ada(undefined, "POST v1/statuses", { status: "Tea", scheduled_at: "2099-01-01T00:00:00Z" })
    await ada("content", `PUT v1/scheduled_statuses/${id}`, { status: "Coffee", visibility: "unlisted" })
    await ada("only the time", `PUT v1/scheduled_statuses/${id}`, { scheduled_at: "2099-02-01T09:00:00+09" })
  }
}
