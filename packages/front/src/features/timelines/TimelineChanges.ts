/** What invalidates the cached pages of an account's posts. */
import type { Listener } from "../../cache/Invalidations.ts"
import type { AuthorPages } from "./AuthorPages.ts"

export const listener = ({ authorPages }: { readonly authorPages: AuthorPages }): Listener => ({
  AuthorsPosted: ({ accountIds }) => accountIds.forEach((id) => authorPages.drop(BigInt(id))),
  Imported: () => authorPages.clear(),
  clear: () => authorPages.clear()
})
