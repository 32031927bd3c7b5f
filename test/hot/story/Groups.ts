/** Members and moderators of the two large groups. */
import { hashtag } from "@rookery/testkit/hot/Names"
import type { Cast } from "../Cast.ts"
import { below } from "./Reading.ts"

const members = async ({ fan, moderator, otherFan }: Cast, id: string, post: string) => {
  const path = `x/groups/${id}`
  for (const person of [fan, moderator]) {
    await person.reads("x/groups/mine", ...below(path, "", "/members", "/threads", "/timeline"))
  }
  await fan.reads(
    ...below(`${path}/timeline?`, "pinned=true", "only_media=true", "exclude_replies=true", `tagged=${hashtag}`),
    `v2/search?q=hello&group_id=${id}`
  )
  await fan(`POST ${path}/read`, { last_read_id: post })
  await fan(`PATCH ${path}/membership`, { notify: true })
  await otherFan(1)("POST v1/statuses", { status: "Good evening", group_id: id })
  await otherFan(1)("POST v1/statuses", { status: "@moderator Look", in_reply_to_id: post })
  await otherFan(1)(`POST v1/statuses/${post}/favourite`)
  await otherFan(1)("POST v1/reports", { account_id: fan.id, status_ids: [post] })
  await otherFan(1)(`POST ${path}/leave`)
  await otherFan(1)(`GET ${path}/own_statuses`)
  await otherFan(1)(`POST ${path}/join`)
}

const moderation = async ({ moderator, newcomer, otherFan }: Cast, id: string, post: string) => {
  const path = `x/groups/${id}`
  await moderator(`PATCH ${path}`, { rules: "Be kind" })
  await moderator(`PUT ${path}/members/${otherFan(2).id}`, { role: "moderator" })
  await moderator(`DELETE ${path}/members/${otherFan(2).id}`)
  for (const [list, person] of [["bans", otherFan(3)], ["invitations", newcomer]] as const) {
    await moderator(`POST ${path}/${list}`, { account_id: person.id })
    await moderator(`GET ${path}/${list}`)
    await moderator(`DELETE ${path}/${list}/${person.id}`)
  }
  for (const list of ["pins", "locks"]) {
    for (const method of ["PUT", "DELETE"]) await moderator(`${method} ${path}/${list}/${post}`)
  }
  const [report] = await moderator(`GET ${path}/reports`)
  await moderator(`POST ${path}/reports/${report.id}/resolve`)
  await moderator(`DELETE ${path}/statuses/${post}`)
  await moderator.reads("x/admin/groups", `x/admin/groups/${id}/timeline`)
}

export const publicGroup = async (cast: Cast) => {
  const { middle, names: { cast: { group }, posts }, visitor } = cast
  await visitor.reads("x/groups", ...below(`x/groups/${group.id}`, "", "/members", "/threads", "/timeline"))
  for (const part of [members, moderation]) await part(cast, group.id, posts.inGroup.at(middle))
}

export const privateGroup = async (cast: Cast) => {
  const { middle, moderator, names, newcomer, otherFan } = cast
  const [{ id }, posts] = [names.cast.privateGroup, names.posts.inPrivateGroup]
  const path = `x/groups/${id}`
  for (const part of [members, moderation]) await part(cast, id, posts.at(middle))

  await newcomer(`POST ${path}/join`)
  await moderator(`GET ${path}/requests`)
  await moderator(`POST ${path}/requests/${otherFan(1).id}/admit`)
  await moderator(`POST ${path}/requests/${newcomer.id}/reject`)
  const { link } = await moderator(`POST ${path}/link`)
  for (const method of ["GET", "POST"]) await newcomer(`${method} x/join/${link.code}`)
  for (const method of ["GET", "DELETE"]) await moderator(`${method} ${path}/link`)
}
