/** The OpenAPI document: complete, valid, and true to the routes. */
import { assert, describe, it } from "@effect/vitest"
import { Validator } from "@seriousme/openapi-schema-validator"
import { Effect, Exit, Schema } from "effect"
import * as Document from "../../../src/features/openApi/Document.ts"
import * as JsonSchemas from "../../../src/features/openApi/JsonSchemas.ts"
import { namesInPath } from "../../../src/features/openApi/Requests.ts"
import * as Signature from "../../../src/features/webhooks/Signature.ts"
import * as Answer from "../../../src/http/Answer.ts"
import * as Input from "../../../src/http/input/Input.ts"
import * as StructuredParts from "../../../src/http/input/StructuredParts.ts"
import * as Output from "../../../src/http/Output.ts"
import { documented, open, route } from "../../../src/http/Route.ts"
import { routed, routedWithPages } from "../../fixtures/ContractPaths.ts"
import * as Described from "../../fixtures/Described.ts"
import { settingsOf, withFront } from "../../fixtures/FrontFixture.ts"

const nameOf = ({ method, pattern }) => `${method} ${pattern}`

const all = [...routedWithPages, ...routed]

const operationOf = (one) =>
  Document.of(settingsOf({}), [one]).paths[Document.pathOf(one.pattern)][one.method.toLowerCase()]

describe("every route", () => {
  it("has a description with a typed answer, except the web app's pages and files", () => {
    const bare = all.filter(({ doc }) => doc === undefined).map(nameOf)
    const webApp = ["/", "/signed-in", "/:a", "/:a/:b", "/:a/:b/:c", "/users/:name/statuses/:id", "/assets/:name"].map((
      path
    ) => `GET ${path}`)
    assert.sameMembers(bare, webApp, "wrap the route in documented(…), with an answer from http/Output.ts")
  })

  it("describes only fields that it has", () => {
    const strays = all.filter(({ doc }) => doc !== undefined).flatMap((one) => {
      const { fields = {}, ignored = [], input = [], required = [] } = one.doc
      const decoded = [input].flat().flatMap(({ schema }) =>
        Object.keys(JsonSchemas.make().ofRequest(schema.ast).properties)
      )
      const known = [...decoded, ...one.files ?? [], ...namesInPath(one.pattern)]
      return [...Object.keys(fields), ...ignored, ...required].filter((name) => !known.includes(name))
        .map((name) => `${nameOf(one)}: ${name}`)
    })
    assert.deepStrictEqual(strays, [])
  })
})

it("a multipart body may have objects and lists as generated clients send them", () => {
  const fields = StructuredParts.fieldsOf([
    ["note", "{}"],
    ["source", '{"language":"de"}'],
    ["attribution_domains", '["a.example"]'],
    ["fields_attributes", '{"name":"a"}'],
    ["fields_attributes", "{"]
  ])
  assert.deepStrictEqual(
    { ...fields },
    {
      note: "{}",
      source: { language: "de" },
      attribution_domains: ["a.example"],
      fields_attributes: [{ name: "a" }, "{"]
    }
  )
})

describe("a description", () => {
  const decode = Input.decoder(Schema.Struct({
    id: Input.Id,
    flag: Input.maybe(Input.Flag),
    ids: Schema.optionalKey(Input.listOf(Input.Id, 7)),
    name: Schema.optionalKey(Input.shortText(9)),
    count: Schema.optionalKey(Input.WholeNumber),
    order: Input.maybe(Schema.Literals(["new", "old", ""]))
  }))
  const answer = Output.object({ id: Output.Id })
  const routeOf = (method, doc, handle = () => Effect.succeed(Answer.json({ id: "1" }))) =>
    documented(route(method, `/example/${doc.summary}`, open, handle), doc)

  it("has the usual form and the limits of each field, from its decoder", () => {
    const { requestBody } = operationOf(routeOf("POST", { summary: "a", input: decode, required: ["order"], answer }))
    assert.deepStrictEqual(requestBody.content["application/json"].schema, {
      type: "object",
      properties: {
        id: { type: "string" },
        flag: { type: ["boolean", "null"] },
        ids: { type: "array", maxItems: 7, items: { type: "string" } },
        name: { type: "string", maxLength: 9 },
        count: { type: "integer" },
        order: { type: "string", enum: ["new", "old"] }
      },
      required: ["id", "order"]
    })
    const { parameters } = operationOf(routeOf("GET", { summary: "a", input: decode, ignored: ["order"], answer }))
    assert.deepStrictEqual(parameters.map(({ name }) => name), ["id", "flag", "ids[]", "name", "count"])
  })

  it.effect.each([
    [{ id: 1 }, 200, "must be string"],
    [{}, 200, "must have required property 'id'"],
    [{ id: "1", more: true }, 200, "must NOT have additional properties"],
    [{ id: "1" }, 202, "this status is not described"],
    [{ id: "1" }, 200, "reads flag, which its input lacks"]
  ])("fails a test whose route differs from it (%#)", ([body, status, problem]) =>
    Effect.gen(function*() {
      const { verdict, wrap } = Described.make()
      const handle = ({ fields }) => Effect.as(decode(fields), Answer.json(body, status))
      yield* wrap(routeOf("GET", { summary: "b", answer }, handle)).handle({ fields: { id: "1" } })
      const exit = yield* Effect.exit(verdict)
      assert.include(Exit.isFailure(exit) ? exit.cause.reasons[0].defect.message : "", problem)
    }))
})

it.live("a server has a valid document of all its routes, and a page of it", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const { body: document, headers } = yield* client.call("GET", "/api/x/openapi.json")
      assert.deepInclude(document, { openapi: "3.1.0", servers: [{ url: "https://rookery.example" }] })
      const validator = new Validator()
      assert.deepStrictEqual(yield* Effect.promise(() => validator.validate(structuredClone(document))), {
        valid: true
      })
      assert.doesNotThrow(() => validator.resolveRefs())
      const again = yield* client.call("GET", "/api/x/openapi.json", {
        headers: { "if-none-match": headers.get("etag") }
      })
      assert.strictEqual(again.status, 304)

      const operations = Object.entries(document.paths).flatMap(([path, methods]) =>
        Object.entries(methods).map(([method, one]) => ({ ...one, path, name: `${method.toUpperCase()} ${path}` }))
      )
      assert.includeMembers(operations.map(({ name }) => name), [
        ...routed.map(({ method, pattern }) => `${method} ${Document.pathOf(pattern)}`),
        "GET /archive/{key}",
        "GET /api/v1/streaming/user"
      ])
      assert.includeMembers(
        operations.filter(({ responses }) => responses[200]?.headers?.["X-Rookery-Partial"]).map(({ path }) => path),
        ["/api/v2/search", "/api/v1/timelines/public", "/api/v1/trends/tags", "/api/v1/statuses/{id}/context"]
      )
      // OpenAPI demands these two, but its schema cannot say so.
      assert.strictEqual(new Set(operations.map(({ operationId }) => operationId)).size, operations.length)
      const paths = Object.keys(document.paths)
      assert.strictEqual(new Set(paths.map((path) => path.replaceAll(/\{\w+\}/g, "*"))).size, paths.length)

      // Linters demand these of each operation, also of a webhook.
      const event = document.webhooks.event.post
      for (const { operationId, security, summary } of [...operations, event]) {
        assert.isTrue(Boolean(operationId && summary) && Array.isArray(security), operationId)
        assert.includeMembers(Object.keys(document.components.securitySchemes), security.flatMap(Object.keys))
      }
      assert.sameMembers(
        event.parameters.map(({ name }) => name),
        Object.keys(Signature.headersOf([], "", 0, Buffer.of()))
      )
      // Generators use one type of body, and send its objects and lists without brackets.
      for (const { name, requestBody: { content = {} } = {} } of operations) {
        const form = content["multipart/form-data"]
        if (form === undefined) continue
        assert.lengthOf(Object.keys(content), 1, name)
        for (const [field, { type }] of Object.entries(form.schema.properties)) {
          const [kind] = [type].flat()
          if (kind === "array" || kind === "object") assert.strictEqual(StructuredParts.kinds.get(field), kind, field)
        }
      }

      const page = yield* client.call("GET", "/api/x/")
      assert.strictEqual(page.headers.get("content-type"), "text/html; charset=utf-8")
      assert.notMatch(page.text, /<img|<link(?! rel="stylesheet" href="\/theme\.css">)|src=/)
      for (const { name, parameters, path } of operations) {
        const named = parameters.filter((parameter) => parameter.in === "path").map(({ name }) => name)
        assert.deepStrictEqual(named, [...path.matchAll(/\{(\w+)\}/g)].map(([, name]) => name))
        assert.isTrue(page.text.includes(name), name)
      }
    })
  ))
