import { describe, expect, it } from "@effect/vitest"
import { bareVisibilityProblems } from "../src/imports/BareVisibilities.ts"
import { checkSource } from "../src/imports/Check.ts"

const store = "packages/store/src/posts/PostStore.ts"

describe("the check for bare visibilities", () => {
  it.each([
    "WHERE p.visibility = 3",
    "WHERE visibility<=1",
    "WHERE (p.r).visibility\n  < 3",
    "min(visibility) >= 2",
    "visibility::int <> 0",
    "visibility NOT IN (0, 1)",
    "visibility BETWEEN 0 AND 1",
    "visibility = ANY('{0,1}')",
    "visibility IS DISTINCT FROM 3",
    "CASE p.visibility WHEN 3 THEN true END",
    "2 > p.visibility",
    "SELECT 0::smallint AS visibility",
    "NEW.visibility := 3",
    "t.visibility < ${query.includePrivate ? 3 : 2}",
    "jsonb_build_object('visibility', 2)",
    `'{"visibility": 2}'`,
    "change.visibility === 3",
    "({ visibility: 0 })"
  ])("refuses %j", (text) => {
    expect(bareVisibilityProblems(store, text)).toEqual([expect.stringContaining("no bare number")])
  })

  it.each([`post.visibility === "direct"`, `"direct" !== post.visibility`])("refuses %j on the server", (text) => {
    expect(bareVisibilityProblems(store, text)).toEqual([expect.stringContaining("ask Audience.ts")])
    expect(bareVisibilityProblems("packages/web/src/posts/Post.tsx", text)).toEqual([])
  })

  it.each([
    "SELECT id, visibility, 0 FROM posts",
    "WHERE is_open(p.visibility) AND version > 1",
    "SET visibility = visibility_number('direct') WHERE id = 1",
    "visibility = ${stored.public} LIMIT 1",
    "visibility: flags >> 6",
    `({ visibility: "direct" })`,
    `group.visibility === "private"`
  ])("accepts %j", (text) => expect(bareVisibilityProblems(store, text)).toEqual([]))

  it("names the line, and leaves out only migrations, tests and the two modules", () => {
    const text = "// one\n// visibility = 3"
    expect(checkSource(store, text)).toEqual([expect.stringContaining(`${store}:2: `)])
    const isRefused = (path: string) => bareVisibilityProblems(path, text).length > 0
    expect(["packages/store/src/posts/functions.sql", "cluster/src/admin/Posts.ts"].every(isRefused)).toBe(true)
    expect([
      "packages/migrations/src/released/0003_posts.ts",
      "packages/store/test/posts/visibility.slow.test.ts",
      "packages/store/src/posts/AudienceSql.ts",
      "packages/domain/src/posts/Audience.ts"
    ].filter(isRefused)).toEqual([])
  })
})
