import { queryOptions } from "@tanstack/react-query"
import type { Api } from "../api/Api.ts"

export const trendingLinksQuery = (api: Api) =>
  queryOptions({
    queryKey: ["trends", "links"],
    queryFn: async () => await api.v1.trends.links.list({ limit: 3 }),
    staleTime: 60_000
  })
