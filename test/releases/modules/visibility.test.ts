/** 0.4 and 0.5 differ about a group's post on a profile. The facts that a program states tell which it expects. */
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

const isOnProfile = ([context, post]) => context === "profile" && post.group !== undefined

describe.each([
  ["0.4", "on a profile", {}, isOnProfile],
  ["0.5", "elsewhere", {}, (args) => !isOnProfile(args)],
  ["0.5", "with the new facts", { isVisited: both, moderates: both }, () => true]
])("a program of %s, %s,", (version, _, facts, applies) => {
  const old = released(commitOf(version))

  it("is told the same about each post in a group", () => {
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
      .filter(applies)
      .find((args) => Today.hiddenBy(...args) !== hiddenBy(...args) || Today.isShown(...args) !== isShown(...args))
    assert.isUndefined(differing, JSON.stringify(differing))
  })
})
