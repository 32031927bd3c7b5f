import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import * as Body from "../../src/http/input/Body.ts"

const FORM = "application/x-www-form-urlencoded"
const parse = (body: string, type: string) => Body.parse(Buffer.from(body, "latin1"), type)

it.effect.each([
  ['{"status":"Zo\xeb"}', "application/json", "Send the body in UTF-8"],
  ["status=Zo\xeb", FORM, "Send the body in UTF-8"],
  ["\x89PNG\r\n", "image/png", "Send JSON, a url-encoded form or multipart/form-data"]
])(
  "refuses %j as %s with the cause",
  ([body, type, error]) =>
    Effect.map(Effect.flip(parse(body, type)), (refusal) => assert.deepInclude(refusal, { status: 415, error }))
)

it.effect.each([
  ["status=100%+Zo%C3%AB", FORM, "100% Zoë"],
  ["status=Zo%EB", FORM, "Zo\uFFFD"],
  [
    '--x\r\nContent-Disposition: form-data; name="status"\r\n\r\nZo\xeb\r\n--x--\r\n',
    "multipart/form-data; boundary=x",
    "Zo\uFFFD"
  ]
])(
  "reads %j as the standards for forms say",
  ([body, type, status]) => Effect.map(parse(body, type), (fields) => assert.strictEqual(fields.status, status))
)
