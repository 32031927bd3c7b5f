/** Rules for replies, comments and narrowing, where author, moderator and repliers are in different cells. */
import { refused } from "../Stage.ts"
import { type Cast, idOf, post } from "./Cast.ts"

export const replyRules = async ({ ann, bob, cat, dan, eve, fay, members, visitors }: Cast) => {
  const root = await post(fay, "Which hedge is best, @ann?")
  const path = `v1/statuses/${root.id}`
  await fay("PUT x/safety_mode", { duration: "day" }, { steady: Object.keys })
  await members(`GET x/statuses/${root.id}/barriers`)
  await fay("DELETE x/safety_mode")
  const rude = await post(dan, "No hedge at all", { in_reply_to_id: root.id })
  const below = await post(eve, "That is no answer", { in_reply_to_id: rude.id })
  await fay(`PUT ${path}/interaction_policy`, { reply_policy: "mentioned" })
  for (const id of [root.id, below.id]) {
    await members(`GET v1/statuses/${id}`)
    await bob("POST v1/statuses", { status: "The yew", in_reply_to_id: id }, refused)
  }
  await post(ann, "The beech", { in_reply_to_id: below.id })
  await fay(`PUT x/statuses/${rude.id}/hidden`)
  await fay(`GET ${path}/context`)
  await dan(`GET ${path}/context`)
  await members(`GET ${path}/context`)
  await visitors(`GET ${path}/context?with_hidden=true`)
  await fay(`DELETE x/statuses/${rude.id}/hidden`)
  await members(`GET ${path}/context`)

  const shown = await post(ann, "My #hedge, for @bob and @cat")
  await ann(`PUT x/statuses/${shown.id}/audience`, { visibility: "private" })
  const comment = await post(bob, "Well cut, @cat and @dan", { in_reply_to_id: shown.id })
  await post(cat, "It is", { in_reply_to_id: comment.id })
  await cat(`GET v1/statuses/${shown.id}/context`)
  await cat("GET v1/notifications?types[]=mention&limit=1")
  await members(`GET v1/statuses?id[]=${shown.id}&id[]=${comment.id}`)
  await ann(`PUT x/statuses/${shown.id}/audience`, { visibility: "only_me" })
  await members(`GET v1/statuses?id[]=${shown.id}&id[]=${comment.id}`)
  await eve("POST x/audience/past", { visibility: "unlisted" })
  await eve("GET x/audience/past")
  await members(`GET v1/statuses/${below.id}`)

  const { id } = await bob("POST x/groups", { username: "hedgers", visibility: "public", posting: "moderators" })
  const group = `x/groups/${id}`
  for (const person of [ann, cat]) await person(`POST ${group}/join`)
  await ann("POST v1/statuses", { status: "A thread of mine", group_id: id }, refused)
  await bob(`PUT ${group}/members/${idOf(cat)}`, { role: "moderator" })
  const notice = await post(bob, "We cut on Monday", { group_id: id })
  const question = await post(ann, "At what time?", { in_reply_to_id: notice.id })
  await cat(`PUT ${group}/locks/${question.id}`)
  await cat(`GET v1/statuses/${notice.id}`)
  await members(`GET v1/statuses/${notice.id}/context`)
  await ann("POST v1/statuses", { status: "And where?", in_reply_to_id: question.id }, refused)
  await post(cat, "At nine", { in_reply_to_id: question.id })
  await bob(`DELETE ${group}/locks/${notice.id}`)
  await cat(`PATCH ${group}`, { posting: "members" })
  await post(ann, "I bring shears", { group_id: id })
  await post(ann, "Thank you for the time", { in_reply_to_id: question.id })
}
