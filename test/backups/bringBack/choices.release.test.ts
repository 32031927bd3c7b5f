/** What `bring-back` takes, and what it must leave deleted. */
import { assert, expect, it } from "@effect/vitest"
import { step } from "@rookery/store/archive/Archive"
import { Effect } from "effect"
import { rmSync } from "node:fs"
import { join } from "node:path"
import { onDatabase } from "../../releases/OnDatabase.ts"
import { inVillage, password } from "./Village.ts"

const textsOf = async (viewer, account) =>
  (await viewer(`GET v1/accounts/${account.id}/statuses`)).map(({ content }) => content.replace(/<[^>]*>/g, ""))
    .reverse()

const relationOf = async (viewer, other) => (await viewer(`GET v1/accounts/relationships?id[]=${other.id}`))[0]

it(
  "after an intruder, all that the staff's account deleted returns, and today's choices win",
  () => inVillage(async ({ bringBack, file, logIn, settle, signUp, sql, succeed, whileRunning }) => {
    const { ann, bob, choir, eve, fay, gus, pond, posts } = await whileRunning(async () => {
      const people = {}
      for (const name of ["olga", "ann", "bob", "cat", "dan", "eve", "fay", "gus"]) people[name] = await signUp(name)
      const { ann, bob, fay } = people
      const posts = {}
      for (const text of ["kept", "regretted", "edited", "own choice"]) posts[text] = (await bob.post(text)).id
      for (const text of ["stays", "withdrawn"]) posts[text] = (await ann.post(text)).id
      await fay(`POST v1/statuses/${posts["kept"]}/reblog`)
      for (const { id } of [bob, fay]) await ann(`POST v1/accounts/${id}/follow`)
      const pond = await bob("POST x/groups", { username: "pond", visibility: "public" })
      const choir = await bob("POST x/groups", { username: "choir", visibility: "private" })
      await bob(`POST x/groups/${choir.id}/invitations`, { account_id: ann.id })
      for (const { id } of [pond, choir]) await ann(`POST v1/accounts/${id}/follow`)
      await ann.post("in the pond", { group_id: pond.id })
      return { ...people, choir, pond, posts }
    })
    await succeed("accounts", "role", "olga", "owner")
    await succeed("accounts", "role", "ann", "moderator")
    await succeed("backup", file)
    await succeed("accounts", "role", "ann", "none")
    const olga = await logIn("olga")

    const since = await whileRunning(async () => {
      await ann(`DELETE v1/statuses/${posts.withdrawn}`)
      await olga(`DELETE x/admin/posts/${posts.regretted}`)
      await bob(`PUT v1/statuses/${posts.edited}`, { status: "edited twice" })
      await bob(`POST x/groups/${pond.id}/bans`, { account_id: ann.id })
      await fay(`POST v1/accounts/${ann.id}/block`)
      const since = new Date().toISOString()
      await bob(`DELETE v1/statuses/${posts["own choice"]}`)
      await eve("POST x/account/delete", { password })
      for (const text of ["kept", "edited"]) await olga(`DELETE x/admin/posts/${posts[text]}`)
      await bob(`POST v1/accounts/${fay.id}/block`)
      await settle()
      return since
    })
    for (const name of ["ann", "cat", "dan"]) await succeed("accounts", "delete", name)
    await succeed("accounts", "free-name", "cat")
    await whileRunning(() => signUp("cat"))
    await sql(`UPDATE accounts SET email = 'dan@example.org' WHERE id = ${gus.id}`)

    const { code, output } = await bringBack("--deleted-after", since, "--yes")
    assert.strictEqual(code, 0, output)
    for (
      const line of [
        "the account ann, deleted by a command",
        "1 post of bob, deleted by @olga",
        "the account cat: another account has taken its name",
        "the account dan: another account has taken its email address",
        "1 post of bob: it was edited after the backup",
        "1 post of ann: the author is banned from the group",
        "1 repost of fay: a block stands between the two authors",
        "also if it was suspended since",
        "run this again with --posts-of NAME",
        "brought back 1 account and 2 posts"
      ]
    ) assert.include(output, line)
    assert.notInclude(output, "eve")

    await whileRunning(async () => {
      const again = await logIn("ann")
      expect(await textsOf(again, ann)).toEqual(["stays"])
      expect(await textsOf(again, bob)).toEqual(["kept"])
      expect(await relationOf(again, bob)).toMatchObject({ following: true })
      expect(await relationOf(again, fay)).toMatchObject({ following: false, blocked_by: true })
      expect(await relationOf(again, pond)).toMatchObject({ following: false, blocked_by: true })
      expect(await sql(`SELECT FROM follows WHERE follower = ${ann.id} AND followee = ${choir.id}`)).toEqual([])
      expect(await sql(`SELECT admin, role FROM accounts WHERE id = ${ann.id}`)).toEqual([{ admin: false, role: null }])
      await again("POST x/account/delete", { password })
      await bob(`DELETE v1/statuses/${posts.kept}`)
    })
    // This time the members have deleted them, so the same command must not take them.
    expect(await bringBack("--deleted-after", since, "--yes")).toMatchObject({
      code: 1,
      output: expect.stringContaining("there is nothing to bring back")
    })
    expect(await bringBack("--posts-of", "bob", "--deleted-after", since, "--yes")).toMatchObject({ code: 0 })
    await whileRunning(async () => expect(await textsOf(bob, bob)).toEqual(["kept", "own choice"]))
  }),
  600_000
)

it(
  "what people have refused since the backup stays refused, also over two runs",
  () => inVillage(async ({ bringBack, erase, file, logIn, settle, signUp, sql, succeed, whileRunning }) => {
    const { ann, bob, cat, choir, note, quote, song, toast } = await whileRunning(async () => {
      const [ann, bob, cat] = [await signUp("ann"), await signUp("bob"), await signUp("cat")]
      await ann(`POST v1/accounts/${bob.id}/follow`)
      const choir = await bob("POST x/groups", { username: "choir", visibility: "private" })
      for (const member of [ann, cat]) {
        await bob(`POST x/groups/${choir.id}/invitations`, { account_id: member.id })
        await member(`POST v1/accounts/${choir.id}/follow`)
      }
      const song = await ann.post("A song", { group_id: choir.id })
      const [note, toast] = [
        await ann.post("@bob https://example.org/a"),
        await ann.post("@cat Cheers", { quoted_status_id: (await cat.post("A crane")).id })
      ]
      await ann(`POST v1/statuses/${note.id}/pin`)
      return {
        note,
        toast,
        ann,
        bob,
        cat,
        choir,
        song,
        quote: await ann.post("Look", { quoted_status_id: (await bob.post("A heron")).id })
      }
    })
    await succeed("backup", file)
    await whileRunning(async () => {
      await ann(`PUT x/statuses/${note.id}/audience`, { visibility: "only_me" })
      await ann(`PUT x/statuses/${toast.id}/audience`, { visibility: "private" })
      await bob(`POST v1/accounts/${ann.id}/remove_from_followers`)
      await bob(`POST v1/statuses/${quote.quote.quoted_status.id}/quotes/${quote.id}/revoke`)
      await ann(`PUT v1/statuses/${quote.id}/interaction_policy`, { quote_approval_policy: "nobody" })
      await bob(`POST x/groups/${choir.id}/bans`, { account_id: cat.id })
      await bob(`DELETE x/groups/${choir.id}`)
      await settle()
      await erase()
      await ann("POST x/account/delete", { password })
      await settle()
      await erase()
    })
    for (const names of [["--group", "choir"], ["--account", "ann"]]) {
      expect(await bringBack(...names, "--yes")).toMatchObject({ code: 0 })
    }
    expect(await sql(`SELECT follower FROM follows WHERE followee = ${choir.id} AND active`)).toEqual([{
      follower: BigInt(bob.id)
    }])
    expect(await sql(`SELECT visibility, mentions FROM posts WHERE id = ${note.id}`)).toEqual([
      { visibility: 3, mentions: null }
    ])
    for (const table of ["post_mentions", "post_links", "pins"]) {
      expect(await sql(`SELECT FROM ${table} WHERE post_id = ${note.id}`)).toEqual([])
    }
    await whileRunning(async () => {
      expect(await cat(`GET v1/statuses/${toast.id}`)).toMatchObject({
        visibility: "private",
        quote: { quoted_status: { quotes_count: 0 } }
      })
      expect(await relationOf(await logIn("ann"), bob)).toMatchObject({ following: false })
      expect(await bob(`GET v1/statuses/${song.id}`)).toMatchObject({ content: song.content })
      expect(await bob(`GET v1/statuses/${quote.id}`)).toMatchObject({
        quote: { state: "revoked" },
        quote_approval: { current_user: "denied" }
      })
    })
  }),
  600_000
)

it(
  "an app's user and posts return with their ids, also from the archive, and without media that are lost",
  () => inVillage(async ({ actor, bringBack, env, erase, file, settle, sql, succeed, whileRunning }) => {
    await succeed("apps", "add", "Recipes")
    const key = (await succeed("apps", "keys", "create", "Recipes")).trim().split("\n").at(-1)
    const [app, grace, alan] = [key, `${key}:42`, `${key}:43`].map(actor)
    const { soup, tea } = await whileRunning(async () => {
      await app("POST x/app/accounts", { external_id: "42", username: "grace" })
      await app("POST x/app/accounts", { external_id: "43", username: "alan" })
      const media_ids = [(await alan.upload("POST v2/media", "file")).id]
      return {
        soup: await grace.post("Soup", { external_id: "1" }),
        tea: await alan.post("Tea", { external_id: "1", media_ids })
      }
    })
    const archive = Effect.repeat(step(2n ** 62n), { until: ({ did }) => did === "idle" })
    await Effect.runPromise(onDatabase(env.DATABASE_URL)(archive))
    expect(await sql("SELECT FROM posts WHERE text <> ''")).toEqual([])
    await succeed("backup", file, "--without-pictures")

    const since = new Date().toISOString()
    await whileRunning(async () => {
      await app("DELETE x/app/accounts/42")
      await alan(`DELETE v1/statuses/${tea.id}?delete_media=true`)
      await settle()
      await erase()
      expect(await bringBack("--account", "grace")).toMatchObject({
        code: 1,
        output: expect.stringContaining("stop all")
      })
    })
    rmSync(join(env.DATA_DIR, "media"), { recursive: true })

    const { code, output } = await bringBack("--deleted-after", since, "--app", "Recipes", "--yes")
    assert.strictEqual(code, 0, output)
    assert.match(output, new RegExp(`the backup lacks these media.*of the post ${tea.id}`, "s"))
    await whileRunning(async () => {
      expect(await grace(`GET v1/statuses/${soup.id}`)).toMatchObject({
        content: soup.content,
        account: { username: "grace" }
      })
      expect(await grace(`GET v1/statuses/${tea.id}`)).toMatchObject({ content: tea.content, media_attachments: [] })
    })
    await succeed("backup", file)
  }),
  600_000
)

it(
  "an app's group returns under its id, unless a new group has that id",
  () => inVillage(async ({ actor, bringBack, erase, file, settle, succeed, whileRunning }) => {
    await succeed("apps", "add", "Recipes")
    const app = actor((await succeed("apps", "keys", "create", "Recipes")).trim().split("\n").at(-1))
    const names = ["cooks", "bakers"]
    await whileRunning(async () => {
      for (const username of names) await app(`PUT x/app/groups/${username}`, { username })
    })
    await succeed("backup", file)
    await whileRunning(async () => {
      for (const name of names) await app(`DELETE x/app/groups/${name}`)
      await settle()
      await erase()
      await app("PUT x/app/groups/bakers", {})
    })
    assert.include((await bringBack("--group", "bakers", "--yes")).output, "has taken its id in its app")
    expect(await bringBack("--group", "cooks", "--yes")).toMatchObject({ code: 0 })
    await whileRunning(async () => expect((await app("GET x/app/groups/cooks")).group.username).toBe("cooks"))
  }),
  600_000
)

it(
  "a mistake in the command gets an error that names it",
  () => inVillage(async ({ bringBack, file, sql, succeed }) => {
    await succeed("accounts", "create", "ann", "--email", "ann@example.org", "--password", password)
    await succeed("backup", file)
    const refuses = async (args, text) =>
      expect(await bringBack(...args)).toMatchObject({ code: 1, output: expect.stringContaining(text) })
    await refuses([], "say what to bring back")
    await refuses(["--posts-of", "ann"], "need --deleted-after")
    await refuses(["--deleted-after", "2027-02-30"], "needs a time")
    await refuses(["--account", "ann"], "ann is not deleted")
    await refuses(["--group", "ann"], "use --account")
    await sql(
      `SELECT gossip_enable('{a,b}', 0::smallint, (array_fill(0, '{512}') || array_fill(1, '{512}'))::smallint[], '[]')`
    )
    await refuses(["--account", "ann"], "several datacenters")
  }),
  600_000
)
