/** Checks the built app with its libraries, and the server's own pages, against what the oldest supported Safari has. */
import css from "@eslint/css"
import * as Theme from "@rookery/front/features/community/Theme"
import * as StepPages from "@rookery/front/features/logIn/StepPages"
import * as ReferenceFiles from "@rookery/front/features/openApi/ReferenceFiles"
import * as PageStyle from "@rookery/front/features/pages/PageStyle"
import { ensureBuilt } from "@rookery/web/Build"
import { Linter } from "eslint"
import compat from "eslint-plugin-compat"
import { globSync, readFileSync } from "node:fs"
import { basename, join } from "node:path"
import { assert, expect, test } from "vitest"
import * as Accepted from "./Accepted.ts"
import { members, oldestSafari } from "./OldSafari.ts"

const built = async (pattern) => {
  const paths = globSync(join(await ensureBuilt(() => {}), "client", "**", pattern))
  expect(paths).not.toEqual([])
  return Object.fromEntries(paths.map((path) => [basename(path), readFileSync(path, "utf8")]))
}

/** Returns each kind of problem with one place that has it. */
const lint = (files, config) =>
  Object.fromEntries(
    Object.entries(files).flatMap(([name, text]) =>
      new Linter().verify(text, { files: ["**/*.{css,js}"], ...config }, name).map(({ column, line, message }) => [
        message.split(" is not ")[0],
        `${name}: ${text.split("\n")[line - 1]?.slice(Math.max(0, column - 70), column + 90)}`
      ])
    )
  )

const without = (problems, accepted) =>
  Object.entries(problems).filter(([kind]) => !Object.values(accepted).flat().includes(kind)).map((one) =>
    one.join(" in ")
  )

const supportedNames = new Set(members.filter((one) => one.isSupported).map(({ name }) => name))
const missing = members.filter((one) => !one.isSupported)
const missingStatics = new Set(missing.map(({ name, owner }) => `${owner}.${name}`))
const missingNames = new Set(missing.map(({ name }) => name)).difference(supportedNames)

/** The plugin misses methods and some classes. This rule finds calls of names that the old Safari has nowhere. */
const methods = {
  create: (context) => ({
    "Identifier.callee": (node) => {
      if (missingStatics.has(`Window.${node.name}`)) context.report({ node, message: node.name })
    },
    "CallExpression[optional=false] > MemberExpression.callee[computed=false]": ({ object, property }) => {
      const name = `${object.name}.${property.name}`
      if (missingStatics.has(name)) context.report({ node: property, message: `${name}()` })
      else if (missingNames.has(property.name)) context.report({ node: property, message: property.name })
    }
  })
}

const forScripts = {
  languageOptions: { ecmaVersion: 2023 },
  plugins: { compat, own: { rules: { methods } } },
  settings: { browsers: [`ios_saf ${oldestSafari}`], lintAllEsApis: true, ignoreConditionalChecks: true },
  rules: { "compat/compat": "error", "own/methods": "error" }
}

/** The rule takes a year, and Safari 16.4 is from March 2023. */
const forStyles = {
  language: "css/css",
  languageOptions: { tolerant: true },
  plugins: { css },
  rules: { "css/use-baseline": ["error", { available: 2022 }] }
}

test("the checks find what the old Safari lacks", () => {
  for (const script of ["Promise.withResolvers()", "a.checkVisibility()", "a.union(b)", "new CloseWatcher()", "/a/v"]) {
    assert.isNotEmpty(without(lint({ "a.js": script }, forScripts), Accepted.inScripts), script)
  }
  for (
    const style of ["a { --b: light-dark(red, blue) }", "a { & b { color: red } }", "@starting-style { a { top: 0 } }"]
  ) {
    assert.isNotEmpty(without(lintStyles({ "a.css": style }), Accepted.inStyles), style)
  }
})

/** The rule skips the values of custom properties, so they get the name of an ordinary property. */
const lintStyles = (files) =>
  lint(
    Object.fromEntries(
      Object.entries(files).map(([name, text]) => [name, text.replaceAll(/--[\w-]{1,40}:/g, "color:")])
    ),
    forStyles
  )

test("scripts", async () => {
  const files = { ...await built("*.js"), "passkey.js": StepPages.script, "reference.js": ReferenceFiles.script }
  for (const name of Object.keys(files)) files[name] = files[name].replace(Accepted.guardedCall, "")
  const problems = without(lint(files, forScripts), Accepted.inScripts)
  assert.isEmpty(problems, problems.join("\n"))
}, 300_000)

test("styles", async () => {
  const theme = Theme.styleOf({ options: () => ({ accent_color: "#1a5f37" }), logoKey: () => "key" })
  expect(theme).toContain("--accent")
  const files = {
    ...await built("*.css"),
    "page.css": PageStyle.style,
    "reference.css": ReferenceFiles.style,
    "theme.css": theme
  }
  const problems = without(lintStyles(files), Accepted.inStyles)
  assert.isEmpty(problems, problems.join("\n"))
}, 300_000)

test("far older browsers can run the scripts that turn them away", async () => {
  expect(lint(await built("{boot-*,outdated}.js"), { languageOptions: { ecmaVersion: 2015, sourceType: "script" } }))
    .toEqual({})
}, 300_000)
