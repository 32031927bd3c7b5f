/**
 * Measures a star's hot day: whether anything costs more because a crowd has gathered around one account or post.
 *
 * One process runs without rate limits and load shedding. Single actions are measured with fresh, stale and skewed
 * planner statistics, each in its own database, as the median after a warm-up. During each action of the star, four
 * bystanders read, post and like until the outbox has finished it. Baseline: the star does nothing.
 *
 * The index entries read by the star's deletion are too many, since they include what other clients read meanwhile.
 */
import { followersMax } from "@rookery/testkit/hot/Names"
import { Effect } from "effect"
import { type Bench, whole } from "../harness/Bench.ts"
import { UsageError } from "../harness/Options.ts"
import { storm } from "./Crowds.ts"
import { report } from "./Report.ts"
import { measure } from "./Run.ts"

const usualFollowers = 20_000
/** Half of them have bells, and take no part in the storm. */
const followersMin = 2 * storm.count

export const hotDay: Bench = {
  name: "hot-day",
  about: "costs of a viral post, and what bystanders notice while a star posts, edits, deletes and leaves",
  options: { followers: `followers of the star (${usualFollowers} × scale)` },
  run: (options) => {
    const followers = whole(options, "followers", Math.max(followersMin, Math.round(usualFollowers * options.scale)))
    return followers < followersMin || followers > followersMax
      ? Effect.fail(new UsageError(`--followers must be from ${followersMin} to ${followersMax}`))
      : Effect.map(measure(followers, options), report)
  }
}
