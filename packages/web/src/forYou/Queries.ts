/** The routes of "For you". */
import { infiniteQueryOptions, queryOptions } from "@tanstack/react-query"
import { MastoHttpError } from "masto"
import type { Api, Entity, Post } from "../api/Api.ts"
import { type Cursor, type Page, readPage } from "../api/Pages.ts"

export type Reason = Entity<"RankedStatus">["forYou"]

export type Controls = Entity<"ForYouControls">

/** As a property, masto would write the name with an underscore. */
export const routesOf = (api: Api) => api.x.timelines.$select("for-you")

/** The reasons stand beside the posts, since a like or an edit replaces a post. */
export interface RankedPage extends Page<Post> {
  readonly reasons: Readonly<Record<string, Reason>>
}

const read = async (api: Api, cursor: Cursor | undefined): Promise<RankedPage> => {
  try {
    const page = await readPage(
      (params) => routesOf(api).list.$raw({ ...params, earlier: true, markSeen: false }),
      cursor
    )
    return { ...page, reasons: Object.fromEntries(page.items.map(({ forYou, id }) => [id, forYou])) }
  } catch (error) {
    // The list has expired, so it ends here.
    if (error instanceof MastoHttpError && error.statusCode === 410) return { items: [], next: undefined, reasons: {} }
    throw error
  }
}

export const timelineKey = ["posts", { kind: "forYou" }]

/** A new list leaves out what was seen. So all visits of the page share one list, until the reader asks for a new one. */
export const timelineQuery = (api: Api) =>
  infiniteQueryOptions({
    queryKey: timelineKey,
    queryFn: ({ pageParam }) => read(api, pageParam),
    initialPageParam: undefined as Cursor | undefined,
    getNextPageParam: (page) => page.next,
    staleTime: Infinity,
    gcTime: 30 * 60_000,
    structuralSharing: false
  })

export const controlsQuery = (api: Api) =>
  queryOptions({ queryKey: ["for-you", "controls"], queryFn: () => routesOf(api).controls.fetch() })
