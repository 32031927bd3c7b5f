/** The random test of open windows, with all stories and several seeds. */
import { assert, describe, inject, it } from "@effect/vitest"
import * as Seeded from "@rookery/testkit/Seeded"
import { useSite } from "../Site.ts"
import * as OthersAct from "./OthersAct.ts"
import { play } from "./Run.ts"
import * as ViewerActs from "./ViewerActs.ts"

const { loginEnds, ...stories } = Object.fromEntries([...Object.entries(OthersAct), ...Object.entries(ViewerActs)])

/** Each round has every story once, in one of its parts. More stories in a part would make pages too long. */
const [rounds, parts] = [[1, 2], [1, 2, 3]]

describe.each(rounds.flatMap((round) => parts.map((part) => ({ round, part }))))(
  "round $round, part $part",
  ({ part, round }) => {
    const site = useSite({ isEmpty: true })

    it("two open windows show what a fresh tab shows", async () => {
      const random = Seeded.make(inject("oracleSeed") + round)
      const chosen = Seeded.shuffled(random, Object.entries(stories)).filter((_, i) => i % parts.length === part - 1)
      const seed = random.int(1_000_000) + part
      assert.deepStrictEqual(await play(site(), seed, Object.fromEntries(chosen), { loginEnds }), [])
    }, 600_000)
  }
)
