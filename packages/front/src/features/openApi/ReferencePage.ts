/** Renders the OpenAPI document as a page. It can be read without its script, which adds the search and sends requests. */
import type { Answer } from "../../http/Answer.ts"
import { html, type Markup, page } from "../pages/Html.ts"
import * as Document from "./Document.ts"
import { type JsonSchema, namedAt } from "./JsonSchemas.ts"
import { script, style } from "./ReferenceFiles.ts"
import type { Body, Parameter } from "./Requests.ts"
import type { Response } from "./Responses.ts"

/** Of Markdown, descriptions use only backticks. */
const prose = (text = ""): ReadonlyArray<Markup> =>
  text.split("`").map((part, i) => i % 2 === 0 ? html`${part}` : html`<code>${part}</code>`)

const joined = (parts: ReadonlyArray<Markup>, between: string): Markup => ({
  markup: parts.map(({ markup }) => markup).join(between)
})

const kindOf = (schema: JsonSchema, type: string): Markup => {
  const { additionalProperties, contentMediaType, format, items, maxItems, maxLength } = schema
  if (type === "array") return html`list of ${maxItems === undefined ? "" : `at most ${maxItems} `}${typeOf(items!)}`
  if (type === "object" && additionalProperties) return html`map of ${typeOf(additionalProperties)}`
  if (type !== "string") return html`${type}`
  if (contentMediaType === "text/html") return html`HTML`
  return html`${format === "binary" ? "file" : format ?? type}${maxLength === undefined ? "" : ` ≤ ${maxLength}`}`
}

const typeOf = (schema: JsonSchema): Markup => {
  const name = schema.$ref?.slice(namedAt.length)
  if (name !== undefined) return html`<a href="#${name}">${name}</a>`
  const choices = schema.enum?.map((value) => html`${JSON.stringify(value)}`) ?? schema.anyOf?.map(typeOf) ??
    [schema.type ?? "anything"].flat().map((type) => kindOf(schema, type))
  return joined(choices, " | ")
}

const row = (name: string, schema: JsonSchema, note: string, description = schema.description): Markup =>
  html`<dt><code>${name}</code> <i>${typeOf(schema)}</i>${note === "" ? undefined : html` <b>${note}</b>`}</dt><dd>${
    prose(description)
  }${fieldsOf(schema, note === "required")}</dd>`

/** Requests mark their required fields, and answers their optional ones. */
const fieldsOf = (schema: JsonSchema, isRequest = false): Markup | undefined => {
  const { properties = {}, required = [] } = schema.items ?? schema
  const rows = Object.entries(properties).map(([name, field]) =>
    row(name, field, required.includes(name) ? (isRequest ? "required" : "") : (isRequest ? "" : "optional"))
  )
  return rows.length === 0 ? undefined : html`<dl>${rows}</dl>`
}

const accessOf = ({ security }: Document.Described): string => {
  const [first] = security
  if (first === undefined) return "Open to all."
  const [scope] = Object.values(first).flat()
  const kind = "oauth" in first ? "token" : "server key"
  const token = scope === undefined ? `any ${kind}` : `a ${kind} with the scope \`${scope}\``
  return Object.keys(security.at(-1)!).length === 0 ? `Open to all, and takes ${token}.` : `Needs ${token}.`
}

const responseOf = ([status, { content = {}, description, headers = {} }]: readonly [string, Response]): Markup => {
  const bodies = Object.entries(content)
  const types = bodies.map(([type, { schema }]) => schema === undefined ? html`${type}` : typeOf(schema))
  return html`<dt><code>${status}</code> <i>${joined(types, " | ")}</i></dt><dd>${prose(description)}${
    Object.keys(headers).map((name) => html`, with <code>${name}</code>`)
  }${bodies.flatMap(([, { schema }]) => (schema && fieldsOf(schema)) ?? [])}</dd>`
}

const parametersOf = (parameters: ReadonlyArray<Parameter>): Markup | undefined =>
  parameters.length === 0 ?
    undefined :
    html`<h3>Parameters</h3><dl>${
      parameters.map((one) =>
        row(one.name, one.schema, `${one.required ? "required, " : ""}in the ${one.in}`, one.description)
      )
    }</dl>`

/** The last content type has the most fields. */
const bodyOf = (body: Body | undefined): Markup | undefined =>
  body &&
  html`<h3>Body <i>${Object.keys(body.content).join(" | ")}</i></h3>${
    fieldsOf(Object.values(body.content).at(-1)!.schema, true)
  }`

const operationOf = (method: string, path: string, one: Document.Described): Markup =>
  html`<details id="${one.operationId}" data-method="${method}" data-path="${path}"><summary><code>${method.toUpperCase()} ${path}</code> <span>${
    prose(one.summary)
  }</span></summary><p>${prose(one.description)} ${prose(accessOf(one))}</p>${parametersOf(one.parameters)}${
    bodyOf(one.requestBody)
  }<h3>Answers</h3><dl>${Object.entries(one.responses).map(responseOf)}</dl></details>`

const entityOf = ([name, schema]: readonly [string, JsonSchema]): Markup =>
  html`<details id="${name}"><summary><code>${name}</code> <span>${prose(schema.description)}</span></summary>${
    fieldsOf(schema)
  }</details>`

export const of = (server: string, { components, info, paths, tags }: Document.Document): Answer => {
  const all = Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, one]) => ({ tag: one.tags[0], markup: operationOf(method, path, one) }))
  )
  const sections = [
    ...tags.map(({ name }) => ({ name, parts: all.filter(({ tag }) => tag === name).map(({ markup }) => markup) })),
    { name: "Entities", parts: Object.entries(components.schemas).map(entityOf) }
  ].map((section) => ({
    ...section,
    id: `section-${section.name.toLowerCase().replace(":", "").replaceAll(" ", "-")}`
  }))
  return page({
    title: `API · ${server}`,
    server,
    wide: true,
    script,
    mayFetch: true,
    moreStyle: style,
    body: html`<div><h1>${info.title}</h1>${info.description.split("\n\n").map((text) => html`<p>${prose(text)}</p>`)}
<p>Generate a client from <a id="document" href="${Document.path}">openapi.json</a>.</p>
<div id="tools" hidden><label>Search <input id="search" type="search" placeholder="A path or a word"></label>
<label>Token for your requests <input id="token" type="password" autocomplete="off" placeholder="From: rookery accounts token NAME"></label></div>
<p id="nothing" role="status" hidden>Nothing matches.</p></div>
<nav aria-label="Sections">${sections.map(({ id, name }) => html`<a href="#${id}">${name}</a>`)}</nav>
<div>${sections.map(({ id, name, parts }) => html`<section id="${id}"><h2>${name}</h2>${parts}</section>`)}</div>`
  })
}
