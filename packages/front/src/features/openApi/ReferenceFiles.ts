/** The style and the script of the reference. The token stays in its field: nothing stores it. */

export const style = `
body:has(main.wide) { max-width: 76rem; padding-top: 32px; }
nav { display: flex; flex-wrap: wrap; gap: 2px 16px; margin-top: 24px; font-size: .9375rem; }
nav a { text-decoration: none; }
@media (min-width: 60rem) {
  main { display: grid; grid-template-columns: 12rem minmax(0, 1fr); grid-template-rows: auto 1fr; column-gap: 32px; }
  nav { grid-area: 1 / 1 / 3; flex-flow: column; align-self: start; position: sticky; top: 16px; margin: 0;
    max-height: calc(100vh - 32px); overflow-y: auto; }
}
[hidden] { display: none !important; }
#tools, form { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(18rem, 100%), 1fr)); gap: 0 16px; }
details { border-top: 1px solid var(--line); }
details[open] { padding-bottom: 20px; }
details > :not(summary) { margin-inline-start: 18px; }
summary { padding: 8px 0; cursor: pointer; }
summary > code { color: var(--text); font-weight: 600; margin-inline-end: 8px; }
summary > span, dd, i, b { color: var(--quiet); }
h3 { font-size: 1rem; margin-block: 20px 4px; }
i, b { font: 400 .875rem var(--font); }
b { padding: 1px 8px; border-radius: 8px; background: var(--soft); white-space: nowrap; }
dl { margin-block: 0; }
dt { margin-top: 6px; }
dt code { color: var(--text); }
dd { font-size: .9375rem; }
dd dl { border-inline-start: 2px solid var(--line); padding-inline-start: 12px; }
@media (min-width: 40rem) {
  details > dl { display: grid; grid-template-columns: minmax(0, 2fr) minmax(0, 3fr); align-items: baseline; }
}
form > :is(h3, div, .all, pre) { grid-column: 1 / -1; }
form label { margin-top: 8px; font: 600 .875rem ui-monospace, monospace; }
form :is(input, textarea) { font-weight: 400; }
form button { margin-top: 12px; }
pre { max-height: 28rem; margin: 8px 0 0; padding: 12px 16px; overflow: auto; background: var(--soft);
  border-radius: var(--radius); font-size: .8125rem; }
pre:empty { padding: 0; }`

export const script = `
const byId = (id) => document.getElementById(id)
const make = (tag, properties, ...children) => {
  const element = Object.assign(document.createElement(tag), properties)
  element.append(...children)
  return element
}

byId("tools").hidden = false

const search = () => {
  const words = byId("search").value.toLowerCase().split(" ")
  for (const section of document.querySelectorAll("section")) {
    for (const entry of section.querySelectorAll("details")) {
      const text = entry.firstChild.textContent.toLowerCase()
      entry.hidden = !words.every((word) => text.includes(word))
    }
    section.hidden = section.querySelector("details:not([hidden])") === null
  }
  byId("nothing").hidden = document.querySelector("section:not([hidden])") !== null
}
byId("search").addEventListener("input", search)

const reveal = () => {
  const target = byId(location.hash.slice(1))
  if (target === null) return
  byId("search").value = ""
  search()
  target.open = true
  target.scrollIntoView()
}
addEventListener("hashchange", reveal)

const blankOf = ({ enum: values, properties, required = [], type }) =>
  properties
    ? Object.fromEntries(required.map((name) => [name, blankOf(properties[name])]))
    : values?.[0] ?? { array: [], boolean: false, integer: 0, number: 0 }[[type].flat()[0]] ?? ""

const inputOf = ({ in: place, name, required = false, schema }) => {
  const input = make("input", { name, required, type: schema.format === "binary" ? "file" : "text" })
  input.dataset.place = place
  input.placeholder = name.endsWith("[]") ? "Separated by commas" : schema.enum?.join(", ") ?? ""
  return make("label", {}, name, input)
}

/** JSON is typed as a whole. A form gets a field for each of its values. */
const bodyFieldsOf = (content) => {
  const json = content["application/json"]?.schema
  const { properties = {}, required = [] } = (content["multipart/form-data"] ?? Object.values(content)[0])?.schema ?? {}
  const fields = Object.entries(properties).filter(([, { format }]) => json === undefined || format === "binary")
    .map(([name, schema]) => inputOf({ in: "body", name, required: required.includes(name), schema }))
  if (json === undefined) return fields
  const value = JSON.stringify(blankOf(json), null, 2)
  return [make("label", { className: "all" }, "JSON", make("textarea", { value, rows: 5, spellcheck: false })), ...fields]
}

const requestOf = (form, method, path) => {
  const [query, headers, files] = [new URLSearchParams(), new Headers(), new FormData()]
  for (const { dataset: { place }, files: chosen, name, value } of form.querySelectorAll("input")) {
    if (value === "") continue
    if (place === "path") path = path.replace("{" + name + "}", encodeURIComponent(value))
    if (place === "header") headers.set(name, value)
    if (place === "body") files.set(name, chosen?.[0] ?? value)
    if (place === "query") for (const one of name.endsWith("[]") ? value.split(",") : [value]) query.append(name, one.trim())
  }
  const token = byId("token").value.trim()
  if (token !== "") headers.set("authorization", "Bearer " + token)
  const hasForm = !files.keys().next().done
  const json = form.querySelector("textarea")?.value
  if (json !== undefined && !hasForm) headers.set("content-type", "application/json")
  if (json !== undefined && hasForm && json.trim() !== "{}") throw new Error("Send either files or JSON")
  return [query.size === 0 ? path : path + "?" + query, { method, headers, body: hasForm ? files : json }]
}

const shownMax = 200000

const show = async (response, output) => {
  const type = response.headers.get("content-type") ?? ""
  const headers = ["content-type", "link", "retry-after"].filter((name) => response.headers.has(name))
  const head = [response.status + " " + response.statusText, ...headers.map((name) => name + ": " + response.headers.get(name))]
    .join("\\n") + "\\n\\n"
  output.textContent = head
  if (type.includes("json")) return output.append(JSON.stringify(await response.json(), null, 2).slice(0, shownMax))
  if (!type.startsWith("text/") && !type.includes("xml")) return output.append((await response.blob()).size + " bytes")
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader()
  for (let text = "", part; !(part = await reader.read()).done;) {
    text = (text + part.value).slice(-shownMax)
    output.textContent = head + text
  }
}

const formOf = ({ method, path }, { parameters, requestBody }) => {
  const output = make("pre", { role: "status", tabIndex: 0 })
  const stop = make("button", { type: "button", hidden: true }, "Stop")
  const buttons = make("div", {}, make("button", { className: "first" }, "Send"), stop)
  const fields = [...parameters.map(inputOf), ...bodyFieldsOf(requestBody?.content ?? {})]
  const form = make("form", {}, make("h3", {}, "Try it on this server"), ...fields, buttons, output)
  let current
  stop.onclick = () => current.abort()
  form.onsubmit = async (event) => {
    event.preventDefault()
    current?.abort()
    const { signal } = current = new AbortController()
    stop.hidden = false
    try {
      const [address, options] = requestOf(form, method.toUpperCase(), path)
      await show(await fetch(address, { ...options, signal, credentials: "omit" }), output)
    } catch (error) {
      if (!signal.aborted) output.textContent = String(error)
    }
    if (current.signal === signal) stop.hidden = true
  }
  return form
}

let loading
document.addEventListener("toggle", async ({ target }) => {
  const { method, path } = target.dataset
  if (!target.open || path === undefined) return
  let part
  try {
    const { paths } = await (loading ??= fetch(byId("document").href).then((response) => response.json()))
    if (target.querySelector("form") !== null) return
    part = formOf(target.dataset, paths[path][method])
  } catch {
    loading = undefined
    part = make("p", { className: "error" }, "The form could not be loaded. Close this entry and open it again.")
  }
  target.querySelector(".error")?.remove()
  target.append(part)
}, true)

reveal()`
