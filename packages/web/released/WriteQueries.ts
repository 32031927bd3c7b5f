/** `write/queries` for programs that were written against a release. */
import { queryOptions } from "@tanstack/react-query"
import type { Api } from "../src/api/Api.ts"

export * from "../src/write/Queries.ts"

/** @public */
export const preferencesQuery = (api: Api) =>
  queryOptions({ queryKey: ["preferences"], queryFn: () => api.v1.preferences.fetch(), staleTime: 300_000 })
