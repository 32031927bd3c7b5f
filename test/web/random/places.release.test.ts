/** The random test of open windows, with the stories in which a scrolled window must keep its place. */
import { assert, describe, inject, it } from "@effect/vitest"
import { useSite } from "../Site.ts"
import * as LongLists from "./LongLists.ts"
import { play } from "./Run.ts"

describe.each(Object.entries(LongLists))("%s", (name, story) => {
  const site = useSite({ isEmpty: true })

  it("the windows keep their places, and show what a fresh tab shows", async () => {
    assert.deepStrictEqual(await play(site(), inject("oracleSeed"), { [name]: story }, {}), [])
  }, 400_000)
})
