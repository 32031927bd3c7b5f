/**
 * Every block of the README and of the guides to installing is run by a test, or has a reason. This checks the others as
 * far as it can. `references.test.ts` checks their commands of `rookery`, and `test/api` runs their SQL.
 */
import { assert, describe, it } from "@effect/vitest"
import { settings } from "@rookery/config/Settings"
import { execFileSync } from "node:child_process"
import { cpSync, existsSync, globSync, mkdtempSync, rmSync, statSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { parse } from "yaml"
import { checkout, commandsOf, read } from "./Manual.ts"
import * as Steps from "./Steps.ts"

const guide = read("docs/operations/install.md") + read("docs/operations/single-server.md")
const { "is a drawing": _, ...scripts } = Steps.notRun
const commands = Object.values(scripts).flat().flatMap(commandsOf)
const settingNames = Object.values(settings).map(({ name }) => name)

/** The first group of each match. Fails without a match, so that no check passes because it found nothing. */
const matches = (text, pattern) => {
  const found = Array.from(text.matchAll(pattern), (match) => match[1])
  assert.isNotEmpty(found, `nothing matches ${pattern}`)
  return found
}
const commandWith = (part) => commands.find((line) => line.includes(part)) ?? assert.fail(`no command has ${part}`)
const bash = (script, cwd = checkout) => execFileSync("bash", ["-e", "-c", script], { cwd, encoding: "utf8" })
/** The variables that the guide writes into a file. */
const writtenTo = (file) =>
  guide.split(`${file} <<END\n`).slice(1).flatMap((rest) => matches(rest.split("\nEND\n")[0], /^(\w{1,40})=/gm))

it("no block is left out", () => {
  for (const page of [Steps.readme, Steps.install, Steps.singleServer]) assert.doesNotThrow(page.assertAllTaken)
})

it("the commands that no test runs are the tests, or the same as one that runs", () => {
  assert.strictEqual(Steps.fastTests, "npm test")
  assert.strictEqual(Steps.installTarball.replace("/path/to", "."), Steps.installPacked)
  assert.strictEqual(Steps.startPacked, Steps.startInstalled)
  assert.include(commandsOf(scripts["needs an installed server"].at(-1)), Steps.installForServer)
})

it("the blocks that no test runs are valid shell scripts", () => {
  for (const block of Object.values(scripts).flat()) {
    // An unfinished here-document is only a warning.
    assert.strictEqual(execFileSync("bash", ["-c", "bash -n 2>&1"], { input: block, encoding: "utf8" }), "", block)
  }
})

it("their files exist, and the package has those that are taken from it", () => {
  const paths = matches(commands.join("\n"), /(cluster\/deploy[\w/.-]{0,100})/g)
  assert.deepStrictEqual(paths.filter((path) => !existsSync(join(checkout, path))), [])
  const { files } = JSON.parse(read("package.json"))
  const installed = matches(guide, /(?:\$RELEASE|\/opt\/rookery\/current)\/([\w/.-]{1,100})/g)
  assert.deepStrictEqual(installed.filter((path) => !files.some((one) => `${path}/`.startsWith(`${one}/`))), [])
})

it("the settings that the guide names exist", () => {
  const ofOthers = ["NODE_COMPILE_CACHE", "NODE_DISABLE_COMPILE_CACHE", "XDG_CACHE_HOME", "ROOKERY_NODE"]
  const named = [
    ...matches(guide, /`([A-Z]{1,20}_[A-Z_]{1,40})[`=]/g),
    ...matches(guide, / -e (\w{1,40})=/g),
    ...writtenTo("rookery.env")
  ]
  assert.includeMembers([...settingNames, ...ofOthers], named)
})

describe("with systemd", () => {
  const unitOf = (name) => read(`cluster/deploy/systemd/units/${name.replace(/@.$/, "@")}.service`)
  const portOf = (name, setting) =>
    unitOf(name).split(/[ \n=]/).find((_, at, words) => words[at - 1] === setting)?.replace("%i", name.at(-1)) ?? ""

  it("the table has the ports of the units", () => {
    for (const row of matches(guide, /^\| `(rookery-.{1,80})\|$/gm)) {
      const [name, ...ports] = row.replace("`", "").split("|").map((cell) => cell.trim())
      assert.deepStrictEqual(ports, ["PORT", "OPS_PORT", "RUNNER_PORT"].map((setting) => portOf(name, setting)))
    }
  })

  it("nginx gets the domain, and the address of the single process", () => {
    const edit = commandWith("/nginx.conf").split(" > ")[0].replace("/opt/rookery/current/", "")
    const written = bash(`DOMAIN=school.example\n${edit}`)
    assert.notInclude(written, "social.example")
    assert.include(written, "server_name school.example;")
    assert.include(written, `server 127.0.0.1:${portOf("rookery-single", "PORT")} `)
  })

  it("the proxy gets the domain, and the address of each front that was started", () => {
    const started = scripts["needs root and systemd"].filter((block) => block.includes("FRONTS="))
    assert.lengthOf(started, 2)
    for (const block of started) {
      const units = matches(block, /enable --now (.{1,200})/g)[0].split(" ").filter((unit) =>
        portOf(unit, "PORT") !== ""
      )
      const hostOf = (unit) => unit.includes("@") ? `127.0.1.${unit.at(-1)}` : "127.0.0.1"
      const fronts = units.map((unit) => `${hostOf(unit)}:${portOf(unit, "PORT")}`).join(" ")
      const edit = commandWith("/Caddyfile").split(" > ")[0].replace("/opt/rookery/current/", "")
      const written = bash([commandsOf(block).at(-1), "DOMAIN=school.example", edit].join("\n"))
      assert.include(written, `reverse_proxy ${fronts} {`)
      assert.include(written, "https://school.example {")
      assert.notMatch(written, /\{\$(?:DOMAIN|FRONTS)/)
    }
  })
})

it("with Docker Compose, the services exist, and .env has what the file asks for", () => {
  const file = read("cluster/deploy/compose.yaml")
  const { name, services, volumes } = parse(file, { merge: true })
  assert.containsAllKeys(services, [
    ...matches(guide, /docker compose (?:logs|exec|up --wait) (\w{1,40})/g),
    ...matches(guide, /docker compose run .{1,60} (\w{1,40}) "\$@"/g)
  ])
  assert.includeMembers(Object.keys(volumes).map((one) => `${name}_${one}`), matches(guide, /`(rookery_\w{1,40})`/g))
  const required = matches(file, /\$\{(\w{1,40}):\?/g)
  assert.includeMembers(writtenTo("> .env"), required)
  assert.includeMembers([...required, ...settingNames], writtenTo("> .env"))
  assert.include(file, `\${IMAGE:-${matches(commandWith("docker build"), / -t (\w{1,40})/g)[0]}}`)
})

describe("on Kubernetes", () => {
  it("the copy of the example has the files to edit, and only its owner reads the secrets", ({ onTestFinished }) => {
    const folder = mkdtempSync(join(tmpdir(), "rookery-guide-"))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const example = "cluster/deploy/kubernetes/example"
    cpSync(join(checkout, example), join(folder, example), { recursive: true })
    const copy = join(bash(`${scripts["needs Kubernetes"][0]}\npwd`, folder).trim(), "mine")
    assert.includeMembers(globSync("*", { cwd: copy }), ["kustomization.yaml", "secrets.env", "ingress.yaml"])
    assert.strictEqual(statSync(join(copy, "secrets.env")).mode & 0o777, 0o600)
  })

  it("the manifests have the objects and labels that the commands name", () => {
    const manifests = globSync("cluster/deploy/kubernetes/{base,autoscaling}/*.yaml", { cwd: checkout }).map(read)
      .join()
    const typed = matches(guide, /(kubectl [^`\n]{1,200})/g).join("\n")
    assert.includeMembers(matches(manifests, /name: (rookery-[a-z]{1,20})/g), matches(typed, /(rookery-[a-z]{1,20})/g))
    assert.includeMembers(
      matches(manifests, /(rookery\/[a-z]{1,20}): "true"/g),
      matches(typed, /(rookery\/[a-z]{1,20})=true/g)
    )
  })
})
