/** Everything that the manual points to exists: pages, anchors, files, folders, decisions, commands, routes. */
import { assert, it } from "@effect/vitest"
import { readdirSync } from "node:fs"
import { posix } from "node:path"
import { checkout, commandsOf, parse, read } from "./Manual.ts"

const generated = /^(?:node_modules|dist|bench-results|\..*)$/

/** Files, and folders with a slash at their end. */
const pathsIn = (folder) =>
  readdirSync(posix.join(checkout, folder), { withFileTypes: true }).filter(({ name }) => !generated.test(name))
    .flatMap((entry) =>
      entry.isDirectory() ? [`${folder}${entry.name}/`, ...pathsIn(`${folder}${entry.name}/`)] : [folder + entry.name]
    )

const paths = pathsIn("")
const known = new Set(paths)
const pages = paths.filter((path) => path.endsWith(".md") && (path.startsWith("docs/") || !path.includes("/")))
const sources = paths.filter((path) => /\.(?:tsx?|mjs|ya?ml|conf)$/.test(path))

const proseOf = (page) => read(page).split("```").filter((_, at) => at % 2 === 0).join("")
const matches = (text, pattern) => [...text.matchAll(pattern)].map(([, found]) => found)

/** The anchors that GitHub makes of headings, and explicit ones. */
const anchorsOf = (page) => [
  ...matches(proseOf(page), /^#{1,6} (.*)/gm).map((heading) =>
    heading.toLowerCase().replaceAll(/[^\p{L}\p{N}_ -]/gu, "").replaceAll(" ", "-")
  ),
  ...matches(read(page), /<a id="([\w-]{1,100})">/g)
]

const resolves = (page, link) => {
  const [file, anchor] = link.split("#")
  const target = file === "" ? page : posix.join(posix.dirname(page), file)
  return (known.has(target) || known.has(`${target}/`)) && (anchor === undefined || anchorsOf(target).includes(anchor))
}

/** Returns `file: reference` for each reference that does not hold. */
const broken = (files, referencesOf, holds) => {
  const all = files.flatMap((file) => referencesOf(file).map((reference) => [file, reference]))
  assert.isNotEmpty(all)
  return all.filter(([file, reference]) => !holds(reference, file)).map((pair) => pair.join(": "))
}

it("relative links and their anchors resolve", () => {
  const linksOf = (page) => matches(proseOf(page), /\]\(([^\s)]{1,300})\)/g).filter((link) => !/^https?:/.test(link))
  assert.deepStrictEqual(broken(pages, linksOf, (link, page) => resolves(page, link)), [])
})

it("source files and folders that pages name exist", () => {
  // Pages shorten paths, so a name may be the end of a path. Those that start with a setting are not ours.
  const namesOf = (page) =>
    matches(proseOf(page), /`(\w[\w./-]{0,200})`/g).filter((name) =>
      /\.(?:tsx?|mjs|css|sql)$|\/$|^(?:packages|test|scripts)\/.*\/[a-z]+$/.test(name) && !/^[A-Z_]+\//.test(name)
    )
  const exists = (name) =>
    [name, `${name}/`, ...["", ".fast", ".slow", ".release"].map((tier) => `${name}${tier}.test.ts`)].some((end) =>
      paths.some((path) => `/${path}`.endsWith(`/${end}`))
    )
  assert.deepStrictEqual(broken(pages, namesOf, exists), [])
})

it("pages and decisions that the code names exist", () => {
  const pagesOf = (file) => matches(read(file), /\b(docs\/[\w/-]{1,100}\.md)/g)
  assert.deepStrictEqual(broken(sources, pagesOf, (page) => known.has(page)), [])
  const numbersOf = (file) => matches(read(file), /\bdecisions?[\s*/]{1,10}([0-9]{1,4})\b/gi)
  const isRecord = (number) => pages.some((page) => page.startsWith(`docs/decisions/${number.padStart(4, "0")}-`))
  assert.deepStrictEqual(broken([...sources, ...pages], numbersOf, isRecord), [])
})

/** Every route, command and flag. test/releases keeps the list current. */
const names = read("test/releases/names.txt").split("\n")
const manual = pages.filter((page) => page !== "CHANGELOG.md")

const codeOf = (page) => {
  const { blocks, inline } = parse(read(page))
  return [...inline, ...blocks.filter(({ language }) => language === "sh").flatMap(({ text }) => commandsOf(text))]
}

it("commands of rookery, their flags, and scripts of npm exist", () => {
  const callsOf = (page) =>
    codeOf(page).flatMap((code) =>
      matches(code, /(?:^|npx |npm run (?:--silent )?|exec front1 |\$\(|&& |\| )(rookery [^|&;)>]{1,300})/g)
    )
  const exists = (call) => {
    const words = call.split(" ").slice(1).filter((word) => word !== "--")
    let command = "rookery"
    for (const word of words) {
      if (!/^[a-z]/.test(word) || !names.some((name) => name.startsWith(`command ${command} `))) break
      command += ` ${word}`
    }
    const flags = words.filter((word) => word.startsWith("--") && !["--help", "--version"].includes(word))
    return (command === "rookery" || names.includes(`command ${command}`)) &&
      flags.every((flag) => names.includes(`flag ${command} ${flag.split("=")[0]}`))
  }
  assert.deepStrictEqual(broken(manual, callsOf, exists), [])
  const scriptsOf = (page) => codeOf(page).flatMap((code) => matches(code, /npm run (?:--silent )?([a-z:]{1,40})/g))
  const { scripts } = JSON.parse(read("package.json"))
  assert.deepStrictEqual(broken(manual, scriptsOf, (script) => script in scripts), [])
})

it("requests to the API have routes", () => {
  const requestsOf = (page) =>
    codeOf(page).flatMap((code) => matches(code, /^([A-Z]{3,6} \/(?:api|oauth)\/[^\s?]{1,200})/g))
  const named = (kind) => names.filter((name) => name.startsWith(`${kind} `)).map((name) => name.slice(kind.length + 1))
  const streams = named("stream").map((name) => `GET /api/v1/streaming/${name.replaceAll(":", "/")}`)
  const routes = [...named("route"), ...streams].map((route) => route.split("/"))
  const exists = (request) => {
    const parts = request.split("/")
    return routes.some((route) =>
      route.length === parts.length && route.every((one, at) => ["*", parts[at]].includes(one))
    )
  }
  assert.deepStrictEqual(broken(manual, requestsOf, exists), [])
})
