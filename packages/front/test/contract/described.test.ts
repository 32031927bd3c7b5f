/** Compares our OpenAPI document with the contract, which was written without knowing it. */
import { assert, it } from "@effect/vitest"
import * as Document from "../../src/features/openApi/Document.ts"
import * as StreamOperations from "../../src/features/streaming/StreamOperations.ts"
import { contract, hasContract } from "../fixtures/ContractFile.ts"
import { isAnswered, nameOf, operations, routed } from "../fixtures/ContractPaths.ts"
import { settingsOf } from "../fixtures/FrontFixture.ts"

const shapeOf = (path) => path.replaceAll(/\{[^}]*\}/g, "*")

const { components, paths } = Document.of(settingsOf({}), [...routed, ...StreamOperations.all])
const byShape = new Map(Object.entries(paths).map(([path, methods]) => [shapeOf(path), methods]))

it.runIf(hasContract)("the document has every operation of the contract that Rookery answers", () => {
  const missing = operations.filter((one) =>
    isAnswered(one) && !byShape.get(shapeOf(one.path))?.[one.method.toLowerCase()]
  )
  assert.deepStrictEqual(missing.map(nameOf), [])
})

it.runIf(hasContract)("an entity has all fields that the contract requires of the entity with its name", () => {
  const shared = Object.keys(components.schemas).filter((name) => name in contract.components.schemas)
  assert.includeMembers(shared, ["Account", "Notification", "Status"])
  const missing = shared.flatMap((name) =>
    (contract.components.schemas[name].required ?? []).filter((field) =>
      !components.schemas[name].required?.includes(field)
    )
      .map((field) => `${name}.${field}`)
  )
  assert.deepStrictEqual(missing, [])
})
