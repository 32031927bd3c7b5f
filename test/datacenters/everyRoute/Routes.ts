/** The routes of the OpenAPI document, and whether the story has shown each at work. */
import { kinds } from "@rookery/domain/notifications/Notification"
import { isTrivial, type Json } from "./Answers.ts"
import type { Step } from "./Stage.ts"

/** They have nothing to say on any server. */
const alwaysEmpty = new Set([
  "DELETE /api/x/admin/logo",
  "DELETE /api/x/admin/mail",
  "DELETE /api/x/groups/{id}/link",
  "DELETE /api/x/safety_mode",
  "GET /api/v1/accounts/{id}/identity_proofs",
  "GET /api/v1/annual_reports",
  "GET /api/v1/domain_blocks",
  "GET /api/v1/instance/domain_blocks",
  "GET /api/v1/instance/peers",
  "GET /api/v1/streaming/public/remote",
  "GET /api/v1/streaming/public/remote/media"
])

/** Such as `GET /api/v1/lists/{id}`. */
export const namesIn = ({ paths }: Json): ReadonlyArray<string> =>
  Object.entries<Json>(paths).flatMap(([path, methods]) =>
    Object.keys(methods).map((method) => `${method.toUpperCase()} ${path}`)
  )

/** Returns a function that finds the route of a request. As in the router, a word wins over a parameter. */
export const makeFinder = (routes: ReadonlyArray<string>) => {
  const patterns = routes.toSorted().map((route) => ({ route, parts: route.split("/") }))
  return (request: string): string | undefined => {
    const given = request.split("?")[0]!.split("/")
    const found = patterns.find(({ parts }) =>
      parts.length === given.length && parts.every((part, i) => part === given[i] || part.startsWith("{"))
    )
    return found?.route
  }
}

const where = "add a step to the chapter of its feature in test/datacenters/everyRoute/story/"

export const problems = (routes: ReadonlyArray<string>, steps: ReadonlyArray<Step>): ReadonlyArray<string> => {
  const successes = Map.groupBy(steps.filter(({ answer }) => answer.status < 400), ({ route }) => route)
  return [...new Set([...routes, ...alwaysEmpty])].flatMap((route) => {
    const isEmpty = successes.get(route)?.every(({ answer }) => isTrivial(answer))
    if (isEmpty === undefined) return [`${route} is never called with success: ${where}`]
    if (isEmpty === alwaysEmpty.has(route)) return []
    return [isEmpty ? `${route} only gives empty answers: ${where}` : `${route} is not empty: correct Routes.ts`]
  })
}

/** Names the query parameters and the types of notifications that the story lacks. */
export const omissions = ({ paths }: Json, steps: ReadonlyArray<Step>): ReadonlyArray<string> => {
  const byRoute = Map.groupBy(steps, ({ route }) => route)
  const unused = namesIn({ paths }).flatMap((route) => {
    const [method, path] = route.split(" ")
    const used = new Set(byRoute.get(route)?.flatMap(({ parameters }) => parameters))
    const all: Array<Json> = paths[path!][method!.toLowerCase()].parameters ?? []
    const names = all.filter((one) => one.in === "query" && !used.has(one.name)).map(({ name }) => name)
    return names.length === 0 ? [] : [`${route} is never called with ${names.join(", ")}: ${where}`]
  })
  const read = byRoute.get("GET /api/v1/notifications")?.flatMap(({ answer }) => answer.body) ?? []
  // Only `bring-back` makes this kind, and it does not work with cells.
  const unread = kinds.filter((kind) => kind !== "account.return" && !read.some(({ type }) => type === kind))
  return [...unused, ...unread.map((kind) => `nobody reads a notification of the type ${kind}: ${where}`)]
}
