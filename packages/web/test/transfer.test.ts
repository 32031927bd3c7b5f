import { lineOf } from "@rookery/domain/tables/CsvWriter"
import { MastoHttpError } from "masto"
import { afterEach, describe, expect, it, vi } from "vitest"
import type { Api } from "../src/api/Api.ts"
import { importPeople, namesIn } from "../src/settings/account/ImportPeople.ts"
import { readFile } from "../src/transfer/ReadFile.ts"
import { runImport } from "../src/transfer/RunImport.ts"

const read = (name: string, content: string | Buffer<ArrayBuffer>, encoding = "windows-1252") =>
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

  it("in a legacy encoding says so, and is read in the chosen one", async () => {
    const bytes = Buffer.concat([Buffer.from([0xcd, 0xac, 0xca, 0xc2]), Buffer.from(",bob@here.example")])
    expect(await read("lists.csv", bytes, "gb18030")).toMatchObject({
      isLegacy: true,
      plan: { entries: [{ list: "同事" }] }
    })
  })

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

  it.each([
    ["a.zip", "PK\x03\x04", { reason: "spreadsheet" }],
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
    await vi.runAllTimersAsync()
    return ended
  }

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

  it("still works through the functions of earlier releases", async () => {
    const api = { v1: { accounts: { lookup: () => Promise.reject(refusal(404)) } } } as unknown as Api
    const report = vi.fn<(progress: object) => void>()
    await importPeople(api, "follow", namesIn(follows, "here.example"), report)
    expect(report).toHaveBeenLastCalledWith({ total: 1, done: 0, unknown: 1, isEnd: true, isLimited: false })
  })
})
