/** Reads the names of feeds from requests. They mean feeds of the app whose key or signed token made the request. */
import * as Apps from "@rookery/domain/apps/Apps"
import * as Feeds from "@rookery/domain/feeds/Feeds"
import type * as Parts from "@rookery/domain/posts/Parts"
import type { Visibility } from "@rookery/domain/posts/Post"
import { Effect, Result, type Schema } from "effect"
import { type ApiError, forbidden } from "../../http/Errors.ts"
import { refuse } from "../../http/input/Checks.ts"
import * as Input from "../../http/input/Input.ts"
import type { Request } from "../../http/Route.ts"
import type { Identity } from "../auth/Identity.ts"

const Name = Input.orDigits(Input.shortText(Apps.externalIdMax))

/** The field of a post. In a form, an empty text stands for no feeds. */
export const parameters = { feeds: Input.maybe(Input.listOf(Name, Feeds.perPostMax)) }

export const onlyForApps = "Feeds belong to apps. Use a server key or a signed token"

const appOf = (identity: Identity | undefined): Effect.Effect<bigint, ApiError> => {
  const app = identity?.key?.app.id ?? identity?.batchOf
  return app === undefined ? Effect.fail(forbidden(onlyForApps)) : Effect.succeed(app)
}

/** Returns the tag of the feed in the path. */
export const tagIn = ({ identity, params: [name = ""] }: Request): Effect.Effect<string, ApiError> =>
  Effect.flatMap(
    appOf(identity),
    (app) =>
      Feeds.isName(name) ? Effect.succeed(Feeds.tagOf(app, name)) : refuse(`The name of a feed ${Feeds.nameRule}`)
  )

const unchanged = Effect.succeed({})

/** Returns the change of the parts of a new or edited post. `visibility` is the one that is stored. */
export const partsOf = (
  identity: Identity | undefined,
  { feeds }: Schema.Struct.Type<typeof parameters>,
  visibility: Visibility
): Effect.Effect<Parts.Changes, ApiError> =>
  feeds === undefined ? unchanged : Effect.gen(function*() {
    const names = Input.asList<string>(feeds ?? []).filter((name) => name !== "")
    if (names.length === 0) return { feeds: null }
    const part = Feeds.partOf(yield* appOf(identity), names, visibility)
    if (Result.isFailure(part)) return yield* refuse(part.failure)
    return { feeds: part.success }
  })
