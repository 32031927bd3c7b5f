/** What a vote invalidates. The post's actor tells the other fronts. */
import type { PostId } from "@rookery/domain/ids/Ids"
import type { Deps } from "../../Deps.ts"

export const voted = (deps: Pick<Deps, "hydration">, post: PostId): void => deps.hydration.dropPost(post)
