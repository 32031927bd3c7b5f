/** Calls routes by their path, mostly those for moderators and operators. Unlike masto, it can send `PATCH`. */
import { infiniteQueryOptions, queryOptions } from "@tanstack/react-query"
import { MastoHttpError } from "masto"
import { SerializerNativeImpl } from "masto/adapters/serializers/index.js"
import { useMe } from "../auth/Accounts.ts"
import type { Answer, Entity, Method, MethodOf, Result } from "./Api.ts"
import { type Cursor, type Page, readPage } from "./Pages.ts"
import { observe } from "./Requests.ts"

export type ModeratedAccount = Entity<"ModeratedAccount">

/** A post as it was reported. Without kept content, it is the current post and has neither field. */
export type ReportedPost = Entity<"ReportedStatus">

export type ModeratedReport = Entity<"ModeratedReport">

export type LogEntry = Entity<"LogEntry">

const serializer = new SerializerNativeImpl()

type FullPath<Path extends string> = Path extends `/${string}` ? Path : `/api/x/admin/${Path}`

export type AdminResult<M extends Method, Path extends string> = Result<M, FullPath<Path>>

export type AdminItem<Path extends string> = AdminResult<"GET", Path> extends
  Array<infer Item extends { readonly id: string }> ? Item : { readonly id: string }

/** A path that is only known as a `string` may have any method. */
type AdminMethod<Path extends string> = string extends Path ? Method : MethodOf<FullPath<Path>>

/**
 * Calls a route below `/api/x/admin`, or at a path that begins with a slash. Throws masto's errors, like all other
 * calls. Any path may be read, since the response of a wrong one is `unknown`.
 */
export type CallAdmin = <Path extends string, M extends AdminMethod<Path> | "GET">(
  method: M,
  path: Path,
  params?: object,
  signal?: AbortSignal
) => Promise<Answer<AdminResult<M, Path>>>

/** Sends a write whose response nobody reads. Resolves to whether the server accepted it. */
export type SendChange = <Path extends string>(
  method: AdminMethod<Path>,
  path: Path,
  params?: object
) => Promise<boolean>

export type AnyRequest = [method: Method, path: string, params?: object, signal?: AbortSignal]

const send = async (token: string, ...[method, path, params = {}, signal]: AnyRequest) => {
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
      { statusCode: answer.status, message: (data as Entity<"Error">).error },
      { cause: answer }
    )
  }
  return { data, headers: answer.headers }
}

const makeCall = (token: string): CallAdmin => (method, route, body, signal) => {
  const path = route.startsWith("/") ? route : `/api/x/admin/${route}`
  return observe({ method, path, body }, send(token, method, path, body, signal)) as Promise<Answer<never>>
}

export const useAdmin = (): CallAdmin => makeCall(useMe()?.token ?? "")

export interface ReportFilter {
  readonly resolved: boolean
  readonly targetAccountId?: string
  readonly assignedAccountId?: string
}

/** Makes a list that loads page by page. */
export const listQuery = <Path extends string>(call: CallAdmin, path: Path, filter: object) =>
  infiniteQueryOptions({
    queryKey: ["admin", path, filter],
    queryFn: ({ pageParam }): Promise<Page<AdminItem<Path>>> =>
      readPage(
        (params) => call<string, "GET">("GET", path, { ...filter, ...params }) as Promise<Answer<Array<never>>>,
        pageParam
      ),
    initialPageParam: undefined as Cursor | undefined,
    getNextPageParam: (page) => page.next
  })

export const reportsQuery = (call: CallAdmin, filter: ReportFilter) => listQuery(call, "reports", filter)

export const logQuery = (call: CallAdmin, filter: { readonly accountId?: string } = {}) =>
  listQuery(call, "log", filter)

export const reportQuery = (call: CallAdmin, id: string) =>
  queryOptions({
    queryKey: ["admin", "report", id],
    queryFn: async () => (await call("GET", `reports/${id}`)).data
  })

export const moderatedAccountQuery = (call: CallAdmin, id: string) =>
  queryOptions({
    queryKey: ["admin", "account", id],
    queryFn: async () => (await call("GET", `accounts/${id}`)).data
  })

export type ServerSetting = keyof ServerSettings["fixedBy"]

export type ServerSettings = Entity<"ServerSettings">

export const serverSettingsQuery = (call: CallAdmin) =>
  queryOptions({
    queryKey: ["admin", "settings"],
    queryFn: async () => (await call("GET", "settings")).data
  })
