/** Describes the answers and the errors of an operation. */
import { Schema } from "effect"
import { mayBePartial } from "../../datacenters/PartialAnswers.ts"
import * as Output from "../../http/Output.ts"
import type { Operation, RouteDoc } from "../../http/Route.ts"
import type { Converter, JsonSchema } from "./JsonSchemas.ts"

export interface Response {
  readonly description: string
  readonly headers?: Readonly<Record<string, { readonly description: string; readonly schema: JsonSchema }>>
  readonly content?: Readonly<Record<string, { readonly schema?: JsonSchema }>>
}

const outcomesOf = ({ answer }: RouteDoc): ReadonlyArray<Output.Outcome> =>
  [answer].flat().map((one) => Schema.isSchema(one) ? Output.json(one) : one)

/** Whether the operation is for browsers, which get their errors as pages. */
export const isPage = (doc: RouteDoc): boolean => outcomesOf(doc).some(({ status }) => status === "default")

/** The errors that follow from the route itself, and those that its description adds. */
const errorsOf = (
  { access, pattern, rateClass, role }: Operation,
  doc: RouteDoc
): Readonly<Record<string, string>> => ({
  ...access.kind !== "open" && {
    401: "The token is missing or invalid",
    403: `The token lacks the scope, or the account ${role === undefined ? "may not do this" : "lacks the role"}`
  },
  ...pattern.includes("/:") && { 404: "It does not exist, or the caller may not see it" },
  ...access.kind === "person" && { 422: "The token belongs to no account" },
  ...doc.input !== undefined && { 422: "A field is invalid" },
  ...rateClass !== "probe" &&
    { 429: "A rate limit is reached", 503: "The server is overloaded, or lacks its database" },
  ...doc.errors
})

const failure = (status: string, description: string): Output.Outcome => ({
  ...Output.json(Output.ErrorBody, description),
  status: status === "default" ? status : Number(status),
  ...["429", "503"].includes(status) && { headers: { "Retry-After": "Seconds to wait" } }
})

/** `outcomes` have one status, and differ in their content types. */
const responseOf = (outcomes: ReadonlyArray<Output.Outcome>, converter: Converter): Response => {
  const { description, headers } = outcomes[0]!
  const content = outcomes.flatMap(({ shape, type }) =>
    type === undefined ? [] : [[type, shape === undefined ? {} : { schema: converter.ofAnswer(shape.ast) }]]
  )
  const described = Object.entries(headers ?? {}).map((
    [name, description]
  ) => [name, { description, schema: { type: "string" } }])
  return {
    description,
    ...described.length > 0 && { headers: Object.fromEntries(described) },
    ...content.length > 0 && { content: Object.fromEntries(content) }
  }
}

export const of = (operation: Operation, doc: RouteDoc, converter: Converter): Readonly<Record<string, Response>> => {
  const own = outcomesOf(doc).map((one) => one.status === 200 && mayBePartial(operation) ? Output.partial(one) : one)
  const errors = Object.entries(isPage(doc) ? {} : errorsOf(operation, doc))
    .map(([status, description]) => failure(status, description))
    .filter(({ status }) => !own.some((one) => one.status === status))
  const byStatus = Map.groupBy([...own, ...errors, failure("default", "Another error")], ({ status }) => status)
  return Object.fromEntries([...byStatus].map(([status, outcomes]) => [status, responseOf(outcomes, converter)]))
}
