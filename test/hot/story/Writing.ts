/** What single people do to the hot objects. */
import { emoji, hashtag, pollOptions } from "@rookery/testkit/hot/Names"
import type { Cast } from "../Cast.ts"

export const interactions = async ({ fan, middle, names: { posts, viral }, newcomer, star }: Cast) => {
  const path = `v1/statuses/${viral}`
  for (const verb of ["favourite", "reblog", "bookmark", "mute"]) {
    await fan(`POST ${path}/un${verb}`)
    for (const person of [fan, fan, newcomer]) await person(`POST ${path}/${verb}`)
  }
  await fan(`PUT x/statuses/${viral}/reaction`, { emoji })
  await fan(`DELETE x/statuses/${viral}/reaction`)
  await newcomer(`POST v1/polls/${viral}/votes`, { choices: [1] })
  for (const more of [{ in_reply_to_id: viral }, { quoted_status_id: viral }, { visibility: "private" }]) {
    const { id } = await fan("POST v1/statuses", { status: `@star #${hashtag}`, ...more })
    await fan(`PUT v1/statuses/${id}`, { status: "Never mind" })
  }
  await star.reads(`x/statuses/${posts.replies.at(middle)}/barriers`)
  for (const method of ["PUT", "DELETE"]) await star(`${method} x/statuses/${posts.replies.at(middle)}/hidden`)
  await star(`POST ${path}/quotes/${posts.quotes.at(middle + 1)}/revoke`)
  for (const own of [posts.replies, posts.quotes, posts.tagged]) await fan(`DELETE v1/statuses/${own.at(middle)}`)
  await fan("POST x/timelines/for-you/seen", { status_ids: [viral] })
  await fan("POST x/timelines/for-you/show_less", { status_id: viral })
  await fan(`DELETE x/timelines/for-you/show_less?status_id=${viral}`)
}

export const relations = async ({ fan, newcomer, otherFan, star }: Cast) => {
  const verbs = ["unfollow", "follow", "endorse", "unendorse", "pin", "unpin", "note", "mute", "block"]
  for (const [person, other] of [[otherFan(1), star], [star, otherFan(2)]] as const) {
    for (const verb of verbs) await person(`POST v1/accounts/${other.id}/${verb}`)
    await person.reads("v1/blocks", "v1/mutes", "v1/endorsements", "v1/timelines/home", "v2/notifications")
    for (const verb of ["unmute", "unblock"]) await person(`POST v1/accounts/${other.id}/${verb}`)
  }
  await star(`POST v1/accounts/${otherFan(3).id}/remove_from_followers`)
  await newcomer(`DELETE v1/suggestions/${star.id}`)

  await star("PATCH v1/accounts/update_credentials", { locked: true })
  for (const [person, answer] of [[newcomer, "authorize"], [otherFan(3), "reject"]] as const) {
    await person(`POST v1/accounts/${star.id}/follow`)
    await star(`POST v1/follow_requests/${person.id}/${answer}`)
  }
  await star("PATCH v1/profile", { locked: false, display_name: "Star" })

  const { id } = await fan("POST v1/lists", { title: "Stars" })
  await fan(`POST v1/lists/${id}/accounts`, { account_ids: [star.id] })
  await fan.reads(`v1/lists/${id}/accounts`, `v1/timelines/list/${id}`)
  await fan(`DELETE v1/lists/${id}/accounts?account_ids[]=${star.id}`)
}

export const hashtags = async ({ fan, star }: Cast) => {
  for (const verb of ["unfollow", "follow", "feature", "unfeature"]) await fan(`POST v1/tags/${hashtag}/${verb}`)
  const { id } = await star("POST v1/featured_tags", { name: hashtag })
  await star("GET v1/featured_tags")
  await star(`DELETE v1/featured_tags/${id}`)
}

export const conversation = async ({ friend, middle, names: { posts: { messages } }, star }: Cast) => {
  const [{ id }] = await star("GET v1/conversations")
  await star.reads(`x/conversations/statuses?account_ids[]=${friend.id}`, `v1/statuses/${messages.at(middle)}/context`)
  for (const verb of ["unread", "read"]) await star(`POST v1/conversations/${id}/${verb}`)
  const message = { status: "@friend Yes", visibility: "direct", in_reply_to_id: messages.at(middle) }
  await star(`DELETE v1/statuses/${(await star("POST v1/statuses", message)).id}`)
  await friend(`DELETE v1/statuses/${messages.at(middle)}`)
  await star.reads(`x/conversations/statuses?conversation_id=${id}`)
  await star(`DELETE v1/conversations/${id}`)
  await star("POST v1/statuses", { status: "@friend @moderator Bye", visibility: "direct" })
  await star(`POST x/conversations/${(await star("GET v1/conversations"))[0].id}/leave`)
}

export const notificationRequests = async ({ otherFan, star }: Cast) => {
  const path = "v1/notifications/requests"
  await star("PUT v1/notifications/policy", { filter_not_following: true })
  await star("PATCH v1/notifications/policy", { filter_not_followers: true })
  await star("PUT v2/notifications/policy", { for_not_following: "filter", for_not_followers: "filter" })
  for (const n of [4, 5, 6, 7]) await otherFan(n)("POST v1/statuses", { status: "@star Hello" })
  const [a, b, c, d] = await star(`GET ${path}`)
  await star(`GET ${path}/${a.id}`)
  for (const [verb, one, other] of [["accept", a, b], ["dismiss", c, d]]) {
    await star(`POST ${path}/${one.id}/${verb}`)
    await star(`POST ${path}/${verb}`, { id: [other.id] })
  }
  await star("PATCH v2/notifications/policy", { for_not_following: "accept", for_not_followers: "accept" })
  await star("POST x/notifications/requests/block", { id: [d.id] })
  await star(`POST v1/accounts/${d.account.id}/unblock`)
}

export const streams = async ({ fan, star }: Cast) => {
  const mention = (text: string) => fan("POST v1/statuses", { status: `@star ${text}` })
  for (const [i, person] of [star, fan].entries()) {
    const events = await person.listens("x/stream", `Live ${i}`, () => mention(`Live ${i}`))
    const cursor = events.split("\n").findLast((line) => line.startsWith("id: "))!.slice(4)
    await mention(`Missed ${i}`)
    await person.listens(`x/stream?cursor=${cursor}`, `Missed ${i}`)
  }
}

export const starWrites = async ({ names: { viral }, otherFan, settle, star }: Cast) => {
  const path = `v1/statuses/${viral}`
  await star("POST v1/statuses", { status: `More of the #${hashtag}` })
  for (const verb of ["pin", "unpin"]) await star(`POST ${path}/${verb}`)
  await star(`PUT ${path}`, { status: `Did you see the #${hashtag}?`, poll: { options: pollOptions, expires_in: 600 } })
  await star(`PUT ${path}/interaction_policy`, { quote_approval_policy: "followers" })
  await star(`PATCH x/statuses/${viral}/custom`, { custom: { mood: "glad" } })
  const { id } = await star("POST v1/statuses", { status: `Less of the #${hashtag}` })
  await star(`PUT x/statuses/${id}/audience`, { visibility: "only_me" })
  await otherFan(8)("POST x/audience/past", { visibility: "unlisted" })
  await otherFan(8)("GET x/audience/past")
  await settle()
}
