/** What the pages for writing read from the API. */
import type { ScheduledStatus } from "@rookery/client/Api"
import { type QueryClient, queryOptions, useQuery } from "@tanstack/react-query"
import type { Api } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { findPost } from "../api/Cache.ts"
import { type Cursor, nextOf } from "../api/Pages.ts"
import { instanceQuery, ownAccountQuery, postQuery } from "../api/Queries.ts"
import { visibilityOf } from "../audience/Visibility.ts"
import { myGroupsQuery } from "../groups/Queries.ts"
import { type Draft, draftOf, formatOfStored, pictureOf, writtenText } from "./drafts/Draft.ts"
import { localTime } from "./drafts/Schedule.ts"

/** The author's defaults for posts. They are a part of the own account, which the app reads at its start. */
export const defaultsQuery = (api: Api) => ({ ...ownAccountQuery(api), staleTime: 300_000 })

/**
 * Whether the author's defaults and groups, and the server's limits are loaded, or cannot be. A post must not depend on how fast
 * they come.
 */
export const useHasSettings = (): boolean => {
  const api = useApi()
  const preferences = useQuery(defaultsQuery(api))
  const instance = useQuery(instanceQuery(api))
  const groups = useQuery(myGroupsQuery(api))
  return [preferences, instance, groups].every(({ data, isFetched }) => data !== undefined || isFetched)
}

export type ScheduledPost = Omit<ScheduledStatus, "params"> & {
  readonly params: Omit<ScheduledStatus["params"], "in_reply_to_id"> & { readonly in_reply_to_id: string | null }
}

/** Most scheduled posts in one answer. */
const scheduledPageSize = 40

/** Ids of answered posts are numbers there, which JavaScript would round. So they become texts first. */
const readScheduled = async (token: string, cursor: Cursor = {}): Promise<ReadonlyArray<ScheduledPost>> => {
  const query = new URLSearchParams({ ...cursor, limit: String(scheduledPageSize) })
  const answer = await fetch(`/api/v1/scheduled_statuses?${query}`, { headers: { authorization: `Bearer ${token}` } })
  if (!answer.ok) throw new Error(`the server answered ${answer.status}`)
  const text = (await answer.text()).replaceAll(/"in_reply_to_id":([0-9]+)/g, '"in_reply_to_id":"$1"')
  const posts = JSON.parse(text) as ReadonlyArray<ScheduledPost>
  const next = posts.length < scheduledPageSize ? undefined : nextOf(answer.headers.get("link"))
  return next === undefined ? posts : [...posts, ...await readScheduled(token, next)]
}

/**
 * Reads scheduled posts, the next one first. The server pages them by id, so the next one can be on any page. An
 * account has at most 300.
 */
export const scheduledQuery = (token: string) =>
  queryOptions({
    queryKey: ["scheduled"],
    queryFn: async (): Promise<ReadonlyArray<ScheduledPost>> =>
      (await readScheduled(token)).toSorted((a, b) => Date.parse(a.scheduled_at) - Date.parse(b.scheduled_at)),
    staleTime: 0
  })

/** The post that a reply answers. It is mostly in a loaded list already. */
export const parentQuery = (api: Api, queries: QueryClient, id: string) => {
  const found = findPost(queries, id)
  return queryOptions({ ...postQuery(api, id), ...(found === undefined ? {} : { initialData: found.reblog ?? found }) })
}

/** A published post as a draft, with the text that its author wrote. */
export const editedQuery = (api: Api, id: string) =>
  queryOptions({
    queryKey: ["source", id],
    queryFn: async () => {
      const [post, source] = await Promise.all([
        api.v1.statuses.$select(id).fetch(),
        api.v1.statuses.$select(id).source.fetch()
      ])
      return draftOf(post, writtenText(source))
    },
    staleTime: 0,
    gcTime: 0
  })

/** A scheduled post as a draft. */
export const rescheduledQuery = (api: Api, id: string) =>
  queryOptions({
    queryKey: ["rescheduled", id],
    queryFn: async (): Promise<Draft> => {
      const { mediaAttachments, params, scheduledAt } = await api.v1.scheduledStatuses.$select(id).fetch()
      const { groupId, language, poll, quoteApprovalPolicy, quotedStatusId, sensitive, spoilerText } = params
      return {
        text: writtenText(params),
        format: formatOfStored(params, writtenText(params)),
        warning: spoilerText === "" ? undefined : spoilerText,
        pictures: mediaAttachments.map(pictureOf),
        isSensitive: mediaAttachments.length === 0 ? undefined : sensitive,
        visibility: visibilityOf(params),
        language: language ?? undefined,
        group: groupId,
        quote: quotedStatusId ?? undefined,
        quotePolicy: quoteApprovalPolicy,
        replyPolicy: params.replyPolicy,
        poll: poll === null
          ? undefined
          : { options: poll.options, seconds: poll.expiresIn, isMultiple: poll.multiple, hidesTotals: poll.hideTotals },
        scheduledAt: localTime(Date.parse(scheduledAt)),
        dueAt: Date.parse(scheduledAt)
      }
    },
    staleTime: 0,
    gcTime: 0
  })

/** All versions of a post, the oldest first. */
export const editsQuery = (api: Api, id: string) =>
  queryOptions({ queryKey: ["edits", id], queryFn: async () => await api.v1.statuses.$select(id).history.list() })
