/**
 * Generates docs/operations/settings.md. After a change of a setting, `npm test -- test/docs/settings -u` rewrites it.
 */
import { expect, it } from "@effect/vitest"
import { settingGroups } from "@rookery/config/Settings"

const introduction = `<!-- Generated from config/src/Settings.ts by "npm test -- test/docs -u". Do not edit. -->

# Settings

Every setting is an environment variable. If values are invalid, the program names all of them and does not start. \`rookery config\` prints
this reference. \`rookery config show\` validates your environment and prints the effective values, without passwords and keys.
[Operations](README.md) explains when to change what.
`

const escaped = (text) => text.replaceAll("|", "\\|").replaceAll("<", "&lt;")

/** A default is either a value, or a sentence that says what applies. Long lists get spaces, so that they wrap. */
const defaultOf = ({ fallback, show }) => {
  const shown = show(fallback)
  if (shown === "" || fallback === undefined || fallback === "") return escaped(shown)
  return `\`${shown.replaceAll(/,(?! )/g, ", ")}\``
}

const rowOf = (setting) =>
  `| \`${setting.name}\` | ${defaultOf(setting)} | ${escaped(setting.doc)} | ${escaped(setting.allowed)} |\n`

const sectionOf = ([heading, group]) =>
  `## ${heading}\n\n| setting | default | description | allowed values |\n|---|---|---|---|\n`
  + Object.values(group).map(rowOf).join("")

it("docs/operations/settings.md describes the current settings", async () => {
  const page = [introduction, ...Object.entries(settingGroups).map(sectionOf)].join("\n")
  await expect(page).toMatchFileSnapshot("../../docs/operations/settings.md")
})
