/** The random test of open windows, with the stories that once showed stale data. */
import { assert, inject, it } from "@effect/vitest"
import { useSite } from "../Site.ts"
import { authorBlocksMe, loginEnds, messageRequest, reactionsToMe, voteInMyPoll } from "./OthersAct.ts"
import { play } from "./Run.ts"
import { listSwitch, muteAgain } from "./ViewerActs.ts"

const site = useSite({ isEmpty: true })

it("two open windows show what a fresh tab shows", async () => {
  const stories = { authorBlocksMe, listSwitch, messageRequest, muteAgain, reactionsToMe, voteInMyPoll }
  assert.deepStrictEqual(await play(site(), inject("oracleSeed"), stories, { loginEnds }), [])
}, 400_000)
