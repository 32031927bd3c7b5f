import { assert, it } from "@effect/vitest"
import { withDefaults } from "../src/write/drafts/Defaults.ts"
import { empty } from "../src/write/drafts/Draft.ts"

const belowNarrowed = { visibility: "comment", widest: "comment" }

it.each([
  ["follows a parent that was narrowed meanwhile", { defaultVisibility: "public" }, false, "comment"],
  ["keeps a narrower default", { defaultVisibility: "direct" }, false, "direct"],
  ["keeps its author's choice", { defaultVisibility: "comment", visibility: "public" }, false, "public"],
  ["is no comment once its parent is gone", { visibility: "comment" }, true, "direct"]
])("the draft of a reply %s", (_, draft, isTargetGone, expected) => {
  assert.strictEqual(withDefaults({ ...empty, ...draft }, belowNarrowed, isTargetGone).visibility, expected)
})
