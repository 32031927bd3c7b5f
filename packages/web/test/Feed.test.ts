import { assert, describe, it } from "@effect/vitest"
import { MastoHttpError } from "masto"
import type { Api, Post } from "../src/api/Api.ts"
import { feedOf } from "../src/server/Feed.ts"
import type { ServerFacts } from "../src/server/Renderer.ts"
import { headlineOf } from "../src/server/Summary.ts"

const feedAfter = (statusCode: number) => {
  const api = { v1: { accounts: { lookup: () => Promise.reject(new MastoHttpError({ statusCode, message: "No" })) } } }
  return feedOf("/@ada.rss", {} as ServerFacts, api as unknown as Api)
}

describe("an RSS feed", () => {
  it("is missing if its account is, but not if the server is overloaded", async () => {
    assert.isUndefined(await feedAfter(404))
    assert.strictEqual((await feedAfter(503))?.status, 503)
  })

  it("names a post that has only custom fields", () => {
    const bare = { content: "", spoilerText: "", mediaAttachments: [], custom: { km: 5 } }
    const titles = [bare, { ...bare, activityType: "run" }, { ...bare, content: "<p>Ran</p>" }]
      .map((post) => headlineOf(post as unknown as Post, 80))
    assert.deepStrictEqual(titles, ["Activity", "Activity · run", "Ran"])
  })
})
