/** The visibility of a reply whose request names none, unless it is a comment (AudienceInput.ts) or in a group. */
import * as Audience from "@rookery/domain/posts/Audience"
import { narrower, type Visibility } from "@rookery/domain/posts/Post"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import { refuse } from "../../http/input/Checks.ts"
import type { Hydrated } from "../../read/Hydration.ts"
import type { Account } from "../auth/Identity.ts"
import * as MeantPeople from "../posts/mentions/MeantPeople.ts"

/** The narrower of the parent's visibility and the account's. */
export const of = ({ rendered }: Hydrated, preferred: Visibility): Visibility =>
  narrower(rendered.visibility, preferred)

/** Refuses a reply that the parent's author could not read. `mentions` are usernames in lower case. */
export const checkReaches = Effect.fnUntraced(function*(
  deps: Pick<Deps, "accounts" | "follows">,
  me: Account,
  { author: { row } }: Hydrated,
  { mentions, visibility }: { readonly mentions: ReadonlyArray<string>; readonly visibility: Visibility }
) {
  const audience = Audience.from(visibility, undefined)
  if (Audience.isOpen(audience) || row.id === me.id || (yield* MeantPeople.includes(deps, mentions, row))) return
  if (Audience.isFollowersOnly(audience) && (yield* deps.follows.relations(me.id, [row.id]))[0]?.followedBy === true) {
    return
  }
  return yield* refuse(
    `Without a visibility this reply would be ${visibility}, and @${row.username} could not read it. ` +
      `Mention @${row.username}, or name a visibility`
  )
})
