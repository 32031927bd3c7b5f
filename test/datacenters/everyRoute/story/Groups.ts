/** Groups whose owner, moderators and members are in different cells. */
import type { Json } from "../Answers.ts"
import { refused } from "../Stage.ts"
import { type Cast, idOf, post, upload } from "./Cast.ts"

export const publicGroup = async ({ ann, bob, cat, dan, eve, members, servers, staff, visitors }: Cast) => {
  await bob("GET x/groups/permission")
  const { id } = await bob("POST x/groups", { username: "birders", visibility: "public", discoverable: true })
  const path = `x/groups/${id}`
  await bob(`PATCH ${path}`, upload(["avatar", "header"], { display_name: "Birders", rules: "Be quiet" }))
  await members(`GET ${path}`)
  await bob(`DELETE ${path}/avatar`)
  await bob(`DELETE ${path}/header`)
  await ann(`POST ${path}/join`)
  for (const read of [path, `${path}/members`, "x/groups/mine"]) await ann(`GET ${read}`)
  for (const person of [cat, dan, eve]) await person(`POST ${path}/join`)
  await bob(`PUT ${path}/members/${idOf(cat)}`, { role: "moderator" })
  await bob(`GET ${path}/members`)
  await ann(`PATCH ${path}/membership`, { notify: true })

  const first = await post(dan, "A heron at the pond", { group_id: id })
  await dan(`GET ${path}/timeline`)
  const second = await post(eve, "Buy feathers", { group_id: id })
  await members("GET x/groups/mine")
  await ann(`POST ${path}/read`, { last_read_id: first.id })
  await ann("GET v1/notifications?limit=2")
  await ann("POST v1/reports", { account_id: idOf(eve), status_ids: [second.id], category: "spam" })
  await cat(`PUT ${path}/pins/${first.id}`)
  await cat(`GET ${path}/timeline?pinned=true`)
  await visitors(`GET ${path}/timeline`)
  await bob(`GET ${path}/reports`)
  const [report] = await cat(`GET ${path}/reports`)
  await cat(`DELETE ${path}/pins/${first.id}`)
  await cat(`DELETE ${path}/statuses/${second.id}?reason=Spam`)
  await cat(`GET ${path}/timeline`)
  await cat(`POST ${path}/reports/${report.id}/resolve`)
  await cat(`GET ${path}/reports`)
  await cat(`POST ${path}/bans`, { account_id: idOf(dan) })
  for (const read of [path, `${path}/members`]) await cat(`GET ${read}`)
  // Dan's own counters are in a third cell, and not what cat has written.
  await cat(`GET ${path}/bans`, undefined, { steady: (banned) => banned.map(({ id }: Json) => id) })
  await dan(`POST ${path}/join`, undefined, refused)
  await cat(`DELETE ${path}/bans/${idOf(dan)}`)
  await cat(`DELETE ${path}/members/${idOf(eve)}`)
  await ann(`POST ${path}/leave`)
  for (const read of [path, `${path}/members`, "x/groups/mine"]) await ann(`GET ${read}`)
  await visitors(`GET ${path}/members`)
  await servers.run("remote-account-ranks")
  await visitors("GET x/groups")
  await staff("GET x/admin/groups")
}

export const joinLinks = async ({ actor, ann, bob, cat, join, members }: Cast) => {
  const { id } = await bob("POST x/groups", { username: "choir", visibility: "private", joining: "invitation" })
  const path = `x/groups/${id}`
  const { link: { code } } = await bob(`POST ${path}/link`)
  await members(`GET x/join/${code}`)
  await cat(`POST x/join/${code}`)
  await cat("GET x/groups/mine")
  await join(actor("tom"), 0, { invite_code: code })
  await bob(`PUT ${path}/members/${idOf(cat)}`, { role: "moderator" })
  await cat(`GET ${path}/members`)
  await cat(`GET ${path}/link`)
  await cat(`DELETE ${path}/link`)
  await ann(`POST x/join/${code}`, undefined, refused)
  await members("GET v1/notifications?limit=3")
}

export const privateGroup = async ({ ann, bob, cat, dan, eve, fay, members, servers, settle, staff }: Cast) => {
  const { id } = await cat("POST x/groups", { username: "owls", visibility: "private", joining: "approval" })
  const path = `x/groups/${id}`
  const secret = await post(cat, "Owls meet at midnight", { group_id: id })
  for (const person of [ann, dan]) await person(`POST ${path}/join`)
  await cat(`GET ${path}/requests`)
  await cat(`POST ${path}/requests/${idOf(ann)}/admit`)
  await cat(`POST ${path}/requests/${idOf(dan)}/reject`)
  for (const person of [eve, fay]) await cat(`POST ${path}/invitations`, { account_id: idOf(person) })
  await cat(`GET ${path}/invitations`)
  await cat(`DELETE ${path}/invitations/${idOf(fay)}`)
  await eve("GET x/groups/mine")
  await eve("GET v1/notifications?limit=1")
  await eve(`POST ${path}/join`)
  await eve(`GET ${path}/timeline`)
  await post(eve, "@cat I will be there at midnight", { in_reply_to_id: secret.id })
  for (const read of [`${path}/timeline`, `${path}/members`, `v1/statuses/${secret.id}/context`]) {
    await ann(`GET ${read}`)
  }
  await bob(`GET ${path}/timeline`, undefined, refused)
  await bob(`GET v1/statuses/${secret.id}`, undefined, refused)
  await members(`GET ${path}`)
  await servers.run("search-index")
  await servers.run("remote-search-text")
  await members("GET v2/search?q=midnight&type=statuses")
  await members("GET v2/search?q=there&type=statuses")
  await staff(`GET x/admin/groups/${id}/timeline`)
  await cat(`DELETE ${path}`)
  await cat("GET x/groups/mine")
  await settle()
  await members(`GET ${path}`, undefined, refused)
  await members(`GET v1/statuses/${secret.id}`, undefined, refused)
  await ann("GET x/groups/mine")
}
