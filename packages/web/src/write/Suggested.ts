/** The audience that a page suggests: its group, or the few people who can read it. */
import { type QueryClient, queryOptions } from "@tanstack/react-query"
import type { Api } from "../api/Api.ts"
import { findPost } from "../api/Cache.ts"
import { unlessMissing } from "../api/Errors.ts"
import { isId } from "../api/Ids.ts"
import { accountQuery, postQuery } from "../api/Queries.ts"
import { type Visibility, visibilityOf } from "../audience/Visibility.ts"
import { groupOf, isMember } from "../groups/Group.ts"
import { groupQuery } from "../groups/Queries.ts"

/** Fields for the address of the page for writing. */
type Suggestion = Readonly<{ group?: string; visibility?: Visibility }>

/** Somebody who was removed from a private group a moment ago must not write in public instead. */
const ofGroup = async (api: Api, queries: QueryClient, id: string): Promise<Suggestion> => {
  const group = await queries.ensureQueryData(groupQuery(api, id)).catch(unlessMissing)
  return group?.visibility === "public" && !isMember(group) ? {} : { group: id }
}

const ofPost = async (api: Api, queries: QueryClient, id: string): Promise<Suggestion> => {
  const found = findPost(queries, id) ?? await queries.ensureQueryData(postQuery(api, id)).catch(unlessMissing)
  if (found === undefined) return {}
  const post = found.reblog ?? found
  const group = groupOf(post)
  if (group !== undefined) return ofGroup(api, queries, group.id)
  // A new post cannot be a comment.
  if (post.visibility === "private") return { visibility: "private" }
  return post.visibility === "direct" ? { visibility: visibilityOf(post) } : {}
}

const ofPage = async (api: Api, queries: QueryClient, path: string): Promise<Suggestion> => {
  if (path.startsWith("/conversations")) return { visibility: "direct" }
  const [name = "", id = ""] = path.slice(path.indexOf("@") + 1).split("/")
  if (isId(id)) return ofPost(api, queries, id)
  const account = await queries.ensureQueryData(accountQuery(api, name)).catch(unlessMissing)
  return account?.group === true ? ofGroup(api, queries, account.id) : {}
}

/** It fails if the page's subject cannot be loaded, and never changes while the composer is open. */
export const suggestedQuery = (api: Api, path: string) =>
  queryOptions({
    queryKey: ["suggested-audience", path],
    queryFn: ({ client }) => ofPage(api, client, path),
    staleTime: "static",
    gcTime: 0,
    // What the page has loaded is enough, also offline.
    networkMode: "always",
    retry: false
  })
