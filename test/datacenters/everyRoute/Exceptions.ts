/** The differences that the manual allows. */
import { readFileSync } from "node:fs"
import type { Difference } from "./Answers.ts"
import type { Step } from "./Stage.ts"

/** By the bold words with which the manual's entry begins. */
const exceptions: Readonly<Record<string, (step: Step, difference: Difference) => boolean>> = {
  '"For you"': ({ route }, { path }) => route === "GET /api/x/timelines/for-you" && path.startsWith("body"),
  "Communities and influence": ({ route }, { path }) => route === "GET /api/x/trends/community" && path === "body",
  "Unread posts of a group": ({ route }, { path }) =>
    route === "POST /api/x/groups/{id}/join" && path === "body.membership.last_status_id",
  "Rate limits": (_, { path }) => path === "headers.x-ratelimit-remaining"
}

const [manual, heading] = ["docs/operations/cells.md", "## What differs from one server"]

export const excusing = (step: Step, difference: Difference): string | undefined =>
  Object.keys(exceptions).find((name) => exceptions[name]!(step, difference))

/** `used` are the exceptions that have excused a difference. */
export const problems = (used: ReadonlySet<string | undefined>): ReadonlyArray<string> => {
  const text = readFileSync(new URL(`../../../${manual}`, import.meta.url), "utf8")
  const section = text.split(heading)[1]?.split("\n## ")[0] ?? ""
  const listed = section.split("\n- **").slice(1).map((entry) => entry.split("**")[0]!)
  return [
    ...Object.keys(exceptions).filter((name) => !listed.includes(name)).map((name) => `${manual} lacks "${name}"`),
    ...listed.filter((name) => !used.has(name))
      .map((name) => `"${name}" no longer differs: remove it from ${manual} and from Exceptions.ts`)
  ]
}
