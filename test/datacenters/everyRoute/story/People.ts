/** Profiles, and the relations between people. */
import { paging, refused } from "../Stage.ts"
import { type Cast, idOf, password, post, upload } from "./Cast.ts"

export const profiles = async ({ ann, bob, cat, dan, eve, fay, members, visitors }: Cast) => {
  for (const person of [ann, bob, cat, dan, eve, fay]) {
    const display_name = `${person.self.username} the rook`
    await person("PATCH v1/accounts/update_credentials", { display_name, discoverable: true, indexable: true })
  }
  const fields_attributes = [{ name: "Nest", value: "Elm" }]
  await bob("PATCH v1/profile", { note: "I count #rooks with @ann", fields_attributes, source: { language: "en" } })
  await bob("PATCH v1/accounts/update_credentials", upload(["avatar", "header"], { avatar_description: "Me" }))
  await bob("GET v1/profile")
  await bob("GET v1/preferences")
  await bob(`GET v1/accounts/${idOf(bob)}`)
  const { avatar } = await members(`GET v1/accounts/${idOf(bob)}`)
  await visitors(`GET ${avatar}`)
  await visitors("GET v1/accounts/lookup?acct=bob")
  await visitors("GET /.well-known/webfinger?resource=acct:bob@localhost:8080")
  await bob("DELETE v1/profile/avatar")
  await bob("DELETE v1/profile/header")
  await members(`GET v1/accounts?id[]=${idOf(ann)}&id[]=${idOf(bob)}&id[]=${idOf(cat)}`)
  await ann(`GET v1/accounts/${idOf(bob)}/identity_proofs`)
  await ann("GET v1/domain_blocks")
  await ann("GET v1/annual_reports")
  await ann("GET v1/annual_reports/2025/state")
}

export const follows = async ({ ann, bob, cat, dan, eve, fay, members, visitors }: Cast) => {
  await ann(`GET v1/accounts/${idOf(bob)}`)
  await ann(`POST v1/accounts/${idOf(bob)}/follow`, { notify: true })
  await ann(`GET v1/accounts/${idOf(bob)}`)
  await ann(`GET v1/accounts/${idOf(bob)}/followers`)
  await ann(`GET v1/accounts/${idOf(ann)}/following`)
  await ann("GET v1/accounts/verify_credentials")
  const graph = [[ann, cat], [bob, ann, cat, eve], [cat, bob, dan], [dan, bob, eve, ann], [eve, bob, fay], [fay, bob]]
  for (const [follower, ...followees] of graph) {
    for (const followee of followees) await follower!(`POST v1/accounts/${idOf(followee)}/follow`)
  }
  await members(`GET v1/accounts/${idOf(bob)}`)
  await members(`GET v1/accounts/${idOf(bob)}/followers`)
  await visitors(`GET v1/accounts/${idOf(bob)}/following`)
  await cat.pages(`v1/accounts/${idOf(bob)}/followers?limit=2`)

  await fay("PATCH v1/accounts/update_credentials", { locked: true })
  for (const person of [ann, bob, cat]) await person(`POST v1/accounts/${idOf(fay)}/follow`)
  await fay("GET v1/follow_requests")
  await fay.vary("v1/follow_requests", paging)
  await fay("GET v1/notifications?types[]=follow_request")
  await fay(`POST v1/follow_requests/${idOf(ann)}/authorize`)
  await fay(`POST v1/follow_requests/${idOf(bob)}/reject`)
  await fay("GET v1/follow_requests")
  await fay(`GET v1/accounts/${idOf(fay)}/followers`)
  await fay("GET v1/accounts/verify_credentials")
  await members(`GET v1/accounts/relationships?id[]=${idOf(fay)}&id[]=${idOf(dan)}`)
  await fay(`POST v1/accounts/${idOf(ann)}/remove_from_followers`)
  await fay(`GET v1/accounts/${idOf(fay)}/followers`)
  await fay("PATCH v1/accounts/update_credentials", { locked: false })
  await cat(`POST v1/accounts/${idOf(fay)}/unfollow`)
  await members(`GET v1/accounts/relationships?id[]=${idOf(fay)}`)

  await bob(`POST v1/accounts/${idOf(ann)}/note`, { comment: "From the elm" })
  await bob(`POST v1/accounts/${idOf(ann)}/endorse`)
  await bob(`POST v1/accounts/${idOf(cat)}/pin`)
  await bob("GET v1/endorsements")
  await members(`GET v1/accounts/${idOf(bob)}/endorsements`)
  await ann.vary(`v1/accounts/${idOf(bob)}/endorsements`, paging)
  await members(`GET v1/accounts/${idOf(bob)}/endorsements?min_id=0&limit=1`)
  await bob.vary("v1/endorsements", paging)
  await bob(`POST v1/accounts/${idOf(ann)}/unendorse`)
  await bob(`POST v1/accounts/${idOf(cat)}/unpin`)
  await members(`GET v1/accounts/${idOf(bob)}/endorsements`)
}

export const hiding = async ({ actor, bob, cat, eve, join, members, settle }: Cast) => {
  const kim = await join(actor("kim"), 0)
  for (const other of [bob, cat]) await kim(`POST v1/accounts/${idOf(other)}/follow`)
  await bob(`POST v1/accounts/${idOf(kim)}/follow`)
  const { id } = await post(kim, "Kim is new here")
  await kim(`POST v1/accounts/${idOf(cat)}/mute`, { duration: 3_600 })
  await kim("GET v1/mutes")
  // The mute applies at once. The counters of remote authors come with the next message of the change feed.
  await kim("GET v1/timelines/home?limit=5", undefined, { steady: (page) => page.map(({ content }) => content) })
  await settle()
  await kim("GET v1/timelines/home?limit=5")
  await kim(`POST v1/accounts/${idOf(cat)}/unmute`)
  await kim(`POST v1/accounts/${idOf(bob)}/block`)
  await kim("GET v1/blocks")
  await kim("GET v1/timelines/home?limit=5")
  await kim(`GET v1/accounts/${idOf(kim)}/followers`)
  await kim(`GET v1/accounts/${idOf(bob)}/followers`)
  await kim("GET v1/accounts/verify_credentials")
  await bob(`GET v1/accounts/relationships?id[]=${idOf(kim)}`)
  await bob(`GET v1/statuses/${id}`, undefined, refused)
  await bob(`GET v1/accounts/${idOf(kim)}/statuses`)
  await bob(`POST v1/accounts/${idOf(kim)}/follow`, undefined, refused)
  await kim(`POST v1/accounts/${idOf(bob)}/unblock`)
  await kim(`POST v1/accounts/${idOf(cat)}/unfollow`)
  await kim(`GET v1/accounts/${idOf(cat)}`)
  await kim(`GET v1/accounts/${idOf(cat)}/followers`)

  await eve("PATCH v1/accounts/update_credentials", { hide_collections: true })
  await members(`GET v1/accounts/${idOf(eve)}/followers`)
  await members(`GET v1/accounts/${idOf(eve)}/following`)
}

export const leaving = async ({ actor, ann, bob, join, members, staff, visitors }: Cast) => {
  const lea = await join(actor("lea"), 2)
  const question = await post(bob, "Who is leaving?")
  await lea(`POST v1/accounts/${idOf(bob)}/follow`)
  await lea(`POST v1/statuses/${question.id}/favourite`)
  const reply = await post(lea, "@bob I am", { in_reply_to_id: question.id })
  await ann(`POST v1/accounts/${idOf(lea)}/follow`)
  await ann(`POST v1/statuses/${reply.id}/reblog`)
  await lea("GET x/account")
  await visitors(`GET ${(await lea("POST x/account/archive")).url}`)
  await lea("POST x/account/delete", { password })
  await lea("GET v1/accounts/verify_credentials", undefined, refused)
  await members(`GET v1/accounts/${idOf(lea)}`, undefined, refused)
  await members("GET v1/accounts/lookup?acct=lea", undefined, refused)
  await members(`GET v1/statuses/${reply.id}`, undefined, refused)
  for (const part of ["", "/context", "/favourited_by"]) await members(`GET v1/statuses/${question.id}${part}`)
  await members(`GET v1/accounts/${idOf(bob)}/followers`)
  await members(`GET v1/accounts/${idOf(ann)}/statuses?limit=2`)
  await bob("GET v1/notifications?limit=3")
  await staff("GET x/admin/accounts?limit=3")
}
