import { assert, describe, it } from "@effect/vitest"
import { visibilities, type Visibility } from "../../src/posts/Post.ts"
import * as VisibilityRules from "../../src/posts/VisibilityRules.ts"

/** Every relation between a viewer and an author. `suspended`: the author is suspended. */
const relations = {
  self: { relationship: VisibilityRules.self, mentioned: false, disabled: false },
  follower: { relationship: VisibilityRules.follower, mentioned: false, disabled: false },
  stranger: { relationship: VisibilityRules.stranger, mentioned: false, disabled: false },
  mentioned: { relationship: VisibilityRules.stranger, mentioned: true, disabled: false },
  blocked: { relationship: { ...VisibilityRules.follower, blocked: true }, mentioned: true, disabled: false },
  muted: { relationship: { ...VisibilityRules.follower, mutes: true }, mentioned: false, disabled: false },
  suspended: { relationship: VisibilityRules.follower, mentioned: true, disabled: true }
} as const
type Relation = keyof typeof relations

/**
 * For each visibility, one letter for each context (named, profile, offered, home, list) that shows the post, or `-`.
 */
const table: Readonly<Record<Relation, Readonly<Record<Visibility, string>>>> = {
  self: { public: "npohl", unlisted: "npohl", private: "npohl", direct: "npohl" },
  follower: { public: "npohl", unlisted: "npohl", private: "npohl", direct: "-----" },
  stranger: { public: "npohl", unlisted: "npohl", private: "-----", direct: "-----" },
  mentioned: { public: "npohl", unlisted: "npohl", private: "npohl", direct: "npohl" },
  blocked: { public: "-----", unlisted: "-----", private: "-----", direct: "-----" },
  muted: { public: "np---", unlisted: "np---", private: "np---", direct: "-----" },
  suspended: { public: "-----", unlisted: "-----", private: "-----", direct: "-----" }
}

const letters = { named: "n", profile: "p", offered: "o", home: "h", list: "l" } as const

const shown = (post: (context: VisibilityRules.DisplayContext) => boolean): string =>
  VisibilityRules.displayContexts.map((context) => post(context) ? letters[context] : "-").join("")

describe("who sees a post", () => {
  for (const relation of Object.keys(relations) as Array<Relation>) {
    it(`follows the table for: ${relation}`, () => {
      for (const visibility of visibilities) {
        const subject = { ...relations[relation], visibility }
        assert.strictEqual(
          shown((context) => VisibilityRules.isShown(context, subject, undefined)),
          table[relation][visibility],
          visibility
        )
      }
    })
  }

  it("isForAll is true exactly for posts that every context shows, reposted or not, to author, followers and strangers", () => {
    for (const visibility of visibilities) {
      for (const disabled of [false, true]) {
        const subjects = [VisibilityRules.self, VisibilityRules.follower, VisibilityRules.stranger].map((
          relationship
        ) => ({ relationship, mentioned: false, disabled, visibility }))
        const isShown = subjects.every((post) =>
          [undefined, ...subjects].every((reposted) =>
            VisibilityRules.displayContexts.every((context) => VisibilityRules.isShown(context, post, reposted))
          )
        )
        assert.strictEqual(VisibilityRules.isForAll(visibility, disabled), isShown, `${visibility}, ${disabled}`)
      }
    }
  })

  it("a repost is hidden if the viewer may not see the original, or mutes its author", () => {
    const repost = { ...relations.follower, visibility: "public" } as const
    const through = (relation: Relation) =>
      shown((context) => VisibilityRules.isShown(context, repost, { ...relations[relation], visibility: "public" }))
    assert.deepStrictEqual(
      [through("stranger"), through("blocked"), through("suspended"), through("muted")],
      ["npohl", "-----", "-----", "n----"]
    )
  })

  it("a follow without reposts hides them in the home timeline only", () => {
    const repost = {
      ...relations.follower,
      relationship: { ...VisibilityRules.follower, withoutReposts: true },
      visibility: "public"
    } as const
    const reposted = { ...relations.stranger, visibility: "public" } as const
    assert.strictEqual(shown((context) => VisibilityRules.isShown(context, repost, reposted)), "npo--")
    assert.strictEqual(shown((context) => VisibilityRules.isShown(context, repost, undefined)), "npohl")
  })

  it("a follow for some languages hides others in the home timeline only, also in reposts", () => {
    const languages = new Set(["de"])
    const by = (language: string | null) =>
      ({
        ...relations.follower,
        relationship: { ...VisibilityRules.follower, languages },
        visibility: "public",
        language
      }) as const
    const of = (language: string | null) => ({ ...relations.stranger, visibility: "public", language }) as const
    assert.deepStrictEqual(
      ["de", "en", null].map((language) =>
        shown((context) => VisibilityRules.isShown(context, by(language), undefined))
      ),
      ["npohl", "npo--", "npohl"]
    )
    assert.deepStrictEqual(
      ["de", "en", null].map((language) =>
        shown((context) => VisibilityRules.isShown(context, by(null), of(language)))
      ),
      ["npohl", "npo--", "npohl"]
    )
  })

  it("home timelines and lists leave out replies to strangers and posts that mention hidden people, but never the viewer's own posts", () => {
    const by = (relation: Relation, facts: Partial<VisibilityRules.ViewedPost>) =>
      ({ ...relations[relation], visibility: "public", ...facts }) as const
    for (const facts of [{ unwantedReply: true }, { mentionsHidden: true }]) {
      assert.strictEqual(
        shown((context) => VisibilityRules.isShown(context, by("follower", facts), undefined)),
        "npo--"
      )
      assert.strictEqual(shown((context) => VisibilityRules.isShown(context, by("self", facts), undefined)), "npohl")
    }
    const inFollowedTag = (facts: Partial<VisibilityRules.ViewedPost>) =>
      shown((context) => VisibilityRules.isShown(context, by("follower", { ...facts, inFollowedTag: true }), undefined))
    assert.deepStrictEqual(
      [inFollowedTag({ unwantedReply: true }), inFollowedTag({ mentionsHidden: true })],
      ["npoh-", "npo--"]
    )
    const reposted = (facts: Partial<VisibilityRules.ViewedPost>) =>
      shown((context) => VisibilityRules.isShown(context, by("follower", {}), by("stranger", facts)))
    assert.deepStrictEqual([reposted({ mentionsHidden: true }), reposted({ unwantedReply: true })], ["npo--", "npohl"])
  })

  it("lists of people leave out blocked and muted accounts", () => {
    const listed = (relation: Relation) => VisibilityRules.isListed(relations[relation].relationship)
    assert.deepStrictEqual(
      [listed("self"), listed("stranger"), listed("blocked"), listed("muted")],
      [true, true, false, false]
    )
  })
})
