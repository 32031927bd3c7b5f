import { describe, it } from "@effect/vitest"
import { withFront } from "../fixtures/FrontFixture.ts"
import { journey } from "../fixtures/Journey.ts"

describe("a person", () => {
  it.live("signs up, posts, follows, and finds the posts in their home timeline", () =>
    withFront((client) => journey(client, "a")))
})
