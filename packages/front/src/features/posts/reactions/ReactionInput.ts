/** Reads the emoji of a request, and decides whether a post takes it. */
import type { PostId } from "@rookery/domain/ids/Ids"
import type { Post } from "@rookery/domain/posts/Post"
import * as Reactions from "@rookery/domain/reactions/Reactions"
import { Effect, Schema } from "effect"
import type { Deps } from "../../../Deps.ts"
import type { Addresses } from "../../../http/Addresses.ts"
import type { ApiError } from "../../../http/Errors.ts"
import { refuse } from "../../../http/input/Checks.ts"
import type { Fields } from "../../../http/input/Fields.ts"
import * as Input from "../../../http/input/Input.ts"
import * as ReactionJson from "./ReactionJson.ts"

export interface Needs extends Pick<Deps, "hydration" | "remotePosts" | "settings"> {
}

export const fields = { emoji: Input.shortText(100) }
export const sentences = { emoji: "An emoji, or the shortcode of a custom one" }
export const decode = Input.decoder(Schema.Struct(fields))

export const nameIn = (input: Fields, { customEmoji }: Addresses): Effect.Effect<string, ApiError> =>
  Effect.flatMap(decode(input), ({ emoji }) => {
    const name = Reactions.nameOf(emoji.trim(), (shortcode) => customEmoji?.().has(shortcode) === true)
    return name === undefined
      ? refuse("emoji is neither one emoji nor one of this server's own", "unknown_choice")
      : Effect.succeed(name)
  })

/** Fails if the post has no room for a new kind of reaction. */
export const checkRoom = ({ reactions }: Post, name: string, addresses: Addresses): Effect.Effect<void, ApiError> =>
  Reactions.countOf(reactions, name) > 0 || ReactionJson.entities(reactions, addresses).length < Reactions.kindsMax
    ? Effect.void
    : refuse(
      `A post can have at most ${Reactions.kindsMax} different reactions. Choose one of those that it has`,
      "too_many_reactions",
      Reactions.kindsMax
    )

/** Returns the name of the emoji, unless it is certain that the post cannot get it. */
export const admit = Effect.fnUntraced(function*(deps: Needs, input: Fields, id: PostId) {
  const name = yield* nameIn(input, deps.settings)
  // Of a remote post, the commit may know only the reactions of people here.
  const [remote] = deps.remotePosts.isRemote(id) ? yield* deps.hydration.posts([id]) : []
  if (remote !== undefined) yield* checkRoom(remote.rendered.post, name, deps.settings)
  return name
})
