/** Tests what the composer decides without a server: lengths, drafts, names to complete, and what it sends. */
import { assert, describe, it } from "@effect/vitest"
import * as TextLength from "@rookery/domain/text/TextLength"
import { MastoHttpError } from "masto"
import { onTestFinished, vi } from "vitest"
import * as Stored from "../src/unsent/Stored.ts"
import { en } from "../src/words/en.ts"
import { type Draft, empty, fieldsOf, isChanged, newPoll, visibilityOfReply } from "../src/write/drafts/Draft.ts"
import { continued } from "../src/write/drafts/Edits.ts"
import { localTime } from "../src/write/drafts/Schedule.ts"
import * as Drafts from "../src/write/drafts/StoredDrafts.ts"
import { charactersLeft, isReady, limitsOf } from "../src/write/Limits.ts"
import { problemOf } from "../src/write/Send.ts"
import { complete, typedAt } from "../src/write/suggestions/Completion.ts"

const limits = limitsOf(undefined)
const now = Date.parse("2026-12-18T12:00:00Z")
const draft = (changes: Partial<Draft>): Draft => ({ ...empty, ...changes })
const dueIn = (seconds) => ({ dueAt: now + seconds * 1_000, scheduledAt: localTime(now + seconds * 1_000) })

/** Local storage with room for `max` texts. */
const makeStore = (max = Infinity) => {
  const texts = new Map<string, string>()
  return {
    get length() {
      return texts.size
    },
    key: (i: number) => [...texts.keys()][i] ?? null,
    getItem: (key: string) => texts.get(key) ?? null,
    removeItem: (key: string) => void texts.delete(key),
    setItem: (key: string, text: string) => {
      if (texts.size >= max) throw new DOMException("full", "QuotaExceededError")
      texts.set(key, text)
    }
  }
}

describe("the counter", () => {
  it("agrees with the server about links, mentions, emoji and content warnings", () => {
    const samples = [
      "",
      "a",
      "👩‍👩‍👧‍👦 🇩🇪",
      "https://example.org/a/very/long/path?with=parameters",
      "@ann@example.org said #birds",
      "朝の鴨川\r\nعمر"
    ]
    for (const sample of samples) {
      for (const warning of ["", "films"]) {
        const text = `${sample} `
        const rest = charactersLeft(draft({ text, warning }), limits)
        const fitting = text + "x".repeat(rest)
        assert.strictEqual(charactersLeft(draft({ text: fitting, warning }), limits), 0, sample)
        assert.strictEqual(TextLength.fitsInPost(fitting, limits.characters, warning), true, sample)
        assert.strictEqual(TextLength.fitsInPost(`${fitting}x`, limits.characters, warning), false, sample)
      }
    }
  })

  it("allows what the server takes, and nothing else", () => {
    const picture = { id: "1", url: "", description: "", focus: { x: 0, y: 0 } }
    const poll = (...options: ReadonlyArray<string>) => ({ ...newPoll, options })
    const cases: ReadonlyArray<readonly [Partial<Draft>, boolean]> = [
      [{}, false],
      [{ text: " \n" }, false],
      [{ text: "x" }, true],
      [{ pictures: [picture] }, true],
      [{ warning: "x" }, true],
      [{ text: "x".repeat(501) }, false],
      [{ text: "x", poll: poll("a", "") }, false],
      [{ text: "x", poll: poll("a", "a ") }, false],
      [{ text: "x", poll: poll("a", "", "b") }, true],
      [{ text: "x", scheduledAt: "2026-12-18T00:00" }, false],
      [{ text: "x", scheduledAt: "2026-12-20T00:00" }, true],
      [{ text: "x", ...dueIn(200) }, true],
      [{ text: "x", ...dueIn(200), scheduledAt: localTime(now + 100_000) }, false],
      [{ text: "x", ...dueIn(200), isDetached: true }, false],
      [{ text: "x", ...dueIn(-1) }, false],
      [{ text: "x", scheduledAt: "" }, false]
    ]
    for (const [changes, expected] of cases) {
      assert.strictEqual(isReady(draft(changes), limits, now), expected, JSON.stringify(changes))
    }
  })
})

describe("drafts", () => {
  it("are kept apart by account and target, and the oldest go first", () => {
    const store = makeStore()
    for (let i = 0; i <= Stored.entriesMax; i++) {
      Drafts.save(store, Drafts.keyOf("1", `reply=${i}`), { draft: draft({ text: String(i) }), at: i })
    }
    Drafts.save(store, Drafts.keyOf("2", ""), { draft: draft({ text: "other" }), at: 1_000 })
    const own = Drafts.list(store, "1")
    assert.deepStrictEqual(
      [own.length, own[0]?.target, own.at(-1)?.target],
      [Stored.entriesMax, `reply=${Stored.entriesMax}`, "reply=1"]
    )
    Stored.removeAll(store, "1")
    assert.isEmpty(Drafts.list(store, "1"))
    assert.strictEqual(Drafts.load(store, Drafts.keyOf("2", ""))?.draft.text, "other")
  })

  it("are not pushed out by the input of forms, which is bounded in size and ends with them", () => {
    const store = makeStore()
    Drafts.save(store, Drafts.keyOf("1", ""), { draft: draft({ text: "mine" }), at: 0 })
    const saveForm = (i, length) =>
      Stored.save(store, Stored.keyOf("form", "1", `a:${i}`), { at: i, text: "x".repeat(length) })
    for (let i = 1; i <= 30; i++) saveForm(i, Stored.charactersMax / 3.5)
    assert.isFalse(saveForm(31, Stored.charactersMax))
    assert.deepStrictEqual(Stored.all(store, "rookery-").map(({ at }) => at), [30, 29, 28, 0])
    Stored.removeAll(store, "1")
    assert.strictEqual(store.length, 0)
  })

  it("of edits bring back only what the author has changed", () => {
    const picture = { id: "5", url: "/a?expires=1", description: "", focus: { x: 0, y: 0 } }
    const original = draft({ text: "one", warning: "old", pictures: [picture], ...dueIn(600) })
    const current = draft({ text: "one", pictures: [{ ...picture, url: "/a?expires=2" }], ...dueIn(9_000) })
    const saved = { original, draft: { ...original, text: "two" }, at: 0 }
    assert.deepStrictEqual(continued(saved, current), { draft: { ...current, text: "two" }, isOutdated: false })
    assert.isTrue(continued(saved, { ...current, text: "three" }).isOutdated)
    assert.isFalse(continued(saved, { ...current, text: "two" }).isOutdated)
    // 0.11 stored no original.
    assert.include(continued({ draft: saved.draft, at: 0 }, current).draft, {
      text: "two",
      scheduledAt: current.scheduledAt
    })
  })

  it("survive a full or damaged storage", () => {
    const store = makeStore(1)
    store.setItem(Drafts.keyOf("1", ""), "{")
    assert.strictEqual(Drafts.load(store, Drafts.keyOf("1", "")), undefined)
    assert.strictEqual(Drafts.save(store, Drafts.keyOf("1", "reply=1"), { draft: empty, at: 0 }), false)
  })

  it("are only kept if the author has added something", () => {
    const start = draft({ text: "@ada " })
    assert.strictEqual(isChanged(draft({ text: "@ada" }), start), false)
    assert.strictEqual(isChanged(draft({ text: "@ada yes" }), start), true)
    assert.strictEqual(isChanged(draft({ text: "@ada ", poll: newPoll }), start), true)
  })
})

describe("sending", () => {
  it("leaves the end of a poll as it is in an edit, unless its author has chosen another", () => {
    const poll = { ...newPoll, options: ["a", "b"], endsAt: new Date(now + 90_000).toISOString() }
    assert.strictEqual(fieldsOf(draft({ poll }), now).poll?.expiresIn, 90)
    assert.strictEqual(fieldsOf(draft({ poll }), now + 100_000).poll?.expiresIn, 0)
    assert.strictEqual(fieldsOf(draft({ poll: { ...poll, endsAt: undefined } }), now).poll?.expiresIn, newPoll.seconds)
  })

  it("never shows a reply to more people than the post that it answers, or than the author prefers", () => {
    assert.strictEqual(visibilityOfReply("private", "public"), "private")
    assert.strictEqual(visibilityOfReply("public", "unlisted"), "unlisted")
    assert.strictEqual(visibilityOfReply("direct", "private"), "direct")
  })
})

describe("completion", () => {
  it("finds the name or hashtag before the cursor", () => {
    const cases: ReadonlyArray<readonly [before: string, found: string | undefined]> = [
      ["@ad", "mention:ad"],
      ["hello @ad", "mention:ad"],
      ["(#bir", "tag:bir"],
      ["#東京", "tag:東京"],
      ["＃قهوة", "tag:قهوة"],
      ["@", undefined],
      ["@ada ", undefined],
      ["me@ada", undefined],
      ["https://example.org/@ada", undefined],
      ["##a", undefined],
      ["", undefined]
    ]
    for (const [before, expected] of cases) {
      const typed = typedAt(`${before} and more`, before.length)
      assert.strictEqual(typed && `${typed.kind}:${typed.text}`, expected, before)
    }
  })

  it("replaces what was typed, with one space after it", () => {
    const text = "hi @ad and #x"
    assert.deepStrictEqual(complete(text, typedAt(text, 6)!, "ada"), { text: "hi @ada and #x", cursor: 8 })
    assert.deepStrictEqual(complete("#bi", typedAt("#bi", 3)!, "birds"), { text: "#birds ", cursor: 7 })
  })
})

it.each([
  [{ "retry-after": "10342" }, "Try again in 3 hours."],
  [{ "retry-after": "3700" }, "Try again in 62 minutes."],
  [{ "retry-after": "20" }, "Try again in 20 seconds."],
  [{}, "Try again in a few minutes."]
])("a post that is refused with %j says: %s", (headers, wait) => {
  vi.stubGlobal("navigator", { onLine: true })
  onTestFinished(() => void vi.unstubAllGlobals())
  const cause = new Response(null, { status: 429, headers })
  const error = new MastoHttpError({ statusCode: 429, message: "Too many requests" }, { cause })
  assert.strictEqual(
    problemOf(error, en.write, "en"),
    `You’ve posted a lot in a short time. Your text is saved. ${wait}`
  )
})
