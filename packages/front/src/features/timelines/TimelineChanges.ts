/** What changes the cached pages of an account's posts, and the cached markers. */
import type { MarkersSaved } from "@rookery/protocol/BusMessages"
import type { Effect } from "effect"
import * as Invalidations from "../../cache/Invalidations.ts"
import type { Deps } from "../../Deps.ts"
import type { AuthorPages } from "./AuthorPages.ts"

export const markersSaved = (deps: Pick<Deps, "bus">, message: typeof MarkersSaved.Type): Effect.Effect<void> =>
  Invalidations.announce(deps, message)

export const listener = (
  { authorPages, reader }: Pick<Deps, "reader"> & { readonly authorPages: AuthorPages }
): Invalidations.Listener => ({
  AuthorsPosted: ({ accountIds }) => {
    for (const author of accountIds.map(BigInt)) {
      authorPages.drop(author)
      reader.owners.dropPages(author)
    }
  },
  Imported: () => authorPages.clear(),
  clear: () => authorPages.clear()
})
