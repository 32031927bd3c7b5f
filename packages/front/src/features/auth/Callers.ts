/**
 * Loads tokens that are not in the cache. Their owners have not sent a request for a while, so their accounts and
 * relations are missing too. One query fills all three caches.
 */
import type { OAuthStore } from "@rookery/store/internal/auth/OAuthStore"
import { Effect } from "effect"
import type * as RenderedAccounts from "../../read/RenderedAccounts.ts"
import type * as ViewerContext from "../../read/ViewerContext.ts"

export const tokensOf =
  (
    oauth: Pick<OAuthStore["Service"], "callers">,
    accounts: RenderedAccounts.Fillable,
    viewerContext: ViewerContext.Fillable
  ): OAuthStore["Service"]["tokens"] =>
  (hashes) =>
    accounts.fillAccountsDuring((offerAccounts) =>
      viewerContext.fillDuring((offerRelations) =>
        Effect.flatMap(oauth.callers(hashes), (callers) => {
          // The counters of a remote account come from its datacenter.
          offerAccounts(callers.accounts.filter(({ remote }) => !remote))
          return Effect.as(offerRelations(callers.relations), callers.tokens)
        })
      )
    )
