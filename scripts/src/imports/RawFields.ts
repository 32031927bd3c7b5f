/** The rule that the fields of a request are read only through a schema (`http/input/Input.ts` of the front). */
import { type Node, parseSync, Visitor } from "oxc-parser"

const handlesRequests = (path: string): boolean =>
  (path.startsWith("packages/front/src/") || path.startsWith("packages/datacenters/src/http/")) &&
  !path.includes("/http/input/")

const nameOf = (node: Node): string | undefined => {
  if (node.type === "Identifier") return node.name
  if (node.type === "MemberExpression") return nameOf(node.property)
  if (node.type === "TSQualifiedName") return node.right.name
  return node.type === "TSTypeReference" ? nameOf(node.typeName) : undefined
}

const hasTypeFields = (node: Node): boolean =>
  "typeAnnotation" in node && node.typeAnnotation?.type === "TSTypeAnnotation" &&
  nameOf(node.typeAnnotation.typeAnnotation) === "Fields"

/**
 * Returns a problem for each place that takes a value out of undecoded fields: those that are named `fields`, are
 * declared as `Fields`, or come from `ofQuery`. The compiler already refuses `fields.name`.
 */
export const rawFieldProblems = (path: string, text: string): Array<string> => {
  if (!handlesRequests(path) || !/[Ff]ields/.test(text)) return []
  const names = new Set(["fields"])
  const isRaw = (node: Node): boolean =>
    node.type === "CallExpression" ? nameOf(node.callee) === "ofQuery" : names.has(nameOf(node) ?? "")
  const reads: Array<Node> = []
  new Visitor({
    Identifier: (node) => void (hasTypeFields(node) && names.add(node.name)),
    MemberExpression: (node) => void (node.computed && isRaw(node.object) && reads.push(node)),
    BinaryExpression: (node) => void (node.operator === "in" && isRaw(node.right) && reads.push(node)),
    ObjectPattern: (node) => void (hasTypeFields(node) && reads.push(node)),
    Property: (node) => void (node.value.type === "ObjectPattern" && isRaw(node.key) && reads.push(node)),
    VariableDeclarator: ({ id, init }) => {
      if (init === null || !isRaw(init)) return
      if (id.type === "Identifier") names.add(id.name)
      else reads.push(id)
    }
  }).visit(parseSync(path, text).program)
  return reads.map(({ start }) =>
    `${path}:${text.slice(0, start).split("\n").length}: read fields with Input.decoder, Input.texts or Input.tokens`
  )
}
