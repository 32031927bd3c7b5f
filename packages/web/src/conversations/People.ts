/** Finds the people of a chat by their ids, since names can change. */
import { queryOptions } from "@tanstack/react-query"
import type { Api } from "../api/Api.ts"

/** It is never kept, since its names may have changed again. The answer lacks people who are gone. */
export const peopleQuery = (api: Api, ids: ReadonlyArray<string>) =>
  queryOptions({
    queryKey: ["people-of-chat", ids],
    queryFn: async () => await api.v1.accounts.fetch({ id: ids }),
    staleTime: 0,
    gcTime: 0
  })
