/** Accounts, searches for people and suggestions, as queries. */
import { keepPreviousData, queryOptions } from "@tanstack/react-query"
import type { Account, Api } from "./Api.ts"
import { unlessFalselyEmpty } from "./Pages.ts"

const readFamiliar = async (api: Api, id: string): Promise<ReadonlyArray<Account>> => {
  return (await api.v1.accounts.familiarFollowers.fetch({ id: [id] }))[0]?.accounts ?? []
}

/** People whom the viewer follows, and who follow this account. */
export const familiarQuery = (api: Api, id: string) =>
  queryOptions({ queryKey: ["familiar", id], queryFn: () => readFamiliar(api, id), staleTime: 600_000 })

/** A person's own newest posts, to choose from in a report. */
export const recentPostsQuery = (api: Api, id: string) =>
  queryOptions({
    queryKey: ["posts", "recent", id],
    queryFn: async () => await api.v1.accounts.$select(id).statuses.list({ excludeReblogs: true, limit: 20 })
  })

/** People whose name begins with a text, those whom the viewer follows first. */
export const findPeopleQuery = (api: Api, text: string) =>
  queryOptions({
    queryKey: ["find-people", text],
    queryFn: async () => unlessFalselyEmpty(await api.v1.accounts.search.list.$raw({ q: text, limit: 10 })),
    enabled: text !== "",
    placeholderData: keepPreviousData
  })

export const filtersQuery = (api: Api) =>
  queryOptions({ queryKey: ["filters"], queryFn: async () => await api.v2.filters.list() })

/** The hashtags on the viewer's profile. */
export const featuredTagsQuery = (api: Api) =>
  queryOptions({ queryKey: ["featured-tags"], queryFn: async () => await api.v1.featuredTags.list() })

export const suggestionsQuery = (api: Api, limit: number) =>
  queryOptions({
    queryKey: ["suggestions", limit],
    queryFn: () => api.x.suggestions.fetch({ limit }),
    staleTime: 600_000
  })

/**
 * The shortest chain of follows from the viewer to a person, with both ends. Empty if there is none of up to three
 * follows.
 */
export const chainQuery = (api: Api, from: string, to: string) =>
  queryOptions({
    queryKey: ["chain", from, to],
    queryFn: () => api.x.accounts.$select(from).path.fetch({ to }),
    staleTime: 600_000
  })
