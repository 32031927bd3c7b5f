import { lineOf } from "@rookery/domain/tables/CsvWriter"
import { legacyNames } from "@rookery/testkit/files/LegacyNames"
import { MastoHttpError } from "masto"
import { afterEach, describe, expect, it, vi } from "vitest"
import type { Api } from "../src/api/Api.ts"
import { readFile } from "../src/transfer/ReadFile.ts"
import { runImport } from "../src/transfer/RunImport.ts"
import { makeSteps } from "../src/transfer/Steps.ts"

const read = (name: string, content: string | Buffer<ArrayBuffer>, encoding = "utf-8") =>
  readFile(new File([content], name), ["here.example"], encoding)
const planOf = async (name: string, content: string | Buffer<ArrayBuffer>) => (await read(name, content)).plan

const follows = "Account address;Show boosts;Notify on new posts;Languages\r\nbob@here.example;false;true;de\r\n"

describe("a file to import", () => {
  it.each([
    follows,
    Buffer.from(`\uFEFF${follows.replaceAll(";", "\t")}`, "utf16le"),
    'My follows\nAccount,ada\n\nlanguages,NOTIFY ON NEW POSTS,Note,account address ,show boosts\nde,WAHR,"a, b",@bob@HERE.example,FALSCH\n,,,,\n',
    "bob@here.example,false,true,de"
  ])("has follows with their settings, whatever its name is (%#)", async (content) => {
    expect(await planOf("blocked_accounts.csv", content)).toEqual({
      content: "follows",
      actions: ["follow"],
      suggested: "follow",
      entries: [{ name: "bob", follow: { reblogs: false, notify: true, languages: ["de"] } }],
      elsewhere: 0,
      unread: []
    })
  })

  it("with only addresses suggests an action by its name, or none", async () => {
    const names = [
      "blocked_accounts (1).csv",
      "Blocklist.CSV",
      "muted.txt",
      "following_accounts.csv",
      "followers.csv",
      "unblock.csv",
      "a.csv"
    ]
    const plans = await Promise.all(names.map((name) => planOf(name, "bob@here.example\n")))
    expect(plans.map(({ suggested }) => suggested)).toEqual([
      "block",
      "block",
      "mute",
      "follow",
      undefined,
      undefined,
      undefined
    ])
  })

  it("counts people of other servers, and names lines that cannot be read", async () => {
    const plan = await planOf(
      "a.csv",
      "Blocked\nbob@here.example\nBob@here.example\ncyd@other.example\nhttps://here.example/@dan\nnot one\n# note"
    )
    expect(plan).toMatchObject({
      entries: [{ name: "Bob" }, { name: "dan" }],
      elsewhere: 1,
      unread: [{ line: 1 }, { line: 6 }]
    })
    const wrong = await planOf("a.csv", `${follows}cyd@here.example;maybe;true;\ndan@here.example;true;true;German\n`)
    expect(wrong.unread.map(({ line }) => line)).toEqual([3, 4])
    expect((await planOf("a.csv", "ada\n@bob\n")).entries).toEqual([{ name: "ada" }, { name: "bob" }])
  })

  it("has mutes with their setting", async () => {
    expect(await planOf("a.csv", "Account address,Hide notifications\nbob@here.example,false\n"))
      .toMatchObject({ actions: ["mute"], entries: [{ name: "bob", hidesNotifications: false }] })
    const timed = "Account address,Hide notifications,Expires at\nbob@here.example,true,2030-01-02T03:04:05.000Z\n"
    expect(await planOf("a.csv", `${timed}cyd@here.example,true,\ndan@here.example,true,soon\n`)).toMatchObject({
      entries: [{ name: "bob", expiresAt: Date.UTC(2030, 0, 2, 3, 4, 5) }, { name: "cyd" }],
      unread: [{ line: 4 }]
    })
    expect(await planOf("a.csv", `${timed}cyd@here.example,true,2030/1/2 03:04\ndan@here.example,true,1/2/2030\n`))
      .toMatchObject({ entries: [{}, { expiresAt: new Date(2030, 0, 2, 3, 4).getTime() }], unread: [{ line: 4 }] })
  })

  it("has lists with any title, as Rookery and Mastodon write them", async () => {
    const titles = ["Account", "=cmd|' /C calc'!A0", "#art", 'Family, close; "old"', "@team", "同事"]
    const { entries, suggested } = await planOf(
      "lists.csv",
      titles.map((title) => lineOf([title, "bob@here.example"])).join("")
    )
    expect([suggested, entries]).toEqual(["list", titles.map((list) => ({ name: "bob", list }))])
    expect(
      (await planOf("lists.csv", "#art,bob@here.example\nOld friends,bob@here.example")).entries.map(({ list }) => list)
    )
      .toEqual(["#art", "Old friends"])
  })

  it.each(legacyNames)(
    "in $encoding needs that choice, and shows the lines that depend on it",
    async ({ encoding, name, save }) => {
      const bytes = save(`${"Friends,ann@here.example\r\n".repeat(10)}${name},bob@here.example\r\n`)
      await expect(read("lists.csv", bytes)).rejects.toMatchObject({ reason: "encoding" })
      const { excerpt, plan } = await read("lists.csv", bytes, encoding)
      expect([excerpt, plan.entries.at(-1)]).toEqual([`${name},bob@here.example`, { name: "bob", list: name }])
    }
  )

  it("has posts of this server, the oldest first", async () => {
    const posts =
      "https://here.example/users/bob/statuses/3\nhttps://other.example/notes/9x\nhttps://here.example/@bob/1\n"
    expect(await planOf("bookmarks.csv", posts)).toMatchObject({
      suggested: "bookmark",
      entries: [{ name: "1" }, { name: "3" }],
      elsewhere: 1
    })
    expect((await planOf("likes.csv", posts)).suggested).toBe("like")
  })

  const collection = (id: string, orderedItems: ReadonlyArray<unknown>) =>
    JSON.stringify(
      { "@context": "https://www.w3.org/ns/activitystreams", id, type: "OrderedCollection", orderedItems },
      null,
      1
    )

  it("has Mastodon's likes or bookmarks, the oldest first, whatever its name is", async () => {
    const uris = [
      "https://here.example/users/bob/statuses/1",
      "https://other.example/ap/users/7/statuses/2",
      "tag:old.example,2017-04-01:objectId=5:objectType=Status",
      "https://here.example/about",
      "https://here.example/users/bob/statuses/3"
    ]
    expect(await planOf("bookmarks.txt", collection("likes.json", uris))).toMatchObject({
      suggested: "like",
      entries: [{ name: "1" }, { name: "3" }],
      elsewhere: 2,
      unread: [{ line: 9, text: uris[3] }]
    })
    expect((await planOf("a.json", collection("bookmarks.json", uris))).suggested).toBe("bookmark")
  })

  it("has Mastodon's filters", async () => {
    const filter = { title: "Sport", expires_at: null, context: ["home"], action: "hide", keywords_attributes: [] }
    const custom_filters = [
      {
        ...filter,
        expires_at: "2020-05-01 12:00:00 UTC",
        keywords_attributes: [{ keyword: "goal", whole_word: true }],
        statuses: ["https://here.example/users/bob/statuses/1", "https://other.example/notes/2"]
      },
      { ...filter, statuses: ["https://other.example/notes/2"] },
      { title: "Broken" }
    ]
    const { elsewhere, entries, unread } = await planOf("custom_filters.json", JSON.stringify({ custom_filters }))
    expect(unread).toEqual([{ line: 1, text: '{"title":"Broken"}' }])
    const keywordsAttributes = [{ keyword: "goal", wholeWord: true }]
    expect([elsewhere, entries]).toEqual([1, [{
      name: "Sport",
      filter: { title: "Sport", context: ["home"], filterAction: "hide", expiresIn: 1, keywordsAttributes },
      posts: ["1"]
    }]])
  })

  it("has Rookery's filters, with their posts", async () => {
    const filter = { title: "Sport", context: ["home"], keywords: [], statuses: [{ id: "5", status_id: "7" }] }
    expect((await planOf("filters.json", JSON.stringify([filter]))).entries).toMatchObject([{ posts: ["7"] }])
  })

  it("of posts is named so, however large it is", async () => {
    const outbox = collection("outbox.json", [{ type: "Create", object: { content: "a".repeat(11_000_000) } }])
    await expect(planOf("outbox.json", outbox)).rejects.toMatchObject({ content: "posts" })
  })

  it.each([
    ["outbox.json", collection("outbox.json", []), { content: "posts" }],
    ["actor.json", '{"type":"Person","outbox":"outbox.json","preferredUsername":"ann"}', { content: "profile" }],
    ["votes.json", '[{"poll":"1"}]', { content: "other" }],
    ["likes.json", collection("likes.json", []), { reason: "nothing" }],
    ["custom_filters.json", '{"custom_filters":[]}', { reason: "nothing" }],
    ["blocked_domains.csv", "spam.example\nmore.spam.example\n", { reason: "domains" }],
    ["a.zip", "PK\x03\x04\x14\0", { reason: "encoding" }],
    ["a.csv", Buffer.from("\xef\xbb\xbfZo\xeb,bob@here.example\n", "latin1"), { reason: "damaged" }],
    ["a.csv", "\ufeffbob@here.example\0\n", { reason: "damaged" }],
    ["a.csv", 'bob@here.example\n"cyd@here.example\ndan@here.example', { reason: "quote", line: 2 }],
    ["a.csv", "Account address,Show boosts\n", { reason: "nothing" }],
    ["posts.json", '[{"id":"1"}]', { reason: "json" }],
    ["notes.json", '[{"account":', { reason: "json" }]
  ])("%s with %j is refused", async (name, content, error) => {
    await expect(planOf(name, content)).rejects.toMatchObject(error)
  })
})

describe("an import", () => {
  afterEach(() => void vi.useRealTimers())
  const refusal = (statusCode: number) => new MastoHttpError({ statusCode, message: "no" })
  const run = async (statuses: Array<number>, names: string, stop = new AbortController()) => {
    vi.useFakeTimers()
    const step = async () => {
      const status = statuses.length > 1 ? statuses.shift()! : statuses[0]!
      if (status !== 200) throw refusal(status)
    }
    const ended = runImport(step, [...names].map((name) => ({ name })), stop.signal, () => {})
    // Not all timers: test files share a process, and one of another file may repeat for ever.
    const hasEnded = vi.fn<() => void>()
    ended.then(hasEnded, hasEnded)
    while (hasEnded.mock.calls.length === 0) await vi.advanceTimersToNextTimerAsync()
    return ended
  }

  it("leaves the settings of follows and mutes that exist, and only turns a bell on", async () => {
    const sentFor = async (action: "follow" | "mute", now: object, entry: object) => {
      const sent: Array<object> = []
      const send = async (body: object) => void sent.push(body)
      const accounts = {
        lookup: async () => ({ id: "1" }),
        relationships: { fetch: async () => [{ id: "1", ...now }] },
        $select: () => ({ follow: send, mute: send })
      }
      await makeSteps({ v1: { accounts } } as unknown as Api)[action]({ name: "bob", ...entry })
      return sent
    }
    const follow = { reblogs: false, notify: false, languages: [] }
    const chosen = { notifying: true, showingReblogs: true, languages: ["de"] }
    expect(await sentFor("follow", {}, { follow })).toEqual([follow])
    expect(await sentFor("follow", { following: true, ...chosen }, { follow })).toEqual([])
    expect(await sentFor("follow", { requested: true, ...chosen }, { follow })).toEqual([])
    expect(await sentFor("follow", { following: true }, { follow: { ...follow, notify: true } })).toEqual([{
      notify: true
    }])
    expect(await sentFor("mute", {}, { hidesNotifications: false })).toEqual([{ notifications: false }])
    const [timed] = await sentFor("mute", {}, { expiresAt: Date.now() + 3_600_000 })
    expect(timed.duration).toBeCloseTo(3_600, -2)
    expect(await sentFor("mute", {}, { expiresAt: Date.now() - 1 })).toEqual([])
    expect(await sentFor("mute", { muting: true, mutingNotifications: true }, { hidesNotifications: false })).toEqual(
      []
    )
  })

  it("waits for a rate limit, and tells missing entries from refused ones", async () => {
    expect(await run([429, 429, 200, 404, 403], "abc")).toEqual({
      total: 3,
      done: 1,
      missing: ["b"],
      refused: ["c"],
      state: "finished"
    })
  })

  it("ends at a daily limit, at a failure, and when it is stopped", async () => {
    expect(await run([200, 429], "abc")).toMatchObject({ done: 1, state: "limited" })
    expect(await run([401], "abc")).toMatchObject({ done: 0, missing: [], state: "failed" })
    const stop = new AbortController()
    const waiting = run([429], "abc", stop)
    stop.abort()
    expect(await waiting).toMatchObject({ state: "stopped" })
  })
})
