/**
 * Converts Effect's Schemas to JSON Schema. Effect's own converter lists all that a decoder tolerates, such as 25
 * spellings of a boolean, and loses the items of a list whose length is checked first. A generated client needs the one
 * usual form of each field, so this describes the decoded values, with the limits of both sides.
 */
import { SchemaAST } from "effect"

type Ast = SchemaAST.AST

export interface JsonSchema {
  readonly $ref?: string
  readonly type?: string | ReadonlyArray<string>
  readonly description?: string
  readonly format?: string
  readonly contentMediaType?: string
  readonly enum?: ReadonlyArray<unknown>
  readonly anyOf?: ReadonlyArray<JsonSchema>
  readonly items?: JsonSchema
  readonly properties?: Readonly<Record<string, JsonSchema>>
  readonly required?: ReadonlyArray<string>
  readonly additionalProperties?: JsonSchema
  readonly maxLength?: number
  readonly maxItems?: number
}

export interface Converter {
  readonly ofRequest: (ast: Ast) => JsonSchema
  readonly ofAnswer: (ast: Ast) => JsonSchema
  /** The Schemas with an identifier that the results refer to. */
  readonly named: Record<string, JsonSchema>
}

export const namedAt = "#/components/schemas/"

const hasCheck = (ast: Ast, name: string): boolean =>
  ast.checks?.some(({ annotations }) => annotations?.representation?.id === `effect/schema/${name}`) === true

/** The checks of a value, and those that run before it is decoded. */
const checksOf = (ast: Ast): ReadonlyArray<SchemaAST.Check<unknown>> => [
  ...ast.encoding?.flatMap(({ to }) => to._tag === ast._tag ? checksOf(to) : []) ?? [],
  ...ast.checks ?? []
]

const withLimits = (ast: Ast, type: "array" | "number" | "string"): JsonSchema => {
  const limits = checksOf(ast).flatMap(({ annotations }) => {
    const keywords = annotations?.toJsonSchema?.({ type, schemas: [] }) ?? {}
    return Object.entries(Array.isArray(keywords) ? keywords[0] : keywords)
  })
  return {
    type,
    ...Object.fromEntries(limits.filter(([, value]) => Math.abs(Number(value)) !== Number.MAX_SAFE_INTEGER))
  }
}

const notesOf = (ast: Ast): JsonSchema => {
  const { contentMediaType, description, format } = { ...ast.annotations, ...SchemaAST.resolve(ast) }
  const notes = Object.entries({ description, format, contentMediaType })
  return Object.fromEntries(notes.filter(([, value]) => typeof value === "string"))
}

const membersOf = (ast: Ast): ReadonlyArray<Ast> => ast._tag === "Union" ? ast.types.flatMap(membersOf) : [ast]

/** Leaves out what decoders accept only for the sake of forms and careless clients. */
const usualAmong = (members: ReadonlyArray<Ast>): ReadonlyArray<Ast> => {
  const has = (tag: Ast["_tag"]) => members.some(({ _tag }) => _tag === tag)
  return members.filter((member) => {
    if (member._tag === "Null") return true
    // One item in the place of a list, or an object with positions as keys.
    if (has("Arrays")) return member._tag === "Arrays"
    // An empty text for no value, or 0 for no id.
    if (member._tag === "Literal") return member.literal !== "" && !has("BigInt")
    // A number in the place of a text.
    if (member._tag === "String" && SchemaAST.toEncoded(member)._tag === "Number") return false
    // The digits of a number.
    return !(has("Number") && hasCheck(member, "isPattern"))
  })
}

const withNull = (schema: JsonSchema): JsonSchema =>
  typeof schema.type === "string"
    ? { ...schema, type: [schema.type, "null"], ...schema.enum && { enum: [...schema.enum, null] } }
    : { anyOf: [...schema.anyOf ?? [schema], { type: "null" }] }

const ofUnion = (members: ReadonlyArray<Ast>, convert: (ast: Ast) => JsonSchema): JsonSchema => {
  const literals = members.filter(SchemaAST.isLiteral).map(({ literal }) => literal)
  const choices = [
    ...[...Map.groupBy(literals, (value) => typeof value)].map(([type, values]) => ({ type, enum: values })),
    ...members.filter(({ _tag }) => _tag !== "Literal" && _tag !== "Null").map(convert)
  ]
  const schema = choices.length === 1 ? choices[0]! : { anyOf: choices }
  return members.some(SchemaAST.isNull) ? withNull(schema) : schema
}

const ofObject = (ast: SchemaAST.Objects, convert: (ast: Ast) => JsonSchema): JsonSchema => {
  const [others] = ast.indexSignatures
  const properties = ast.propertySignatures.map(({ name, type }) => {
    const description = type.context?.annotations?.description
    return [name, { ...convert(type), ...description !== undefined && { description } }] as const
  })
  // A field with a default is optional only before it is decoded.
  const required = ast.propertySignatures.filter(({ type }) => !SchemaAST.isOptional(type.encoding?.at(-1)?.to ?? type))
  return {
    type: "object",
    ...others === undefined || properties.length > 0 ? { properties: Object.fromEntries(properties) } : {},
    ...required.length > 0 && { required: required.map(({ name }) => String(name)) },
    ...others && { additionalProperties: convert(others.type) }
  }
}

const plain: Partial<Record<Ast["_tag"], JsonSchema>> = {
  Unknown: {},
  Any: {},
  Null: { type: "null" },
  Boolean: { type: "boolean" },
  BigInt: { type: "string" }
}

/** Its functions throw for a Schema that JSON cannot hold, and if two Schemas have one identifier. */
export const make = (): Converter => {
  const named: Record<string, JsonSchema> = {}
  const owners = new Map<string, Ast>()

  const converter = (choose: typeof usualAmong) => {
    const ofSuspended = (ast: SchemaAST.Suspend): JsonSchema => {
      const [name, inner] = [SchemaAST.resolveIdentifier(ast), ast.thunk()]
      if (name === undefined) return convert(inner)
      if (!owners.has(name)) {
        owners.set(name, inner)
        named[name] = { ...notesOf(ast), ...convert(inner) }
      }
      if (owners.get(name) !== inner) throw new Error(`two entities have the name ${name}`)
      return { $ref: namedAt + name }
    }
    const bare = (ast: Ast): JsonSchema => {
      if (ast._tag === "String") return withLimits(ast, "string")
      if (ast._tag === "Number") return withLimits(ast, "number")
      if (ast._tag === "Arrays" && ast.rest.length === 1) {
        return { ...withLimits(ast, "array"), items: convert(ast.rest[0]!) }
      }
      if (ast._tag === "Objects") return ofObject(ast, convert)
      if (ast._tag === "Union" || ast._tag === "Literal") return ofUnion(choose(membersOf(ast)), convert)
      const schema = plain[ast._tag]
      if (schema === undefined) throw new Error(`the OpenAPI document cannot describe a Schema of the kind ${ast._tag}`)
      return schema
    }
    const convert = (ast: Ast): JsonSchema =>
      ast._tag === "Suspend" ? ofSuspended(ast) : { ...bare(ast), ...notesOf(ast) }
    return convert
  }

  return { ofRequest: converter(usualAmong), ofAnswer: converter((members) => members), named }
}
