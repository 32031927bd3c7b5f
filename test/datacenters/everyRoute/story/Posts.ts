/** Writing posts, and what people do with them. Ann, bob and cat follow each other, but cat does not follow ann. */
import { paging, refused } from "../Stage.ts"
import { type Cast, idOf, post, upload } from "./Cast.ts"

export const posts = async ({ ann, bob, cat, dan, eve, fay, members, servers, visitors }: Cast) => {
  const { id } = await post(bob, "Rooks nest in the #elm, @cat", { language: "en", spoiler_text: "Birds" })
  const path = `v1/statuses/${id}`
  await bob(`GET ${path}`)
  await bob("GET v1/timelines/home")
  await bob(`GET v1/accounts/${idOf(bob)}/statuses`)
  await members(`GET ${path}`)
  await ann(`GET ${path}?count_views=false`)

  await ann(`POST ${path}/favourite`)
  await ann(`GET ${path}/favourited_by`)
  await ann(`POST ${path}/reblog`)
  await ann(`GET ${path}/reblogged_by`)
  await ann(`POST ${path}/bookmark`)
  for (const list of [path, "v1/favourites", "v1/bookmarks", "v1/timelines/home"]) await ann(`GET ${list}`)
  for (const person of [cat, eve, fay]) await person(`POST ${path}/favourite`)
  for (const person of [dan, fay]) await person(`POST ${path}/reblog`)
  for (const part of ["", "/favourited_by", "/reblogged_by"]) await members(`GET ${path}${part}`)
  await cat.pages(`${path}/favourited_by?limit=3`)
  for (const verb of ["unfavourite", "unreblog", "unbookmark"]) await ann(`POST ${path}/${verb}`)
  for (const part of ["", "/favourited_by", "/reblogged_by"]) await ann(`GET ${path}${part}`)

  await bob(`PUT ${path}`, { status: "Rooks nest in the #elm and the #oak, @cat" })
  await bob(`GET ${path}/source`)
  await bob(`POST ${path}/pin`)
  await members(`GET ${path}/history`)
  await members(`GET v1/accounts/${idOf(bob)}/statuses?pinned=true`)
  await bob(`POST ${path}/unpin`)
  await members(`GET v1/accounts/${idOf(bob)}/statuses?pinned=true`)
  await servers.run("view-counts")
  await visitors(`GET x/posts/${id}/views`)

  const ids = [id]
  for (const visibility of ["unlisted", "private", "direct"]) {
    ids.push((await post(ann, `It is ${visibility}, @eve`, { visibility })).id)
  }
  await members(`GET v1/statuses?${ids.map((one) => `id[]=${one}`).join("&")}`)
  await eve(`GET v1/statuses?${ids.map((one) => `id[]=${one}`).join("&")}&count_views=false`)
  await visitors(`GET x/posts?${ids.map((one) => `ids[]=${one}`).join("&")}`)
  await members(`GET v1/accounts/${idOf(ann)}/statuses`)
  await cat(`POST v1/statuses/${ids[2]}/favourite`, undefined, refused)

  const mistake = await post(cat, "A mistake")
  await bob(`POST v1/statuses/${mistake.id}/reblog`)
  await bob(`DELETE v1/statuses/${mistake.id}`, undefined, refused)
  await cat(`DELETE v1/statuses/${mistake.id}`)
  await cat(`GET v1/statuses/${mistake.id}`, undefined, refused)
  await members(`GET v1/statuses/${mistake.id}`, undefined, refused)
  await members(`GET v1/accounts/${idOf(bob)}/statuses`)

  const later = await post(cat, "Later", { scheduled_at: "2099-01-01T00:00:00Z" })
  await cat(`PUT v1/scheduled_statuses/${later.id}`, { scheduled_at: "2098-01-01T00:00:00Z" })
  await cat("GET v1/scheduled_statuses")
  await cat(`GET v1/scheduled_statuses/${later.id}`)
  await cat.vary("v1/scheduled_statuses", paging)
  await cat(`DELETE v1/scheduled_statuses/${later.id}?delete_media=true`)
}

export const threads = async ({ ann, bob, cat, dan, eve, fay, members, visitors }: Cast) => {
  // Nobody of cell 0 follows fay, so her posts have no rows there.
  const root = await post(fay, "Which tree is best?")
  const path = `v1/statuses/${root.id}`
  const first = await post(ann, "@fay The elm", { in_reply_to_id: root.id })
  await ann(`GET ${path}/context`)
  await ann(`GET ${path}`)
  const second = await post(eve, "@ann No, the oak", { in_reply_to_id: first.id })
  await post(dan, "@eve Between us, the ash", { in_reply_to_id: second.id, visibility: "private" })
  await post(bob, "@fay Any tree", { in_reply_to_id: root.id })
  await members(`GET ${path}/context`)
  await visitors(`GET v1/statuses/${second.id}/context`)
  await bob.twoPages(`${path}/context?page_size=2&with_hidden=true`)
  await bob(`GET ${path}/context?order=top`)
  await bob(`GET ${path}/context?order=top&alternate=true`)
  await ann(`POST v1/statuses/${first.id}/mute`)
  await ann(`GET ${path}/context`)
  await ann(`POST v1/statuses/${first.id}/unmute`)

  const quote = await post(bob, "A good question", { quoted_status_id: root.id })
  await bob(`GET ${path}/quotes`)
  await bob(`GET ${path}`)
  await post(dan, "I wonder too", { quoted_status_id: root.id })
  await members(`GET ${path}/quotes`)
  await fay(`POST ${path}/quotes/${quote.id}/revoke`)
  await fay(`GET ${path}/quotes`)
  await fay(`GET v1/statuses/${quote.id}`)
  await fay(`PUT ${path}/interaction_policy`, { quote_approval_policy: "nobody" })
  await members(`GET v1/statuses/${quote.id}`)
  await members(`GET ${path}`)
  await ann("POST v1/statuses", { status: "Me too", quoted_status_id: root.id }, refused)

  const regret = await post(dan, "@fay The pine", { in_reply_to_id: root.id })
  await cat(`GET ${path}/context`)
  await dan(`DELETE v1/statuses/${regret.id}`)
  await dan(`GET ${path}/context`)
  await dan(`GET ${path}`)
}

export const attachments = async ({ ann, bob, cat, eve, members, site, visitors }: Cast) => {
  const picture = await cat("POST v2/media", upload(["file"], { description: "A rook" }))
  await cat(`PUT v1/media/${picture.id}`, { description: "A young rook", focus: "0.5,0.5" })
  await cat(`GET v1/media/${picture.id}`)
  await cat(`DELETE v1/media/${(await cat("POST v1/media", upload(["file"]))).id}`)
  const shown = await post(cat, "A picture from the #elm", { media_ids: [picture.id] })
  await members(`GET v1/statuses/${shown.id}`)
  await visitors(`GET ${shown.media_attachments[0].url}`)
  await members(`GET v1/accounts/${idOf(cat)}/statuses?only_media=true`)

  const { poll } = await post(bob, "Tea?", { poll: { options: ["Yes", "No"], expires_in: 3_600 } })
  for (const [i, voter] of [ann, cat, eve].entries()) {
    await voter(`POST v1/polls/${poll.id}/votes`, { choices: [i % 2] })
    await voter(`GET v1/polls/${poll.id}`)
  }
  await ann(`POST v1/polls/${poll.id}/votes`, { choices: [1] }, refused)
  await members(`GET v1/polls/${poll.id}`)

  for (const person of [ann, bob, cat]) await post(person, `${person.self.username} reads #news at ${site}/rooks`)
  await members(`GET v1/timelines/link?url=${site}/rooks`)
}
