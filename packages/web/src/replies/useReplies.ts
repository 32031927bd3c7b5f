/** The loaded pages of the replies to a post. */
import { keepPreviousData, useInfiniteQuery, useQuery } from "@tanstack/react-query"
import { useApi } from "../api/ApiContext.ts"
import { itemsOf } from "../api/Pages.ts"
import { laterRepliesQuery, threadQuery } from "../api/Queries.ts"
import type { Order } from "./Order.ts"

export const useReplies = (id: string, withHidden: boolean, order: Order) => {
  const api = useApi()
  const first = useQuery({ ...threadQuery(api, id, withHidden, order), placeholderData: keepPreviousData })
  const later = useInfiniteQuery(laterRepliesQuery(api, id, first.data?.next))
  const pages = [{ ...first.data, items: first.data?.descendants ?? [], next: undefined }, ...later.data.pages]
  return { first, later, pages, replies: itemsOf({ pages }) }
}
