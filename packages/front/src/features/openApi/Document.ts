/** Makes the OpenAPI document from the routes. */
import type { Shape } from "../../http/Output.ts"
import type { Access, Operation, RouteDoc } from "../../http/Route.ts"
import type { FrontSettings } from "../../Settings.ts"
import * as AppSecurity from "../apps/AppSecurity.ts"
import * as Scopes from "../auth/Scopes.ts"
import * as JsonSchemas from "./JsonSchemas.ts"
import * as Requests from "./Requests.ts"
import * as Responses from "./Responses.ts"
import * as Sections from "./Sections.ts"

export const path = "/api/x/openapi.json"

const introduction = [
  "Rookery speaks Mastodon's client API. Its own additions are below `/api/x/`.",
  "Send the token as `Authorization: Bearer TOKEN`. A scope includes those below it: `read` includes `read:statuses`. " +
  "While the server is only for members, most routes that are open here need a token too.",
  "Ids are strings, since they exceed 2^53. Bodies can be JSON or forms. In forms and queries, a list is " +
  "`id[]=1&id[]=2`, and an object `poll[multiple]=true`. Later versions may add fields, and values of enumerations."
].join("\n\n")

/** Converts `/a/:id` to `/a/{id}`. */
export const pathOf = (pattern: string): string =>
  pattern.split("/").map((segment) => segment.startsWith(":") ? `{${segment.slice(1)}}` : segment).join("/")

/** Such as `getV1ListsById`. Generators name their functions after it. */
const idOf = ({ method, pattern }: Operation): string =>
  method.toLowerCase() +
  pattern.replace("/api/", "/").replaceAll(":", "by/").split(/[^A-Za-z0-9]/)
    .map((word) => word.charAt(0).toUpperCase() + word.slice(1)).join("")

const scopesOf = (access: Access): ReadonlyArray<string> =>
  access.kind === "open" || access.scope === undefined ? [] : [access.scope]

const securityOf = (operation: Operation): ReadonlyArray<Readonly<Record<string, ReadonlyArray<string>>>> => {
  const { access } = operation
  if (access.kind === "open") return []
  const needed = AppSecurity.schemesFor(operation).map((scheme) => ({ [scheme]: scopesOf(access) }))
  // The empty requirement means that the route works without a token too.
  return access.kind === "optional" ? [...needed, {}] : needed
}

const operationOf = (operation: Operation, doc: RouteDoc, converter: JsonSchemas.Converter) => {
  const { pattern, role } = operation
  const [summary = "", ...more] = doc.summary.split(". ")
  const sentences = role === undefined ? more : [...more, `It needs at least the role \`${role}\``]
  return {
    operationId: idOf(operation),
    tags: [Sections.of(pattern)],
    summary,
    ...sentences.length > 0 && { description: `${sentences.join(". ")}.` },
    security: securityOf(operation),
    ...Requests.of(operation, doc, converter, Responses.isPage(doc)),
    responses: Responses.of(operation, doc, converter)
  }
}

export type Described = ReturnType<typeof operationOf>

const oauthOf = (publicUrl: string, operations: ReadonlyArray<Operation>) => {
  const names = [...Scopes.all, ...operations.flatMap(({ access }) => scopesOf(access))]
  const flow = { tokenUrl: `${publicUrl}/oauth/token`, scopes: Object.fromEntries(names.map((name) => [name, name])) }
  return {
    type: "oauth2",
    description: "`POST /api/v1/apps` gives a client its id and secret",
    flows: { authorizationCode: { authorizationUrl: `${publicUrl}/oauth/authorize`, ...flow }, clientCredentials: flow }
  }
}

const signatureHeaders = Object.entries({
  "webhook-id": "The same in each attempt. Use it to ignore duplicates",
  "webhook-timestamp": "The time of this attempt, in seconds since 1970",
  "webhook-signature": "`v1,` and the HMAC-SHA-256 of `id.timestamp.body` in Base64. Several are separated by spaces"
}).map(([name, description]) => ({ name, in: "header", required: true, description, schema: { type: "string" } }))

const webhookOf = (body: Shape, converter: JsonSchemas.Converter) => ({
  post: {
    operationId: "receiveEvent",
    summary: "An event for a webhook, signed as the Standard Webhooks specification says",
    // The signature takes the place of a token.
    security: [],
    parameters: signatureHeaders,
    requestBody: { required: true, content: { "application/json": { schema: converter.ofAnswer(body.ast) } } },
    responses: {
      "2XX": { description: "Delivered" },
      "410": { description: "Turns the webhook off" },
      "429": { description: "With `Retry-After`, all events of the webhook wait" }
    }
  }
})

/** Leaves out operations without a description. Those are the pages and files of the web app. */
export const of = (
  { publicUrl, title, version }: Pick<FrontSettings, "publicUrl" | "title" | "version">,
  operations: ReadonlyArray<Operation>
) => {
  const converter = JsonSchemas.make()
  const paths: Record<string, Record<string, Described>> = {}
  for (const operation of operations.toSorted((a, b) => a.pattern < b.pattern ? -1 : Number(a.pattern > b.pattern))) {
    if (operation.doc === undefined) continue
    const methods = paths[pathOf(operation.pattern)] ??= {}
    methods[operation.method.toLowerCase()] = operationOf(operation, operation.doc, converter)
  }
  const event = operations.find(({ doc }) => doc?.sends !== undefined)?.doc?.sends
  const tags = new Set(Object.values(paths).flatMap((methods) => Object.values(methods).flatMap((one) => one.tags)))
  return {
    openapi: "3.1.0",
    info: { title: `The API of ${title}`, version, description: introduction },
    servers: [{ url: publicUrl }],
    tags: [...tags].sort(Sections.compare).map((name) => ({ name })),
    paths,
    ...event && { webhooks: { event: webhookOf(event, converter) } },
    components: {
      securitySchemes: { oauth: oauthOf(publicUrl, operations), ...AppSecurity.schemes },
      schemas: Object.fromEntries(Object.entries(converter.named).sort(([a], [b]) => a < b ? -1 : 1))
    }
  }
}

export type Document = ReturnType<typeof of>
