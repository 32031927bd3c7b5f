/** Chooses posts by their activity type. */
import * as Parts from "@rookery/domain/internal/posts/Parts"
import type { Hydrated } from "../../read/Hydration.ts"

/** A repost has the type of its original. Looking at the JSON first saves unpacking cached posts that have none. */
export const hasTypeIn = (types: ReadonlyArray<string>, item: Hydrated): boolean => {
  const { rendered } = item.inner ?? item
  return rendered.head.includes('"activity_type":') &&
    types.includes(Parts.read(rendered.post.parts).activityType ?? "")
}
