/** What `bring-back` returns equals the server before the deletion, and nothing else changes (the exception in I3). */
import { assert, expect, it } from "@effect/vitest"
import { rmSync } from "node:fs"
import { join } from "node:path"
import { inVillage, password } from "./Village.ts"

const fill = async ({ signUp }) => {
  const [ann, bob, cat, dan] = [await signUp("ann"), await signUp("bob"), await signUp("cat"), await signUp("dan")]
  await ann("PATCH v1/accounts/update_credentials", { display_name: "Ann 李", note: "Counts rooks" })
  await ann.upload("PATCH v1/accounts/update_credentials", "avatar")
  for (const [follower, followee] of [[ann, bob], [bob, ann], [cat, ann], [ann, cat]]) {
    await follower(`POST v1/accounts/${followee.id}/follow`)
  }
  await ann(`POST v1/accounts/${dan.id}/block`)
  await dan(`POST v1/accounts/${ann.id}/mute`)
  await bob(`POST v1/accounts/${ann.id}/note`, { comment: "met at the pond" })
  await ann("POST v1/tags/birds/follow")
  await ann("POST v2/filters", { title: "crows", context: ["home"], keywords_attributes: [{ keyword: "crow" }] })
  for (const [owner, member] of [[ann, bob], [bob, ann]]) {
    await owner(`POST v1/lists/${(await owner("POST v1/lists", { title: "friends" })).id}/accounts`, {
      account_ids: [member.id]
    })
  }

  const media_ids = [(await ann.upload("POST v2/media", "file")).id]
  const picture = await ann.post("Two rooks", { media_ids })
  await ann(`PUT v1/statuses/${picture.id}`, { status: "Three rooks #birds", media_ids })
  await ann(`POST v1/statuses/${picture.id}/pin`)
  await bob(`POST v1/statuses/${picture.id}/reblog`)
  await cat(`POST v1/statuses/${picture.id}/favourite`)
  await cat.post("@ann Lovely", { in_reply_to_id: picture.id })
  const poll = await ann.post("Which?", { poll: { options: ["rook", "jackdaw"], expires_in: 86_400 } })
  await bob(`POST v1/polls/${poll.id}/votes`, { choices: [1] })
  await ann.post("For my followers and @bob", { visibility: "private" })
  const message = await ann.post("@bob A secret", { visibility: "direct" })
  await bob.post("@ann Safe with me", { visibility: "direct", in_reply_to_id: message.id })

  const other = await bob.post("A heron")
  const asked = await bob.post("Tea?", { poll: { options: ["yes", "no"], expires_in: 86_400 } })
  await ann(`POST v1/polls/${asked.id}/votes`, { choices: [0] })
  await ann(`PUT x/statuses/${other.id}/reaction`, { emoji: "🎉" })
  for (const action of ["reblog", "bookmark"]) await ann(`POST v1/statuses/${other.id}/${action}`)
  await ann.post("@bob Where?", { in_reply_to_id: other.id })
  await ann.post("Look", { quoted_status_id: other.id })

  const pond = await bob("POST x/groups", { username: "pond", visibility: "public" })
  await ann(`POST v1/accounts/${pond.id}/follow`)
  await ann.post("Frogs", { group_id: pond.id })
  const choir = await cat("POST x/groups", { username: "choir", visibility: "private", rules: "Sing" })
  await cat(`POST x/groups/${choir.id}/invitations`, { account_id: bob.id })
  await bob(`POST v1/accounts/${choir.id}/follow`)
  await cat(`POST x/groups/${choir.id}/bans`, { account_id: dan.id })
  const practice = await cat.post("Practice #tonight", { group_id: choir.id })
  await bob.post("I will come", { group_id: choir.id, in_reply_to_id: practice.id })
  return { ann, bob, cat, choir, dan, other, picture, pond }
}

const viewsOf = ({ ann, bob, choir, other, picture, pond }) => [
  "v1/timelines/home?limit=40",
  "v1/timelines/tag/birds",
  "v1/conversations",
  "v1/bookmarks",
  "v1/favourites",
  "v1/lists",
  "v1/blocks",
  "v2/filters",
  "v2/search?q=rooks&type=statuses",
  "v2/search?q=ann&type=accounts",
  `v1/accounts/relationships?id[]=${ann.id}&id[]=${bob.id}&id[]=${choir.id}`,
  ...["", "/statuses", "/statuses?pinned=true", "/followers", "/following"].map((end) => `v1/accounts/${ann.id}${end}`),
  `v1/statuses/${picture.id}/history`,
  ...[picture, other].flatMap(({ id }) => [`v1/statuses/${id}`, `v1/statuses/${id}/context`]),
  `x/groups/${pond.id}`,
  "x/groups/mine"
]

const look = async (cast, viewers) => {
  const views = {}
  for (const [name, viewer] of Object.entries(viewers)) {
    const ofChoir = name === "ann" ? [] : ["", "/timeline", "/members"].map((end) => `x/groups/${cast.choir.id}${end}`)
    for (const path of [...viewsOf(cast), ...ofChoir]) views[`${name} ${path}`] = await viewer(`GET ${path}`)
  }
  return views
}

/** The only tables in which the result may differ from the backup and from the present database. */
const bookkeeping = `activity_progress cluster_settings group_counts lease_levels machine_leases replicated_rows
  replicated_tables search_progress trend_progress`
const neverReturn = "active_days known_places notifications oauth_tokens write_keys"
const counters = "authors polls post_counts quote_counts readers tags"
const recordsOfDeletions = "deleted_private_groups ended_groups ended_relations media post_changes retired_usernames"
const news = "moderation_log notifications outbox reaction_reviews"

it(
  "an account and a group return as they were, after their erasure",
  () => inVillage(async (village) => {
    const { bringBack, env, erase, file, logIn, rows, settle, signUp, succeed, url, whileRunning } = village
    let before
    const cast = await whileRunning(async () => {
      const cast = await fill(village)
      await settle()
      before = await look(cast, { ann: cast.ann, bob: cast.bob, cat: cast.cat })
      return cast
    })
    const { ann, bob, cat, choir, picture } = cast
    await succeed("backup", file)
    const saved = await rows()

    await whileRunning(async () => {
      await ann("POST x/account/delete", { password })
      await cat(`DELETE x/groups/${choir.id}`)
      await settle()
      await erase()
      await (await signUp("eve")).post("New here", { visibility: "private" })
    })
    rmSync(join(env.DATA_DIR, "media"), { recursive: true })
    const present = await rows()

    const names = ["--account", "@Ann", "--group", "choir"]
    const asked = await bringBack(...names)
    expect(asked.output).toMatch(/the account ann, deleted by the member at .*the group choir, deleted by @cat at /s)
    expect(asked).toMatchObject({ code: 1, output: expect.stringContaining("add --yes") })
    expect(await rows()).toEqual(present)

    expect(await bringBack(...names, "--yes")).toMatchObject({ code: 0 })
    const after = await rows()
    const otherTables = (rows, allowed) => [...rows].filter((row) => !allowed.split(/\s+/).includes(row.split(" ")[0]))
    expect(otherTables(saved.difference(present).difference(after), `${bookkeeping} ${neverReturn}`)).toEqual([])
    const changed = [...present.difference(after)].filter((row) => !row.includes('"deleted_at": "'))
    expect(otherTables(changed, `${bookkeeping} ${counters} ${recordsOfDeletions}`)).toEqual([])
    expect(otherTables(after.difference(present).difference(saved), `${bookkeeping} ${news}`)).toEqual([])

    await whileRunning(async () => {
      const old = await fetch(`${url}/api/v1/accounts/verify_credentials`, {
        headers: { authorization: `Bearer ${ann.token}` }
      })
      assert.strictEqual(old.status, 401)
      const again = await logIn("ann")
      expect(await look(cast, { ann: again, bob, cat })).toEqual(before)
      assert.strictEqual((await fetch(picture.media_attachments[0].url)).status, 200)
      expect(await again("GET v1/notifications?types[]=account.return")).toMatchObject([
        { type: "account.return", backup: { created_at: expect.any(String) } }
      ])
    })
  }),
  300_000
)
