/** What keyword rules do with a post. */
import * as Filters from "../filters/Filters.ts"
import * as WrittenTexts from "../filters/WrittenTexts.ts"
import * as Audience from "../posts/Audience.ts"
import type { Post } from "../posts/Post.ts"
import * as TextLength from "../text/TextLength.ts"
import { commentMax } from "./Moderation.ts"
import { keywordActions } from "./Reports.ts"

export type Action = (typeof keywordActions)[number]

/** The states of a post that a rule has held. The database stores these names. */
export const reviews = ["pending", "approved", "rejected"] as const
export type Review = (typeof reviews)[number]

/** Most posts that wait for a moderator, of one account and in one datacenter. Further matching posts are refused. */
export const heldPerAccountMax = 10
export const heldMax = 1_000

export interface Rule {
  readonly id: bigint
  readonly keyword: string
  readonly wholeWord: boolean
  readonly action: Action
}

export interface Verdict {
  readonly action: Action
  /** The found keywords of the rules with that action, as a text for people. */
  readonly keywords: string
}

/** Returns the strictest action of the rules that match. */
export type Judge = (post: WrittenTexts.Written) => Verdict | undefined

/** Undefined without rules, so that callers need not load a post's attachments. */
const judgeOf = (rules: ReadonlyArray<Rule>): Judge | undefined => {
  if (rules.length === 0) return undefined
  const matcher = Filters.compile(keywordActions.map((action) => ({
    id: action,
    title: "",
    contexts: [],
    action: "warn",
    expiresAt: null,
    keywords: rules.filter((rule) => rule.action === action).map((rule) => ({ ...rule, id: String(rule.id) })),
    posts: []
  })))
  return (post) => {
    const matches = Filters.matchesOf(matcher, "", WrittenTexts.of(post), 0)
    const action = keywordActions.findLast((one) => matches.some(({ filter }) => filter.id === one))
    const found = new Set(matches.find(({ filter }) => filter.id === action)?.keywords)
    return action && { action, keywords: TextLength.cut([...found].map((one) => `"${one}"`).join(", "), commentMax) }
  }
}

export const afterPublishing = (rules: ReadonlyArray<Rule>): Judge | undefined =>
  judgeOf(rules.filter(({ action }) => action === "flag"))

export const beforePublishing = (rules: ReadonlyArray<Rule>): Judge | undefined =>
  judgeOf(rules.filter(({ action }) => action !== "flag"))

/** Rules never read messages, posts in private groups, and "only me". */
export const appliesTo = (post: Pick<Post, "parts" | "visibility">): boolean => {
  const audience = Audience.of(post)
  return Audience.isOpenToFollowers(audience) || Audience.isComment(audience)
}
