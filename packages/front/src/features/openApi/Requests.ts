/** Describes the parameters and the body of an operation. */
import type { Operation, RouteDoc } from "../../http/Route.ts"
import type { Converter, JsonSchema } from "./JsonSchemas.ts"

export interface Parameter {
  readonly name: string
  readonly in: "header" | "path" | "query"
  readonly required?: true
  readonly description?: string
  readonly schema: JsonSchema
}

export interface Body {
  readonly required?: true
  readonly content: Readonly<Record<string, { readonly schema: JsonSchema }>>
}

interface Field {
  readonly name: string
  readonly isRequired: boolean
  readonly schema: JsonSchema
}

const text: JsonSchema = { type: "string" }

const binary: JsonSchema = { type: "string", format: "binary" }

export const namesInPath = (pattern: string): ReadonlyArray<string> =>
  pattern.split("/").filter((segment) => segment.startsWith(":")).map((segment) => segment.slice(1))

const fieldOf = (
  { fields: sentences = {}, required = [] }: RouteDoc,
  name: string,
  schema: JsonSchema,
  isRequired = false
): Field => ({
  name,
  isRequired: isRequired || required.includes(name),
  schema: sentences[name] === undefined ? schema : { ...schema, description: sentences[name] }
})

/** The fields of all decoders, without the files. */
const fieldsOf = ({ files = [] }: Operation, doc: RouteDoc, converter: Converter): ReadonlyArray<Field> => {
  const decoded = [doc.input ?? []].flat().flatMap(({ schema }) => {
    const { properties = {}, required = [] } = converter.ofRequest(schema.ast)
    return Object.entries(properties).map(([name, field]) => fieldOf(doc, name, field, required.includes(name)))
  })
  return [...new Map(decoded.map((field) => [field.name, field])).values()]
    .filter(({ name }) => !files.includes(name) && doc.ignored?.includes(name) !== true)
}

/** A query has no null, and a required field must have a value. */
const withoutNull = ({ type, ...schema }: JsonSchema): JsonSchema => ({
  ...type !== undefined && { type: [type].flat()[0]! },
  ...schema,
  ...schema.enum && { enum: schema.enum.filter((value) => value !== null) }
})

const parameterOf = (
  place: Parameter["in"],
  { isRequired, name, schema: { description, ...rest } }: Field
): Parameter => {
  const schema = withoutNull(rest)
  return {
    // Without the brackets, only the last value counts.
    name: schema.type === "array" ? `${name}[]` : name,
    in: place,
    ...isRequired && { required: true },
    ...description !== undefined && { description },
    schema
  }
}

const objectOf = (fields: ReadonlyArray<Field>): { readonly schema: JsonSchema } => {
  const required = fields.filter(({ isRequired }) => isRequired).map(({ name }) => name)
  const properties = fields.map(({ isRequired, name, schema }) => [name, isRequired ? withoutNull(schema) : schema])
  return {
    schema: { type: "object", properties: Object.fromEntries(properties), ...required.length > 0 && { required } }
  }
}

/**
 * Every route takes JSON and both kinds of forms. The document has those that its clients are expected to send. With
 * files that is only multipart: given a choice, generators take JSON, which cannot hold them.
 */
const bodyOf = (fields: ReadonlyArray<Field>, files: ReadonlyArray<Field>, types: ReadonlyArray<string>): Body => {
  const all = [...files, ...fields]
  return {
    ...all.some(({ isRequired }) => isRequired) && { required: true },
    content: Object.fromEntries(
      (files.length > 0 ? ["multipart/form-data"] : types).map((type) => [type, objectOf(all)])
    )
  }
}

const [json, form] = ["application/json", "application/x-www-form-urlencoded"]

export const of = (
  operation: Operation,
  doc: RouteDoc,
  converter: Converter,
  isPage: boolean
): { readonly parameters: ReadonlyArray<Parameter>; readonly requestBody?: Body } => {
  const { method, pattern } = operation
  const fields = fieldsOf(operation, doc, converter)
  const files = (operation.files ?? []).map((name) => fieldOf(doc, name, binary))
  const hasBody = method !== "GET" && method !== "DELETE" && fields.length + files.length > 0
  const types = isPage ? [form] : pattern.startsWith("/oauth/") ? [form, json] : [json]
  return {
    parameters: [
      ...namesInPath(pattern).map((name) => parameterOf("path", fieldOf(doc, name, text, true))),
      ...hasBody ? [] : fields.map((field) => parameterOf("query", field)),
      ...Object.entries(doc.headers ?? {}).map(([name, description]) =>
        parameterOf("header", fieldOf(doc, name, { ...text, description }))
      )
    ],
    ...hasBody && { requestBody: bodyOf(fields, files, types) }
  }
}
