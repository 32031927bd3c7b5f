/**
 * Questions about the follow graph, as one person may see it. The entity id is that of the person's timeline shard
 * (ShardDirectory.ts), so the runner that writes their follows answers.
 *
 * People are local numbers. `hidden` has the people whom the viewer blocks or mutes, or who block the viewer, as 32-bit
 * words.
 */
import { AccountId, LocalNo } from "@rookery/domain/ids/Ids"
import { Schema } from "effect"
import { ClusterSchema, Entity } from "effect/cluster"
import { Rpc } from "effect/rpc"
import { Unavailable } from "./Errors.ts"
import * as Tolerant from "./Tolerant.ts"

const viewer = { viewer: LocalNo, hidden: Schema.Uint8Array }

/** The first people of a list, and its length. */
const People = Schema.Struct({ count: Schema.Int, people: Schema.Array(LocalNo) })
export type People = typeof People.Type

/** Returns the viewer's followees who follow each of `others`, in the order of `others`. */
export const Familiar = Rpc.make("Familiar", {
  payload: { ...viewer, others: Schema.Array(LocalNo), limit: Schema.Int },
  success: Schema.Array(People),
  error: Unavailable
})

/** Returns the people whom both follow. */
export const Common = Rpc.make("Common", {
  payload: { ...viewer, one: LocalNo, other: LocalNo, limit: Schema.Int },
  success: People,
  error: Unavailable
})

/**
 * Returns the shortest chain of follows from `from` to `to`, with both ends. Empty if there is none of up to three
 * steps.
 */
export const Path = Rpc.make("Path", {
  payload: { ...viewer, from: LocalNo, to: LocalNo },
  success: Schema.Array(LocalNo),
  error: Unavailable
})

const Suggestion = Schema.Struct({
  no: LocalNo,
  /**
   * Why: friends follow this person, similar people do, they write about followed hashtags, or many people follow them.
   */
  reason: Tolerant.literals(["friends", "similar", "tags", "popular"], "popular"),
  /** The viewer's followees who follow this person. */
  followedBy: People
})
export type Suggestion = typeof Suggestion.Type

/** Returns people whom the viewer may want to follow, best first. `tags` are hashtags that the viewer follows. */
export const Suggest = Rpc.make("Suggest", {
  payload: {
    ...viewer,
    tags: Schema.Array(Schema.String),
    limit: Schema.Int,
    isProtected: Schema.optionalKey(Schema.Boolean)
  },
  success: Schema.Array(Suggestion),
  error: Unavailable
})

/** Never suggests `target` to the viewer again. */
export const Dismiss = Rpc.make("Dismiss", {
  payload: { viewer: LocalNo, account: AccountId, target: AccountId },
  error: Unavailable
})

export const Relationships = Entity.make("Relationships", [Familiar, Common, Path, Suggest, Dismiss])
  .annotate(ClusterSchema.ClientTracingEnabled, false)
