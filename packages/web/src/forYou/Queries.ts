/** The routes of "For you". */
import type { Source } from "@rookery/domain/forYou/Score"
import { infiniteQueryOptions, queryOptions } from "@tanstack/react-query"
import { MastoHttpError } from "masto"
import type { Account, Api, Post } from "../api/Api.ts"
import { type Cursor, type Page, readPage } from "../api/Pages.ts"

export interface Reason {
  readonly source: Source | "common_list"
  /** The post comes after the end of the new ones. */
  readonly earlier?: true
  readonly hashtag?: string
  readonly action?: "like" | "repost" | "reply"
  readonly account?: Pick<Account, "displayName" | "username"> & Partial<Pick<Account, "emojis">>
}

export interface Controls {
  readonly strangers: number
  readonly languages: ReadonlyArray<string>
  readonly showLess: ReadonlyArray<string>
}

interface Explanation {
  readonly score: number | null
  readonly sources: ReadonlyArray<Reason & { readonly value: number; readonly weight: number }>
}

type OfPost<Answer> = (params: { readonly statusId?: string }) => Promise<Answer>

interface Routes {
  readonly list: {
    readonly $raw: (params: object) => Promise<{ headers: Headers; data: Array<Post & { readonly forYou: Reason }> }>
  }
  readonly seen: {
    readonly create: (
      params: { readonly statusIds: ReadonlyArray<string> },
      meta: { readonly requestInit: RequestInit }
    ) => Promise<unknown>
  }
  readonly explain: { readonly fetch: OfPost<Explanation> }
  readonly showLess: { readonly create: OfPost<Controls>; readonly remove: OfPost<Controls> }
  readonly controls: {
    readonly fetch: () => Promise<Controls>
    readonly update: (change: Partial<Controls>) => Promise<Controls>
  }
}

/** As a property, masto would write the name with an underscore. */
export const routesOf = (api: Api): Routes =>
  (api.x.timelines as unknown as { readonly $select: (name: string) => Routes }).$select("for-you")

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
