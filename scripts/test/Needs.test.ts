import { assert, describe, it } from "@effect/vitest"
import { fileURLToPath } from "node:url"
import { findTests, makeFinder, needsNothing } from "../src/testing/Needs.ts"

const root = fileURLToPath(new URL("../..", import.meta.url))
const find = makeFinder(root)
const needsOf = (filter) => find(findTests(root, [filter]))

describe("what tests need", () => {
  it("is nothing for the domain", () => {
    assert.isAbove(findTests(root, ["packages/domain"]).length, 10)
    assert.isTrue(needsNothing(needsOf("packages/domain")))
  })

  it("is only Postgres for a store, which gets it through a fixture", () => {
    const needs = needsOf("polls/PollStore")
    assert.deepStrictEqual([[...needs.servers], [...needs.programs]], [["postgresUrl"], []])
  })

  it("includes the programs that fixtures start", () => {
    assert.include([...needsOf("test/web/firstDay").programs], "chromium")
    assert.isFalse(needsNothing(needsOf("servers/EmbeddedPostgres")))
  })
})

it("chooses files as vitest does: by any part of the path, in any case, with or without a line", () => {
  const path = "scripts/test/Needs.test.ts"
  for (const filter of [path, `./${path}`, `${path}:12`, "test/needs", root + path]) {
    assert.deepStrictEqual(findTests(root, [filter]), [path], filter)
  }
})
