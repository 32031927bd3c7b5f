/** Adds to the viewer's own posts which app sent them. Nobody else sees that. Apps never change, so they are cached. */
import type { AppId } from "@rookery/domain/ids/Ids"
import type { OAuthStore } from "@rookery/store/auth/OAuthStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import * as LoadingCache from "../../cache/LoadingCache.ts"
import type { Hydrated } from "../../read/Hydration.ts"
import { emptyState, type ViewerStateByPost } from "../../read/ViewerState.ts"
import type { Account } from "../auth/Identity.ts"
import type { Status } from "./PostSchemas.ts"

export interface PostApps {
  readonly addTo: (
    states: ViewerStateByPost,
    viewer: Account,
    items: ReadonlyArray<Hydrated>
  ) => Effect.Effect<ViewerStateByPost, StoreError>
}

const bytesMax = 1024 * 1024
const hour = 3_600_000

/** Whether the viewer sees the app of this post. For a repost, the reposted post counts. */
export const showsApp = (viewer: Account, item: Hydrated): boolean => {
  const { author, rendered } = item.inner ?? item
  return author.row.no === viewer.no && rendered.app !== null
}

export const make = (oauth: Pick<OAuthStore["Service"], "appById">): Effect.Effect<PostApps> =>
  Effect.map(
    LoadingCache.make<AppId, Buffer>({
      bytesMax,
      sizeOf: (json) => json.length,
      millis: hour,
      missingMillis: () => hour,
      batchMax: 1,
      loadsMax: 4,
      load: ([id]) =>
        Effect.map(
          oauth.appById(id!),
          (app) =>
            new Map(
              app === undefined
                ? []
                : [[
                  id!,
                  Buffer.from(JSON.stringify({ name: app.name, website: app.website } satisfies Status["application"]))
                ]]
            )
        )
    }),
    (apps) => ({
      addTo: (states, viewer, items) => {
        const own = items.filter((item) => showsApp(viewer, item)).map((item) => (item.inner ?? item).rendered)
        return Effect.map(apps.all(own.map(({ app }) => app!)), (found) => {
          const all = new Map(states)
          own.forEach(({ id }, i) => {
            const application = found[i]
            if (application !== undefined) all.set(id, { ...(all.get(id) ?? emptyState), application })
          })
          return all
        })
      }
    })
  )
