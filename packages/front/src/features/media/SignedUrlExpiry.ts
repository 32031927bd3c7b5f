/** Cached posts and accounts can outlive the signed URLs in their JSON, so the JSON goes when the signatures change. */
import * as Jobs from "@rookery/observe/Jobs"
import { Effect, type Scope } from "effect"
import type { Hydration } from "../../read/Hydration.ts"
import * as WithoutDatabase from "../../read/WithoutDatabase.ts"
import type { MediaLinks } from "../membersOnly/MediaLinks.ts"

export const start = (
  links: Pick<MediaLinks, "queryFor">,
  hydration: Pick<Hydration, "dropRenderings">
): Effect.Effect<void, never, Scope.Scope> => {
  let known = links.queryFor("")
  const check = Effect.sync(() => {
    const query = links.queryFor("")
    // The old URLs stay valid for six more hours, so they can wait for Postgres.
    if (query === known || WithoutDatabase.isActive()) return
    known = query
    hydration.dropRenderings()
  })
  return Jobs.start({ name: "signed-url-expiry", everyMillis: 5_000 }, check)
}
