/** Tests that a thread is published whole and once, to the right people, with its pictures in order. */
import { assert, describe, it } from "@effect/vitest"
import { MastoHttpError } from "masto"
import { expect } from "vitest"
import type { Account, Api, Post } from "../src/api/Api.ts"
import { slotsOf, withPicture } from "../src/media/PictureOrder.ts"
import { checkRecipients, including, leavingOut } from "../src/write/DirectPosts.ts"
import { type Draft, type DraftPicture, empty, fieldsOf, isChanged, replyTo } from "../src/write/drafts/Draft.ts"
import { addPart, changePart, partsOf } from "../src/write/drafts/ThreadParts.ts"
import { acceptedFiles, acceptedFormats, isReady, limitsOf, mayBePicture } from "../src/write/Limits.ts"
import { type Progress, publishAll, ThreadGone } from "../src/write/Publish.ts"
import { PublishedEarlier } from "../src/write/SendOnce.ts"
import { stillFitting } from "../src/write/suggestions/useSuggestions.ts"

const thread = (text: string, ...more: ReadonlyArray<string>): Draft => ({
  ...empty,
  text,
  visibility: "public",
  more: more.map((one, i) => ({ id: `p${i}`, text: one, pictures: [] }))
})

const missing = () => new MastoHttpError({ statusCode: 404, message: "Record not found" })

type Fault = "request lost" | "answer lost"

/** A server that publishes one post for each key, and an author whose draft is saved as the browser does it. */
const setUp = (draft: Draft, faults: Readonly<Record<number, Fault>>) => {
  const posts: Array<{ id: string; key: string; text: string; parent: string | undefined; isDeleted?: boolean }> = []
  let requests = 0
  const create = async (
    fields: { status: string; inReplyToId?: string },
    meta: { requestInit: { headers: Record<string, string> } }
  ) => {
    const fault = faults[requests++]
    if (fault === "request lost") throw new Error(fault)
    if (posts[Number(fields.inReplyToId)]?.isDeleted) throw missing()
    const key = meta.requestInit.headers["Idempotency-Key"]!
    if (!posts.some((one) => one.key === key)) {
      posts.push({ id: String(posts.length), key, text: fields.status, parent: fields.inReplyToId })
    }
    if (fault === "answer lost") throw new Error(fault)
    return { id: posts.find((one) => one.key === key)!.id, spoilerText: "", mediaAttachments: [], visibility: "public" }
  }
  const source = (id: string) => async () =>
    posts[Number(id)]!.isDeleted ? Promise.reject(missing()) : posts[Number(id)]
  const api = {
    v1: { statuses: { create, $select: (id: string) => ({ source: { fetch: source(id) } }) } }
  } as unknown as Api
  const author = {
    posts,
    saved: { draft } as Progress | undefined,
    send: () =>
      publishAll(
        api,
        author.saved!,
        {},
        { save: (left) => author.saved = left && JSON.parse(JSON.stringify(left)), onPost: () => {} }
      ),
    rewrite: (index: number, text: string) => {
      const { draft } = author.saved!
      author.saved = { ...author.saved, draft: changePart(draft, partsOf(draft)[index]!.id, () => ({ text })) }
    },
    outline: () =>
      posts.filter(({ isDeleted }) => !isDeleted).map(({ parent, text }) => `${text}<${parent ?? ""}`).join(" ")
  }
  return author
}

describe("a thread", () => {
  const faults = ["request lost", "answer lost"] as const
  const cases = [0, 1, 2].flatMap((at) => faults.flatMap((first) => faults.map((second) => ({ at, first, second }))))

  it.each(cases)("is published whole and once after $first and $second at post $at", async ({ at, first, second }) => {
    const author = setUp(thread("a", "b", " ", "c"), { [at]: first, [at + 1]: second })
    await expect(author.send()).rejects.toThrow(first)
    await expect(author.send()).rejects.toThrow(second)
    assert.deepStrictEqual(partsOf(author.saved!.draft).map(({ text }) => text), ["a", "b", "c"].slice(at))
    await author.send()
    assert.deepStrictEqual([author.outline(), author.saved], ["a< b<0 c<1", undefined])
  })

  it.each([["request lost", 0, "a< new<0 c<1"], ["answer lost", 1, "a< b<0 new<1"]] as const)(
    "takes a change after %s, in a post that is not published",
    async (fault, index, expected) => {
      const author = setUp(thread("a", "b", "c"), { 1: fault })
      await expect(author.send()).rejects.toThrow(fault)
      author.rewrite(index, "new")
      await author.send()
      assert.strictEqual(author.outline(), expected)
    }
  )

  it("stops and keeps the changes if the changed post turns out to be published", async () => {
    const author = setUp(thread("a", "b", "c"), { 1: "answer lost" })
    await expect(author.send()).rejects.toThrow("answer lost")
    author.rewrite(0, "new")
    await expect(author.send()).rejects.toThrow(PublishedEarlier)
    assert.strictEqual(author.outline(), "a< b<0")
    await author.send()
    assert.strictEqual(author.outline(), "a< b<0 new<1 c<2")
  })

  it("can start anew if its beginning was deleted", async () => {
    const author = setUp(thread("a", "b"), { 1: "request lost" })
    await expect(author.send()).rejects.toThrow("request lost")
    author.posts[0]!.isDeleted = true
    await expect(author.send()).rejects.toThrow(ThreadGone)
    await author.send()
    assert.strictEqual(author.outline(), "b<")
  })

  it("is published again if the post of a lost answer was deleted", async () => {
    const author = setUp(thread("a"), { 0: "answer lost" })
    await expect(author.send()).rejects.toThrow("answer lost")
    author.posts[0]!.isDeleted = true
    await author.send()
    assert.strictEqual(author.outline(), "a<")
  })

  it("is kept as a draft, passes on its content warning, and is ready only if all its posts are", () => {
    const ready = (draft: Draft) => isReady(draft, limitsOf(undefined), 0)
    assert.isTrue(isChanged(thread("", "b"), empty))
    assert.strictEqual(addPart({ ...empty, warning: "films" }, undefined, "p").more![0]!.warning, "films")
    assert.deepStrictEqual(
      [thread("a", ""), thread("", "b"), thread("", ""), thread("a", "x".repeat(501))].map(ready),
      [true, true, false, false]
    )
  })
})

describe("a direct post", () => {
  const lookup = async ({ acct }: { acct: string }) => acct === "typo" ? Promise.reject(missing()) : { id: acct, acct }
  const api = { v1: { accounts: { lookup } } } as unknown as Api
  const direct = (text: string, ...more: ReadonlyArray<string>): Draft => ({
    ...thread(text, ...more),
    visibility: "direct",
    recipients: ["ada"]
  })
  const check = (draft: Draft) => checkRecipients(api, draft, "me", "here.example")
  const carol = { id: "carol", acct: "carol" } as Account

  it.each([["Hello"], ["@typo hello"], ["@me hello"], ["@ada@elsewhere.example hello"], ["@ada one", "two"]])(
    "does not go to nobody: %j",
    async (text, ...more) => assert.strictEqual(await check(direct(text, ...more)), "nobody")
  )

  it("asks about people who are not confirmed, in any post of a thread", async () => {
    const draft = direct("@ada hello", "@ada Between us, @Carol is annoying")
    assert.deepStrictEqual(await check(draft), { accounts: [carol], mayLeaveOut: true })
    assert.deepStrictEqual(await check(direct("@carol is annoying")), { accounts: [carol], mayLeaveOut: false })
    assert.isUndefined(await check(including(draft, [carol])))
    assert.isUndefined(await check(leavingOut(draft, [carol], "here.example")))
    assert.isUndefined(await check({ ...draft, visibility: "public" }))
  })

  it("can be edited although the name of its recipient leads nowhere after a rename", async () => {
    const statuses = { $select: () => ({ fetch: async () => ({ mentions: [{ id: "ada", acct: "Typo" }] }) }) }
    const withPost = { v1: { ...api.v1, statuses } } as unknown as Api
    const checkEdit = (text: string) => checkRecipients(withPost, direct(text), "me", "here.example", "1")
    assert.deepStrictEqual([await checkEdit("@typo hello"), await checkEdit("Hello")], [undefined, "nobody"])
  })

  it("is answered without the former name of the one who answers", () => {
    const mentions = [{ id: "me", acct: "former" }, carol]
    const parent = { account: { id: "ada", acct: "ada" }, mentions, visibility: "direct", spoilerText: "" } as Post
    assert.strictEqual(replyTo(parent, { id: "me", acct: "current" }).text, "@ada @carol ")
  })

  it("tells the server whom it may reach", () => {
    assert.deepStrictEqual(fieldsOf(direct("@ada"), 0).allowedMentions, ["ada"])
    assert.deepStrictEqual(fieldsOf({ ...empty, visibility: "direct" }, 0).allowedMentions, [])
    assert.notProperty(fieldsOf(thread("@ada"), 0), "allowedMentions")
  })
})

describe("pictures", () => {
  const ordersOf = (items: ReadonlyArray<number>): ReadonlyArray<ReadonlyArray<number>> =>
    items.length === 0
      ? [[]]
      : items.flatMap((item, i) => ordersOf(items.toSpliced(i, 1)).map((rest) => [item, ...rest]))

  it("stay in the order in which they were chosen, during and after every order of uploads", () => {
    const turns = new Map([1, 2, 3, 4].map((turn) => [String(turn), turn]))
    for (const order of ordersOf([1, 2, 3, 4])) {
      let pictures: ReadonlyArray<DraftPicture> = [{ id: "earlier" } as DraftPicture]
      for (const [i, turn] of order.entries()) {
        pictures = withPicture(pictures, { id: String(turn) } as DraftPicture, turns)
        const slots = slotsOf(pictures, order.slice(i + 1).map((id) => ({ id })), turns)
        assert.strictEqual(
          slots.map(({ picture, upload }) => (picture ?? upload).id).join(),
          "earlier,1,2,3,4",
          order.join()
        )
      }
    }
  })

  it("may be HEIC files, also without a type", () => {
    const limits = { ...limitsOf(undefined), pictureTypes: ["image/png", "image/heic"] }
    const types = ["image/heic", "", "application/octet-stream", "application/pdf"]
    assert.deepStrictEqual(types.map((type) => mayBePicture(type, limits)), [true, true, true, false])
    assert.include(acceptedFiles(limits), ".heic")
    assert.deepStrictEqual(acceptedFormats(limits), ["PNG", "HEIC"])
  })
})

describe("suggestions for an earlier text", () => {
  it("stay only if they fit what is typed now", () => {
    const found = [{ value: "Ada", account: {} as Account }, { value: "bob", account: {} as Account }]
    assert.deepStrictEqual(stillFitting(found, { kind: "mention", start: 0, text: "ad" }), [found[0]])
    assert.isEmpty(stillFitting(found, { kind: "tag", start: 0, text: "ad" }))
  })
})
