import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import * as People from "../datacenters/People.ts"
import { env } from "./Faults.ts"
import * as Fixture from "./Fixture.ts"

it.live(
  "home works while the only runner is frozen, also after its locks have expired",
  () =>
    Fixture.withFixture(env, (fixture) =>
      Effect.gen(function*() {
        const [runner, front] = yield* Effect.all([fixture.startRunner(), fixture.startFront()], { concurrency: 2 })
        const ann = People.at(yield* People.soon("a sign-up", People.signUp(front.url, "ann")))
        yield* People.soon("a post", ann.post("before"))
        const posts = (yield* People.soon("home", ann.home)).length
        const readsPastExpiry = Effect.replicateEffect(Effect.delay(ann.home, 500), 20)
        const pages = yield* Effect.acquireUseRelease(
          runner.kill("SIGSTOP"),
          () => readsPastExpiry,
          () => runner.kill("SIGCONT")
        )
        for (const page of pages) assert.lengthOf(page, posts)
        yield* People.soon("a later post", ann.post("after"))
        yield* People.until("the post in home", ann.home, ({ length }) => length > posts)
      })),
  180_000
)
