/**
 * Writes markers through every route that takes a text. `zqpost` is in posts that are deleted, `zqself` in what goes
 * with an account, `zqname` in usernames, `zqid` in an app's id for a post, and `zqreport` in a report.
 */
import { formOf } from "@rookery/testkit/files/Documents"
import { createECDH } from "node:crypto"
import type { Json } from "../datacenters/everyRoute/Answers.ts"
import type { Actor } from "../datacenters/everyRoute/Stage.ts"
import { type Cast, idOf, password, post, upload } from "../datacenters/everyRoute/story/Cast.ts"

const textsOf = (word: string) => ({ spoiler_text: word, activity_type: word, custom: { [word]: word } })
const pollOf = (word: string) => ({ options: [`${word} a`, `${word} b`], expires_in: 864_000 })

/** Posts of each kind, with edits. People of all cells read them and act on them. */
export const posts = async ({ bob, cat, members, site }: Cast, by: Actor, word: string): Promise<Array<Json>> => {
  const picture = await by("POST v1/media", upload(["file"], { description: word }))
  await by(`PUT v1/media/${picture.id}`, { description: `${word} again` })
  const form = formOf(`${word}.txt`, Buffer.from(word))
  form.set("description", word)
  const file = await by("POST v2/media", form)
  const group = await by("POST x/groups", { username: `club_${word.slice(2)}`, visibility: "public" })
  const all = [
    await post(by, `${word} #${word}Tag`, { ...textsOf(word), media_ids: [picture.id, file.id] }),
    await post(by, `${word} poll`, { poll: pollOf(word) }),
    await post(by, `${word} ${site}/${word}`),
    await post(by, `@ann @bob @cat ${word}`, { visibility: "direct" }),
    await post(by, `${word} in a group`, { group_id: group.id })
  ]
  await by(`PUT v1/statuses/${all[0].id}`, {
    ...textsOf(`${word}2`),
    status: `${word} edited #${word}Tag`,
    media_ids: [picture.id],
    media_attributes: [{ id: picture.id, description: `${word} edited` }]
  })
  await by(`PUT v1/statuses/${all[1].id}`, { status: word, poll: pollOf(`${word}2`) })
  await by(`PATCH x/statuses/${all[0].id}/custom`, { custom: { more: word } })
  for (const { id } of all) await members(`GET v1/statuses/${id}`)
  await bob(`POST v1/polls/${all[1].id}/votes`, { choices: [0] })
  await bob(`POST v1/statuses/${all[0].id}/reblog`)
  await bob("POST x/timelines/for-you/show_less", { status_id: all[0].id })
  await cat(`PUT x/statuses/${all[0].id}/reaction`, { emoji: "🎉" })
  await post(cat, "An answer", { in_reply_to_id: all[0].id, quoted_status_id: all[1].id })
  return all
}

/** Returns the id of a group that the person owns. */
export const account = async ({ bob, olga, pushService }: Cast, by: Actor): Promise<string> => {
  const word = "zqself"
  const names = { display_name: word, note: word }
  for (const path of ["accounts/update_credentials", "profile"]) {
    await by(`PATCH v1/${path}`, {
      ...names,
      avatar_description: word,
      header_description: word,
      attribution_domains: [`${word}.example`],
      fields_attributes: [{ name: word, value: word }]
    })
  }
  await by("PATCH v1/profile", upload(["avatar"]))
  await by(`POST v1/accounts/${idOf(bob)}/note`, { comment: word })
  await by(`POST v1/accounts/${idOf(bob)}/follow`)
  await by("POST v1/featured_tags", { name: word })
  await by(`POST v1/tags/${word}/follow`)
  const twice = async (path: string, body: object) => {
    const { id } = await by(`POST ${path}`, body)
    await by(`PUT ${path}/${id}`, body)
    return id
  }
  await twice("v1/lists", { title: word })
  await twice("v1/filters", { phrase: word, context: ["home"] })
  const filter = await twice("v2/filters", { title: word, context: ["home"], keywords_attributes: [{ keyword: word }] })
  const keyword = await by(`POST v2/filters/${filter}/keywords`, { keyword: `${word}2` })
  await by(`PUT v2/filters/keywords/${keyword.id}`, { keyword: `${word}3` })
  const endpoint = `${pushService.url}/${word}`
  const keys = { p256dh: createECDH("prime256v1").generateKeys("base64url"), auth: "A".repeat(22) }
  await by("POST v1/push/subscription", { subscription: { endpoint, keys } })
  await by("PUT v1/push/subscription", { endpoint, data: { policy: "none" } })
  await by("POST x/account/email", { email: `${word}2@rookery.example`, password })
  await by("POST x/invitations", { note: word })
  await post(by, word, { scheduled_at: new Date(Date.now() + 100 * 86_400_000).toISOString() })
  const { id } = await by("POST x/groups", { ...names, username: "zqname_club", rules: word, visibility: "private" })
  await by(`PATCH x/groups/${id}`, { ...names, rules: `${word}2` })
  await olga(`POST v1/admin/accounts/${idOf(by)}/action`, { type: "none", text: "No ads, zqname" })
  await by(`POST x/sanctions/${(await by("GET x/sanctions"))[0].id}/appeal`, { text: word })
  return id
}

/** `user` acts for the app's id `zqself`. Its one post is deleted here. */
export const ofApp = async (server: Actor, user: Actor): Promise<string> => {
  const [word, path] = ["zqself", "x/app/accounts"]
  const custom = { word }
  const made = await server(`POST ${path}`, { external_id: word, username: "zqname_cook", display_name: word, custom })
  await server(`PATCH ${path}/${word}/custom`, { custom })
  const url = `https://shop.example/${word}`
  await server(`POST ${path}/${word}/notifications`, { text: word, url, custom, idempotency_key: word })
  const { id } = await post(user, "zqpost", { external_id: "zqid", feeds: ["zqpost:1"] })
  await user(`PUT v1/statuses/${id}`, { feeds: ["zqpost:2"] })
  const named = { author: word, external_id: "zqid" }
  const edit = { ...textsOf("zqpost"), status: "zqpost 2", poll: pollOf("zqpost"), feeds: ["zqpost:3"] }
  await server("PUT x/app/statuses", { statuses: [{ ...named, ...edit }] })
  await server("PATCH x/app/statuses/custom", { statuses: [{ ...named, custom: { more: "zqpost" } }] })
  await server("POST x/app/statuses/delete", { statuses: [named] })
  const later = await post(user, word, { scheduled_at: new Date(Date.now() + 100 * 86_400_000).toISOString() })
  const draft = { ...textsOf(word), status: `${word} 2`, poll: pollOf(word), feeds: [`${word}:1`] }
  await user(`PUT v1/scheduled_statuses/${later.id}`, draft)
  // Names, and the reasons in the staff's log, are kept.
  await server(`POST ${path}/${word}/rename`, { username: "zqname_chef" })
  await server(`POST ${path}/${word}/suspension`, { text: "No ads, zqname", reason: "zqname" })
  return made.account.id
}
