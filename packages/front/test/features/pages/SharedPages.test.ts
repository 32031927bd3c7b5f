import { afterEach, assert, beforeEach, expect, it, vi } from "@effect/vitest"
import * as SharedPages from "../../../src/features/pages/SharedPages.ts"

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

/** The page shows a post, and what that links to. Its next visitors are a crowd. */
const setUp = async (bytes = 40_000) => {
  const api = { post: { text: "hello", likes_count: 1, filler: "x".repeat(bytes) }, more: "more" }
  const pages = SharedPages.make()
  const render = vi.fn<(read) => Promise<string>>(async (read) => {
    const { likes_count, link, text } = JSON.parse((await read("post")).body)
    return `${text} ${link ? (await read(link)).body : likes_count}`
  })
  const read = (address) => Promise.resolve({ status: 200, body: JSON.stringify(api[address]), link: undefined })
  const visit = async (name = "page") => (await pages(name, read, render)).page
  for (let i = 0; i < SharedPages.loneVisitsMax; i++) await visit()
  render.mockClear()
  return { api, render, visit }
}

it("renders once for a crowd, whose counters are a few seconds old at most", async () => {
  const { api, render, visit } = await setUp()
  await Promise.all(Array.from({ length: 50 }, () => visit()))
  api.post.likes_count = 2
  vi.advanceTimersByTime(3_000)
  assert.deepStrictEqual([await visit(), render.mock.calls.length, await visit("other")], ["hello 1", 1, "hello 2"])
  vi.advanceTimersByTime(3_000)
  assert.strictEqual(await visit(), "hello 2")
})

it("shows every other change at once (I3, I4)", async () => {
  const { api, visit } = await setUp()
  for (const text of ["hello", 'count":1', 'count":2', ""]) {
    api.post.text = text
    assert.strictEqual(await visit(), `${text} 1`)
  }
})

it("shares nothing that a visitor has not read", async () => {
  const { api, render, visit } = await setUp()
  api.post.link = "more"
  await Promise.all([visit(), visit()])
  assert.lengthOf(render.mock.calls, 2)
})

it("keeps no failure, and no small page", async () => {
  const large = await setUp()
  large.render.mockRejectedValueOnce(new Error("broken"))
  await expect(large.visit()).rejects.toThrow("broken")
  assert.strictEqual(await large.visit(), "hello 1")

  const small = await setUp(10)
  await Promise.all([small.visit(), small.visit()])
  assert.lengthOf(small.render.mock.calls, 2)
})
