/** Loads the posts that replies in home answer, so that each reply can stand under its post. */
import { type QueryClient, skipToken, useQuery, useQueryClient } from "@tanstack/react-query"
import { useEffect, useRef } from "react"
import type { Api, Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { loadedPosts, wasDeleted } from "../api/Cache.ts"
import { dataOf } from "../api/Pages.ts"
import { home } from "../api/Queries.ts"
import { filterOf } from "../filters/Contexts.ts"
import { isForHome } from "./Rows.ts"

export const parentsKey = ["posts", home, "parents"]

/** Each step up a conversation is one more request, which delays the page. */
const stepsMax = 3
/** The most ids that the API reads at once. */
const idsMax = 20
/** The parents that were loaded first go first. */
const parentsMax = 1_000

const none: ReadonlyArray<Post> = []

export const mayShow = (post: Post): boolean =>
  isForHome(post) && !wasDeleted(post) && filterOf(post, "home", ["hide"]) === undefined

export const readParents = async (api: Api, ids: ReadonlyArray<string>): Promise<ReadonlyArray<Post>> => {
  const batches = Map.groupBy(ids, (_, i) => Math.floor(i / idsMax)).values()
  return (await Promise.all([...batches].map((id) => api.v1.statuses.fetch.$raw({ id })))).flatMap(dataOf).filter(
    mayShow
  )
}

/** Never fails: without its parent, a reply still says whom it answers, with a link. */
export const findParents = async (api: Api, posts: ReadonlyArray<Post>, loaded = none): Promise<Array<Post>> => {
  const known = new Set([...posts, ...loaded].map(({ id }) => id))
  const found: Array<Post> = []
  let replies: ReadonlyArray<Post> = posts.filter(isForHome)
  for (let step = 0; step < stepsMax && replies.length > 0; step++) {
    const ids = [...new Set(replies.flatMap(({ inReplyToId }) => inReplyToId ?? []))].filter((id) => !known.has(id))
    for (const id of ids) known.add(id)
    replies = await readParents(api, ids).catch(() => none)
    found.push(...replies)
  }
  return found
}

export const setParents = (queries: QueryClient, parents: ReadonlyArray<Post>): void =>
  void queries.setQueryData(parentsKey, parents.slice(-parentsMax))

/** Adds the parents that are not loaded yet. */
export const loadParents = async (api: Api, queries: QueryClient, posts: ReadonlyArray<Post>): Promise<void> => {
  const loaded = (): ReadonlyArray<Post> => queries.getQueryData(parentsKey) ?? none
  const found = await findParents(api, posts, loaded())
  if (found.length > 0) setParents(queries, [...loaded(), ...found])
}

/**
 * Loads the parents of posts that wait above home, once for each, so that they are there when the reader shows the
 * posts.
 */
export const useParentsOfWaiting = (waiting: ReadonlyArray<Post> | undefined): void => {
  const api = useApi()
  const queries = useQueryClient()
  const before = useRef<ReadonlySet<string>>(new Set())
  useEffect(() => {
    if (waiting === undefined) return
    const there = new Set([...waiting, ...loadedPosts(queries, home) ?? []].map(({ id }) => id))
    void loadParents(
      api,
      queries,
      waiting.filter(({ id, inReplyToId }) => !before.current.has(id) && !there.has(inReplyToId ?? ""))
    )
    before.current = new Set(waiting.map(({ id }) => id))
  }, [api, queries, waiting])
}

export const useParents = (): ReadonlyArray<Post> =>
  useQuery<ReadonlyArray<Post>>({ queryKey: parentsKey, queryFn: skipToken, structuralSharing: false }).data ?? none
