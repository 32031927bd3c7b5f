/**
 * Rookery's own routes for moderators and operators, which masto does not know. A running server describes them at
 * `/api/x`.
 */
import type { Options } from "@rookery/domain/instance/Options"
import type { ModerationAction } from "@rookery/domain/moderation/Moderation"
import { infiniteQueryOptions, queryOptions } from "@tanstack/react-query"
import { type mastodon, MastoHttpError } from "masto"
import { SerializerNativeImpl } from "masto/adapters/serializers/index.js"
import { useMe } from "../auth/Accounts.ts"
import type { Account, Post } from "./Api.ts"
import { type Cursor, type Page, readPage } from "./Pages.ts"
import { observe } from "./Requests.ts"

export interface ModeratedAccount {
  readonly id: string
  readonly username: string
  readonly email: string | null
  readonly confirmed: boolean
  readonly createdAt: string
  readonly role: mastodon.v1.Role
  readonly suspendedAt: string | null
  readonly openReports: number
  readonly account: Account
}

/** A post as it was reported. Without kept content, it is the current post and has neither field. */
export interface ReportedPost extends Post {
  readonly sinceReport?: "deleted" | "edited" | null
  readonly earlierVersions?: ReadonlyArray<
    Pick<Post, "content" | "createdAt" | "mediaAttachments" | "poll" | "spoilerText">
  >
}

export interface ModeratedReport extends Omit<mastodon.v1.Report, "targetAccount"> {
  /** Who reported. Null if the account was deleted. */
  readonly account: Account | null
  readonly targetAccount: Account | null
  readonly assignedAccount: Account | null
  /** Whether a keyword rule made it. */
  readonly automatic: boolean
  readonly mayAct: boolean
  readonly rules: ReadonlyArray<mastodon.v1.Rule>
  readonly statuses: ReadonlyArray<ReportedPost>
  readonly evidence: { readonly account: Account; readonly days: number; readonly erasedAt: string | null } | null
}

export interface LogEntry {
  readonly id: string
  readonly at: string
  /** Null for an operator at the terminal. */
  readonly by: string | null
  readonly action: ModerationAction
  readonly accountId: string | null
  /** Null for a deleted account. */
  readonly byUsername?: string | null
  readonly byApp?: string | null
  readonly accountUsername?: string | null
  readonly subject: string
  readonly reportId: string | null
  readonly reason: string
}

const serializer = new SerializerNativeImpl()

/**
 * Calls a route below `/api/x/admin`, or at a path that begins with a slash. Throws masto's errors, like all other
 * calls.
 */
export type CallAdmin = (
  method: "DELETE" | "GET" | "PATCH" | "POST" | "PUT",
  path: string,
  params?: object,
  signal?: AbortSignal
) => Promise<{ readonly data: unknown; readonly headers: Headers }>

const send = async (token: string, ...[method, path, params = {}, signal]: Parameters<CallAdmin>) => {
  const isRead = method === "GET"
  const isForm = params instanceof FormData
  const query = isRead ? `?${serializer.serialize("querystring", params)}` : ""
  const answer = await fetch(path + query, {
    method,
    signal: signal ?? null,
    headers: { authorization: `Bearer ${token}`, ...(isRead || isForm ? {} : { "content-type": "application/json" }) },
    ...(isRead ? {} : { body: isForm ? params : serializer.serialize("json", params) })
  })
  const data = serializer.deserialize<unknown>("json", await answer.text())
  if (!answer.ok) {
    throw new MastoHttpError(
      { statusCode: answer.status, message: (data as { readonly error: string }).error },
      { cause: answer }
    )
  }
  return { data, headers: answer.headers }
}

const makeCall = (token: string): CallAdmin => (method, route, body, signal) => {
  const path = route.startsWith("/") ? route : `/api/x/admin/${route}`
  return observe({ method, path, body }, send(token, method, path, body, signal))
}

export const useAdmin = (): CallAdmin => makeCall(useMe()?.token ?? "")

export interface ReportFilter {
  readonly resolved: boolean
  readonly targetAccountId?: string
  readonly assignedAccountId?: string
}

/** Makes a list that loads page by page. */
export const listQuery = <T>(call: CallAdmin, path: string, filter: object) =>
  infiniteQueryOptions({
    queryKey: ["admin", path, filter],
    queryFn: ({ pageParam }): Promise<Page<T>> =>
      readPage(
        (params) =>
          call("GET", path, { ...filter, ...params }) as Promise<
            { readonly data: Array<T>; readonly headers: Headers }
          >,
        pageParam
      ),
    initialPageParam: undefined as Cursor | undefined,
    getNextPageParam: (page) => page.next
  })

export const reportsQuery = (call: CallAdmin, filter: ReportFilter) =>
  listQuery<ModeratedReport>(call, "reports", filter)

export const logQuery = (call: CallAdmin, filter: { readonly accountId?: string } = {}) =>
  listQuery<LogEntry>(call, "log", filter)

export const reportQuery = (call: CallAdmin, id: string) =>
  queryOptions({
    queryKey: ["admin", "report", id],
    queryFn: async () => (await call("GET", `reports/${id}`)).data as ModeratedReport
  })

export const moderatedAccountQuery = (call: CallAdmin, id: string) =>
  queryOptions({
    queryKey: ["admin", "account", id],
    queryFn: async () => (await call("GET", `accounts/${id}`)).data as ModeratedAccount
  })

export type ServerSetting = "contactEmail" | "description" | "title"

/** masto renames the keys of a response in this way. */
export type CamelCase<Name> = Name extends `${infer First}_${infer Rest}` ? `${First}${Capitalize<CamelCase<Rest>>}`
  : Name

type ReceivedOptions = { readonly [Name in keyof Options as CamelCase<Name>]: Options[Name] }

export interface ServerSettings extends Readonly<Record<ServerSetting, string>>, ReceivedOptions {
  /** The environment variable that sets a value, so that the owner cannot change it. */
  readonly fixedBy: Readonly<Record<ServerSetting, string | null>>
  /** Whether the environment forbids the modes of sign-up that admit strangers. */
  readonly signUpLimited: boolean
  /** Whether the environment sets who may read and who may join. */
  readonly backendOnly: boolean
  readonly sendsMail: boolean
  /** Whether the environment sets the length of posts. */
  readonly postCharactersFixed: boolean
  readonly fileMegabytesMax: number
}

export const serverSettingsQuery = (call: CallAdmin) =>
  queryOptions({
    queryKey: ["admin", "settings"],
    queryFn: async () => (await call("GET", "settings")).data as ServerSettings
  })
