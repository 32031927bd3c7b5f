/** The scenarios for what release 0.4 added: groups, and what other programs build on. */
import { signedToken } from "../Credentials.ts"
import type { Scenario } from "./Replay.ts"

export const scenarios: Readonly<Record<string, Scenario>> = {
  "public group": async ({ ada, bob, nobody, word }) => {
    await ada("permission", "GET x/groups/permission")
    const group = { username: `${word}chess`, visibility: "public", joining: "open", rules: "No engines" }
    const { id } = await ada("create", "POST x/groups", group)
    const path = `x/groups/${id}`
    await bob("taken name", "POST x/groups", group)
    await ada("change", `PATCH ${path}`, { display_name: "Chess" })
    await bob("an outsider posts", "POST v1/statuses", { status: "e4", group_id: id })
    await bob("join", `POST ${path}/join`)
    await bob("choices", `PATCH ${path}/membership`, { home: false, notify: true })
    await bob("a member changes it", `PATCH ${path}`, { display_name: "Mine" })
    const post = await bob("post by id", "POST v1/statuses", { status: "e4", group_id: id })
    await ada("post by name", "POST v1/statuses", { status: `@${word}chess e5` })
    await bob("for followers", "POST v1/statuses", { status: "Nf3", group_id: id, visibility: "private" })
    await ada("pin", `PUT ${path}/pins/${post.id}`)
    await nobody("timeline", `GET ${path}/timeline`)
    await ada("role", `PUT ${path}/members/${post.account.id}`, { role: "moderator" })
    await nobody("members", `GET ${path}/members`)
    await ada("the last owner leaves", `POST ${path}/leave`)
    await bob("leave", `POST ${path}/leave`)
    await ada("delete", `DELETE ${path}`)
  },
  "private group": async ({ ada, bob, word }) => {
    const group = { username: `${word}class`, visibility: "private", joining: "approval" }
    const { id } = await ada("create", "POST x/groups", group)
    const path = `x/groups/${id}`
    const post = await ada("post", "POST v1/statuses", { status: "Homework", group_id: id })
    await bob("an outsider reads", `GET v1/statuses/${post.id}`)
    await bob("ask", `POST ${path}/join`)
    const [asker] = await ada("requests", `GET ${path}/requests`)
    await ada("admit", `POST ${path}/requests/${asker.id}/admit`)
    await bob("timeline", `GET ${path}/timeline`)
    await bob("reply", "POST v1/statuses", { status: "Done", in_reply_to_id: post.id })
    await bob("repost", `POST v1/statuses/${post.id}/reblog`)
    await ada("remove", `DELETE ${path}/members/${asker.id}`)
    await bob("a former member reads", `GET v1/statuses/${post.id}`)
    await ada("invite", `POST ${path}/invitations`, { account_id: asker.id })
    await bob("accept", `POST ${path}/join`)
  },
  "custom fields": async ({ ada }) => {
    const draft = { status: "Soup", custom: { minutes: 40, tags: ["vegan"] }, external_id: "recipe/17" }
    const { id } = await ada("write", "POST v1/statuses", draft)
    await ada("repeat", "POST v1/statuses", { ...draft, status: "Stew" })
    await ada("edit keeps them", `PUT v1/statuses/${id}`, { status: "Pea soup" })
    await ada("replace", `PUT v1/statuses/${id}`, { custom: { minutes: 5 } })
    await ada("remove", `PUT v1/statuses/${id}`, { custom: null })
    await ada("history", `GET v1/statuses/${id}/history`)
    await ada("as a text", "POST v1/statuses", { status: "Soup", custom: '{"minutes":40}' })
    await ada("no object", "POST v1/statuses", { status: "Soup", custom: [1] })
    await ada("long id", "POST v1/statuses", { status: "Soup", external_id: "a".repeat(129) })
    await ada(undefined, `DELETE v1/statuses/${id}`)
    await ada("repeat a deleted one", "POST v1/statuses", draft)
  },
  apps: async ({ ada, as, owner, word }) => {
    await ada("a member adds one", "POST x/admin/apps", { name: "Mine" })
    const { id } = await owner("add", "POST x/admin/apps", { name: `${word} recipes` })
    const keys = `x/admin/apps/${id}/keys`
    const key = await owner("server key", `POST ${keys}`, { kind: "server" })
    const [app, user] = [as(key.secret), as(`${key.secret}:42`)]
    const { account } = await app("create", "POST x/app/accounts", { external_id: "42", username: `${word}cook` })
    await app("create again", "POST x/app/accounts", { external_id: "42", username: `${word}other` })
    await app("taken name", "POST x/app/accounts", { external_id: "43", username: `${word}ada` })
    await app("find", "GET x/app/accounts/42")
    await app("find own ids", `GET x/app/accounts?id[]=${account.id}`)
    await user("post", "POST v1/statuses", { status: "Pea soup" })
    await as(`${key.secret}:44`)("unknown user", "GET v1/timelines/home")
    const signing = await owner("signing key", `POST ${keys}`, { kind: "signing", scopes: "read", days: 90 })
    const signed = as(await signedToken(signing, `${word}guest`))
    await signed("signed token", "GET v1/accounts/verify_credentials")
    await signed("beyond its scopes", "POST v1/statuses", { status: "Stew" })
    await app("delete", "DELETE x/app/accounts/42")
    await owner("remove with keys", `DELETE x/admin/apps/${id}`)
    await owner("revoke", `DELETE ${keys}/${key.id}`)
    await app("revoked", `GET x/app/accounts/${word}guest`)
  },
  webhooks: async ({ ada, bob, owner, receiver, record }) => {
    const events = ["status.created", "status.updated", "favourite.created", "status.deleted"]
    await owner("unknown event", "POST x/admin/webhooks", { url: receiver.url, events: ["status.read"] })
    const { id, secret } = await owner("add", "POST x/admin/webhooks", { url: receiver.url, events })
    const path = `x/admin/webhooks/${id}`
    const receive = async (type: string) => record(type, await receiver.take(type, secret))
    const post = await ada(undefined, "POST v1/statuses", { status: "Tea", custom: { cups: 2 } })
    await receive("status.created")
    await ada(undefined, `PUT v1/statuses/${post.id}`, { status: "Coffee" })
    await receive("status.updated")
    await bob(undefined, `POST v1/statuses/${post.id}/favourite`)
    await receive("favourite.created")
    await ada(undefined, `DELETE v1/statuses/${post.id}`)
    await receive("status.deleted")
    await owner("rotate", `POST ${path}/rotate`)
    await owner(undefined, `POST ${path}/ping`)
    // The previous secret still signs.
    await receive("ping")
    await owner("turn off", `PATCH ${path}`, { enabled: false })
    await owner("delete", `DELETE ${path}`)
  },
  hiding: async ({ ada, bob, nobody, owner, word }) => {
    const post = (by: typeof ada, more: object = {}) => by(undefined, "POST v1/statuses", { status: "Well", ...more })
    const root = await post(ada)
    const rude = await post(bob, { in_reply_to_id: root.id })
    const below = await post(owner, { in_reply_to_id: rude.id })
    await ada("hide", `PUT x/statuses/${rude.id}/hidden`)
    await bob(undefined, `DELETE v1/statuses/${rude.id}`)
    await nobody("deleted", `GET v1/statuses/${root.id}/context`)
    await ada(undefined, `POST v1/accounts/${rude.account.id}/block`)
    await bob("blocked", "POST v1/statuses", { status: "Again", in_reply_to_id: below.id })
    await ada(undefined, `POST v1/accounts/${rude.account.id}/unblock`)
    const { id } = await owner(undefined, "POST x/groups", { username: `${word}hedge`, visibility: "public" })
    await ada(undefined, `POST x/groups/${id}/join`)
    const closed = await post(ada, { group_id: id, reply_policy: "nobody" })
    await owner("moderator", "POST v1/statuses", { status: "Mind the rules", in_reply_to_id: closed.id })
    await owner(undefined, `DELETE x/groups/${id}`)
    await owner("log", "GET x/admin/log?limit=1")
  },
  "email preferences": async ({ ada }) => {
    await ada("read", "GET x/email_preferences")
    await ada("change", "PATCH x/email_preferences", { digest: "weekly" })
    await ada("unknown digest", "PATCH x/email_preferences", { digest: "hourly" })
  }
}
