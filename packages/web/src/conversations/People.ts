/** Finds the people of a chat by their ids, since names can change. */
import { queryOptions } from "@tanstack/react-query"
import type { Account, Api } from "../api/Api.ts"
import { plainText } from "../posts/PlainText.ts"

/** It is never kept, since its names may have changed again. The answer lacks people who are gone. */
export const peopleQuery = (api: Api, ids: ReadonlyArray<string>) =>
  queryOptions({
    queryKey: ["people-of-chat", ids],
    queryFn: async () => await api.v1.accounts.fetch({ id: ids }),
    staleTime: 0,
    gcTime: 0
  })

/** The names that people have after a move to another datacenter. Only the profile of a former account tells of its move. */
export const namesAfterMove = (people: ReadonlyArray<Account>): ReadonlyArray<Pick<Account, "acct">> =>
  people.map(({ acct, note }) => ({ acct: /^Moved to @(\w+)$/.exec(plainText(note).trim())?.[1] ?? acct }))
