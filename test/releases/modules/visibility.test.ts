/** 0.4 and 0.5 have different rules for posts in groups. The facts that a program states tell which it expects. */
import { assert, describe, it } from "@effect/vitest"
import * as Today from "@rookery/domain/posts/VisibilityRules"
import { released } from "../MessageVersions.ts"
import { commitOf } from "../Releases.ts"

const combinations = (choices) =>
  Object.entries(choices).reduce(
    (all, [key, values]) => all.flatMap((one) => values.map((value) => ({ ...one, [key]: value }))),
    [{}]
  )

const both = [false, true]
const relationship = combinations({ follows: both, mutes: both, blocked: both, withoutReposts: [false], self: [false] })

describe.each([["0.4", {}], ["0.5", { isVisited: both, moderates: both }]])("a program of %s", (version, facts) => {
  const old = released(commitOf(version))

  it("is told the same about each post in a group, and about its repost", () => {
    const { hiddenBy, isShown } = old("@rookery/domain/posts/VisibilityRules")
    const posts = combinations({
      visibility: ["public", "direct"],
      relationship: [...relationship, Today.self],
      inFollowedTag: both,
      limited: both,
      group: combinations({ relationship, isOpened: both, disabled: both, ...facts })
    })
    const repost = { visibility: "public", relationship: Today.follower }
    const differing = Today.displayContexts
      .flatMap((context) => posts.flatMap((post) => [[context, post], [context, repost, post]]))
      .find((args) => Today.hiddenBy(...args) !== hiddenBy(...args) || Today.isShown(...args) !== isShown(...args))
    assert.isUndefined(differing, JSON.stringify(differing))
  })
})
