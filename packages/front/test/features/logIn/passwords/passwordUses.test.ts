/** Keeps a new use of passwords from getting around required single sign-on. */
import { assert, it } from "@effect/vitest"
import { globSync, readFileSync } from "node:fs"
import { join } from "node:path"

const sources = join(import.meta.dirname, "../../../../src")

it("every module that checks or hashes a password asks Requirement.ts", () => {
  const users = globSync("**/*.ts", { cwd: sources })
    .map((path) => ({ path, text: readFileSync(join(sources, path), "utf8") }))
    .filter(({ text }) => text.includes('/Passwords.ts"'))
  assert.isNotEmpty(users)
  const forgetful = users.filter(({ text }) => !/Requirement\.(useOf|providerOf)\(/.test(text))
  assert.deepStrictEqual(forgetful.map(({ path }) => path), [])
})
