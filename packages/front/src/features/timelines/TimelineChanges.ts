/** What changes the cached pages of an account's posts, and the cached markers. */
import type { MarkersSaved } from "@rookery/protocol/BusMessages"
import type { Effect } from "effect"
import * as Invalidations from "../../cache/Invalidations.ts"
import type { Deps } from "../../Deps.ts"
import type { AuthorPages } from "./AuthorPages.ts"

export const markersSaved = (deps: Pick<Deps, "bus">, message: typeof MarkersSaved.Type): Effect.Effect<void> =>
  Invalidations.announce(deps, message)

export const listener = ({ authorPages }: { readonly authorPages: AuthorPages }): Invalidations.Listener => ({
  AuthorsPosted: ({ accountIds }) => accountIds.forEach((id) => authorPages.drop(BigInt(id))),
  Imported: () => authorPages.clear(),
  clear: () => authorPages.clear()
})
