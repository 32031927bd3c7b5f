/**
 * Loads tokens that are not in the cache. Their owners have not sent a request for a while, so their accounts,
 * relations, followees and interactions are missing too. One query fills all these caches. The last two outlast a
 * token, so they are left out for people who were here a moment ago.
 */
import type { OAuthStore } from "@rookery/store/auth/OAuthStore"
import { Effect } from "effect"
import type * as Interactions from "../../read/Interactions.ts"
import type * as RenderedAccounts from "../../read/RenderedAccounts.ts"
import type * as ViewerContext from "../../read/ViewerContext.ts"
import type { LoadMissing } from "./Tokens.ts"

export const tokensOf =
  (
    oauth: Pick<OAuthStore["Service"], "callers">,
    accounts: RenderedAccounts.Fillable,
    viewerContext: ViewerContext.Fillable,
    interactions: Interactions.Fillable
  ): LoadMissing =>
  (hashes, areReturning) =>
    oauth.callers(hashes, areReturning).pipe(
      // The counters of a remote account come from its datacenter.
      (query) =>
        accounts.fillAccountsDuring((offer) =>
          peek(query, (found) => offer(found.accounts.filter(({ remote }) => !remote)))
        ),
      (query) => interactions.fillDuring((offer) => peek(query, (found) => found.interactions?.forEach(offer))),
      (query) =>
        viewerContext.fillFolloweesDuring((offer) =>
          peek(query, (found) => found.followees?.forEach((ids, viewer) => offer(viewer, ids)))
        ),
      (query) => viewerContext.fillDuring((offer) => Effect.tap(query, (found) => offer(found.relations))),
      Effect.map(({ tokens }) => tokens)
    )

const peek = <A, E>(query: Effect.Effect<A, E>, use: (found: A) => void): Effect.Effect<A, E> =>
  Effect.tap(query, (found) => Effect.sync(() => use(found)))
