/** Followers, blocked people and the other lists of people that load page by page. */
import { type InfiniteData, infiniteQueryOptions, replaceEqualDeep } from "@tanstack/react-query"
import type { Account, Api } from "../api/Api.ts"
import { type Cursor, itemsOf, type Page, readPage } from "../api/Pages.ts"
import { keptRows } from "./KeptRows.ts"

export type PeopleName =
  | { readonly kind: "blocks" | "mutes" | "requests" }
  | { readonly kind: "followers" | "following" | "members"; readonly id: string }

/** Rows are small, so a page has more of them than of posts. */
const pageSize = 40

const readPeople = (api: Api, name: PeopleName, cursor: Cursor | undefined): Promise<Page<Account>> => {
  const { accounts, blocks, followRequests, lists, mutes } = api.v1
  switch (name.kind) {
    case "blocks":
      return readPage(blocks.list.$raw, cursor, pageSize)
    case "mutes":
      return readPage(mutes.list.$raw, cursor, pageSize)
    case "requests":
      return readPage(followRequests.list.$raw, cursor, pageSize)
    case "followers":
      return readPage(accounts.$select(name.id).followers.list.$raw, cursor, pageSize)
    case "following":
      return readPage(accounts.$select(name.id).following.list.$raw, cursor, pageSize)
    case "members":
      return readPage(lists.$select(name.id).accounts.list.$raw, cursor, pageSize)
  }
}

type People = InfiniteData<Page<Account>>

/** The row of a person whom the viewer has just unmuted or unfollowed stays in its place, so that a slip can be undone. */
const withKeptRows = (before: People | undefined, now: People): People => {
  if (before === undefined || keptRows.size === 0) return now
  const fresh = itemsOf(now)
  const shown = itemsOf(before).filter(({ id }) => keptRows.has(id))
  const pages = now.pages.map((page, i) => {
    const kept = [...before.pages[i]?.items.entries() ?? []].filter(([, { id }]) => keptRows.has(id))
    const items = page.items.filter(({ id }) => !shown.some((one) => one.id === id))
    for (const [at, row] of kept) {
      items.splice(at, 0, fresh.find(({ id }) => id === row.id) ?? { ...row, ...{ muteExpiresAt: null } })
    }
    return { ...page, items }
  })
  return { ...now, pages }
}

export const peopleQuery = (api: Api, name: PeopleName) =>
  infiniteQueryOptions({
    queryKey: ["people", name],
    queryFn: ({ pageParam }) => readPeople(api, name, pageParam),
    structuralSharing: (before, now) =>
      replaceEqualDeep(before, withKeptRows(before as People | undefined, now as People)),
    // The next visit must not show the kept rows.
    staleTime: 0,
    initialPageParam: undefined as Cursor | undefined,
    getNextPageParam: (page) => page.next
  })
