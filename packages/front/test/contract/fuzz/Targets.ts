/** All operations to test: those of the contract, of the served OpenAPI description, and all other routes. */
import type { JsonSchema } from "@rookery/testkit/SchemaValues"
import { Effect } from "effect"
import type { Parameter } from "../../fixtures/ContractFile.ts"
import { isAnswered, isStream, operations, routed } from "../../fixtures/ContractPaths.ts"
import type { Client } from "../../fixtures/FrontFixture.ts"

export interface Target {
  readonly method: string
  readonly path: string
  readonly parameters: ReadonlyArray<Parameter>
  readonly body: { readonly type: string; readonly schema: JsonSchema } | undefined
  /** Whether a successful answer is a stream. */
  readonly isStream: boolean
  /** Whether the front answers this operation. */
  readonly isThere: boolean
}

interface Served {
  readonly parameters: ReadonlyArray<Parameter>
  readonly requestBody?: { readonly content: Readonly<Record<string, { readonly schema: JsonSchema }>> }
  readonly responses: Readonly<Record<string, { readonly content?: object }>>
}

const ofContract: ReadonlyArray<Target> = operations.map((one) => ({
  method: one.method,
  path: one.path,
  parameters: one.parameters,
  body: one.body,
  isStream: isStream(one),
  isThere: isAnswered(one)
}))

const ofServed = (paths: Readonly<Record<string, Readonly<Record<string, Served>>>>): ReadonlyArray<Target> =>
  Object.entries(paths).filter(([path]) => path.startsWith("/api/")).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, { parameters, requestBody, responses }]) => {
      const [body] = Object.entries(requestBody?.content ?? {}).map(([type, { schema }]) => ({ type, schema }))
      const isStream = "text/event-stream" in (responses["200"]?.content ?? {})
      return { method: method.toUpperCase(), path, parameters, body, isStream, isThere: true }
    })
  )

const text: JsonSchema = { type: "string" }

/** Routes without a schema get values for their path parameters, and random fields. */
const ofRoutes: ReadonlyArray<Target> = routed.map(({ method, pattern }) => ({
  method,
  path: pattern.replaceAll(/:([A-Za-z_]+)/g, "{$1}"),
  parameters: [...pattern.matchAll(/:([A-Za-z_]+)/g)].map(([, name]): Parameter => ({
    name: name!,
    in: "path",
    schema: text
  })),
  body: undefined,
  isStream: false,
  isThere: true
}))

/** The address that serves all streams. Its query names the stream. */
const anyStream: Target = {
  method: "GET",
  path: "/api/v1/streaming",
  parameters: [{ name: "stream", in: "query", schema: text }, { name: "tag", in: "query", schema: text }],
  body: undefined,
  isStream: true,
  isThere: true
}

const shapeOf = ({ method, path }: Target): string => `${method} ${path.replaceAll(/\{[^}]*\}/g, "*")}`

/** Returns each method and path once, with its most detailed description. */
export const all = (client: Client) =>
  Effect.map(client.ok("GET", "/api/x/openapi.json"), ({ paths }) => {
    const known = new Map<string, Target>()
    for (const target of [...ofContract, ...ofServed(paths), anyStream, ...ofRoutes]) {
      if (!known.has(shapeOf(target))) known.set(shapeOf(target), target)
    }
    return [...known.values()]
  })
