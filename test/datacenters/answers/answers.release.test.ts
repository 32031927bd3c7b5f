/** Cells give the answers of one server, or say what is missing (I21). */
import { assert, it } from "@effect/vitest"
import { Cause, Effect, Exit, References } from "effect"
import { cellDown, earlierRelease } from "./Missing.ts"
import { problems } from "./Problems.ts"
import * as Site from "./Site.ts"
import { follows, graph, hiddenFollows, pictureLinks, reactions, staff, webhooks } from "./Whole.ts"

/** Each builds on what the ones before it leave. */
const parts = {
  follows,
  hiddenFollows,
  graph,
  pictureLinks,
  reactions,
  staff,
  webhooks,
  problems,
  earlierRelease,
  cellDown
}

it.live(
  "three cells answer in whole, show people their own writes, and say when one is missing",
  () =>
    Effect.gen(function*() {
      const site = yield* Site.start
      const failures = []
      for (const [name, part] of Object.entries(parts)) {
        const exit = yield* Effect.exit(Effect.scoped(part(site)))
        if (Exit.isFailure(exit)) failures.push(`${name}: ${Cause.pretty(exit.cause)}`)
      }
      assert.isEmpty(failures, failures.join("\n\n"))
    }).pipe(Effect.scoped, Effect.provideService(References.MinimumLogLevel, "Error")),
  400_000
)
