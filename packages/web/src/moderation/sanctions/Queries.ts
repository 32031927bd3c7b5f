/** The API of roles, sanctions and appeals. */
import type { AppealState, RecordedKind, SanctionKind } from "@rookery/domain/moderation/Sanctions"
import { infiniteQueryOptions, queryOptions } from "@tanstack/react-query"
import type { mastodon } from "masto"
import { type CallAdmin, listQuery } from "../../api/Admin.ts"
import type { Account, Api } from "../../api/Api.ts"
import { type Cursor, readPage } from "../../api/Pages.ts"

interface CitedPost {
  readonly id: string
  readonly createdAt: string
  readonly deleted: boolean
  readonly text: string
  readonly mediaCount: number
}

export interface Sanction {
  readonly id: string
  readonly action: RecordedKind
  readonly text: string
  readonly rules: ReadonlyArray<string>
  readonly posts: ReadonlyArray<CitedPost>
  readonly targetAccount: Account
  readonly appeal: { readonly text: string; readonly state: AppealState } | null
  readonly createdAt: string
  readonly endsAt: string | null
  readonly liftedAt: string | null
  readonly active: boolean
  /** Only the staff gets it. */
  readonly reportId?: string | null
}

export interface NewSanction {
  readonly type: SanctionKind
  readonly text: string
  /** In seconds; 0 for good. */
  readonly duration: number
  readonly reportId: string | null
  readonly resolveReports: boolean
  readonly statusIds: ReadonlyArray<string>
  readonly ruleIds: ReadonlyArray<string>
}

type AdminAccount = mastodon.v1.admin.Account
type Verb = "enable" | "remove" | "unsensitive" | "unsilence" | "unsuspend"
type ReadList<T> = (params: object) => Promise<{ readonly headers: Headers; readonly data: Array<T> }>

/** masto calls these routes like all others, but has no types for them. */
interface More {
  readonly x: {
    readonly sanctions: {
      readonly list: { readonly $raw: ReadList<Sanction> }
      readonly $select: (id: string) => { readonly appeal: { readonly create: (params: object) => Promise<Sanction> } }
    }
  }
  readonly v1: {
    readonly admin: {
      readonly accounts: { readonly $select: (id: string) => Record<Verb, (params: object) => Promise<unknown>> }
    }
  }
}

const more = (api: Api): More => api as unknown as More

export const ownSanctionsQuery = (api: Api) =>
  infiniteQueryOptions({
    queryKey: ["own-sanctions"],
    queryFn: ({ pageParam }) => readPage(more(api).x.sanctions.list.$raw, pageParam),
    initialPageParam: undefined as Cursor | undefined,
    getNextPageParam: (page) => page.next,
    staleTime: 0
  })

export const appeal = (api: Api, id: string, text: string): Promise<Sanction> =>
  more(api).x.sanctions.$select(id).appeal.create({ text })

export const impose = (api: Api, account: string, sanction: NewSanction): Promise<void> =>
  api.v1.admin.accounts.$select(account).action.create(sanction)

/** Lifts sanctions of an account, or removes it. */
export const actOn = (api: Api, account: string, verb: Verb, reason: string): Promise<unknown> =>
  more(api).v1.admin.accounts.$select(account)[verb]({ reason })

export const sanctionsQuery = (call: CallAdmin, account: string) =>
  listQuery<Sanction>(call, `accounts/${account}/sanctions`, {})

export const appealsQuery = (call: CallAdmin) => listQuery<Sanction>(call, "appeals", {})

export const adminAccountQuery = (api: Api, id: string) =>
  queryOptions({ queryKey: ["admin", "standing", id], queryFn: () => api.v1.admin.accounts.$select(id).fetch() })

export const staffQuery = (api: Api) =>
  queryOptions({
    queryKey: ["admin", "staff"],
    queryFn: async (): Promise<ReadonlyArray<AdminAccount>> => api.v1.admin.accounts.list({ staff: true, limit: 200 })
  })
