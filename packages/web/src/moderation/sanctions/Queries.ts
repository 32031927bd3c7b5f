/** The API of roles, sanctions and appeals. */
import { infiniteQueryOptions, queryOptions } from "@tanstack/react-query"
import { type CallAdmin, listQuery } from "../../api/Admin.ts"
import type { Api, Entity, Params } from "../../api/Api.ts"
import { type Cursor, readPage } from "../../api/Pages.ts"

export type Sanction = Entity<"Sanction">

export type NewSanction = Params<"POST", "/api/v1/admin/accounts/{id}/action">

type Verb = "enable" | "remove" | "unsensitive" | "unsilence" | "unsuspend"

export const ownSanctionsQuery = (api: Api) =>
  infiniteQueryOptions({
    queryKey: ["own-sanctions"],
    queryFn: ({ pageParam }) => readPage(api.x.sanctions.list.$raw, pageParam),
    initialPageParam: undefined as Cursor | undefined,
    getNextPageParam: (page) => page.next,
    staleTime: 0
  })

export const appeal = (api: Api, id: string, text: string): Promise<Sanction> =>
  api.x.sanctions.$select(id).appeal.create({ text })

export const impose = (api: Api, account: string, sanction: NewSanction): Promise<unknown> =>
  api.v1.admin.accounts.$select(account).action.create(sanction)

/** Lifts sanctions of an account, or removes it. */
export const actOn = (api: Api, account: string, verb: Verb, reason: string): Promise<unknown> =>
  api.v1.admin.accounts.$select(account)[verb]({ reason })

export const sanctionsQuery = (call: CallAdmin, account: string) => listQuery(call, `accounts/${account}/sanctions`, {})

export const appealsQuery = (call: CallAdmin) => listQuery(call, "appeals", {})

export const adminAccountQuery = (api: Api, id: string) =>
  queryOptions({ queryKey: ["admin", "standing", id], queryFn: () => api.v1.admin.accounts.$select(id).fetch() })

export const staffQuery = (api: Api) =>
  queryOptions({
    queryKey: ["admin", "staff"],
    queryFn: async () => api.v1.admin.accounts.list({ staff: true, limit: 200 })
  })
