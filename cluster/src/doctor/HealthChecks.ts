/** Shows the checks that a server runs on itself. What they find is a warning: the settings are not at fault. */
import type { Configuration } from "@rookery/config/Load"
import * as Problems from "@rookery/domain/health/Problems"
import { english } from "@rookery/domain/words/Words"
import { ProblemStore } from "@rookery/store/health/ProblemStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as CommandPrefix from "../admin/CommandPrefix.ts"
import * as AllChecks from "../health/AllChecks.ts"
import type { Check } from "../health/Check.ts"
import { type Finding, type Group, ok, skipped, warning } from "./Check.ts"
import * as PostgresChecks from "./PostgresChecks.ts"

export const findingOf = (
  where: CommandPrefix.Where,
  { fine, isAboutOtherCells = false }: Check,
  problems: ReadonlyArray<Problems.Problem>
): Finding => {
  const bySubject = new Map(problems.filter(({ isTentative }) => isTentative !== true).map((one) => [one.subject, one]))
  const described = [...bySubject.values()].map((problem) => Problems.describe(problem, english))
  const all = (part: "advice" | "text"): string => [...new Set(described.map((one) => one[part]))].join(" ")
  const advice = all("advice").replaceAll("“rookery backup”", "“rookery backup rookery.backup”")
  if (described.length === 0) return ok(fine)
  return warning(all("text"), isAboutOtherCells ? advice : CommandPrefix.inAdvice(advice, where))
}

const notServed = skipped("no server is running")

/** The servers may see what this command does not, such as the disks of other machines. */
const withDatabase = Effect.fnUntraced(function*(where: CommandPrefix.Where, check: Check) {
  const sql = yield* SqlClient.SqlClient
  const [isMigrated] = yield* sql`SELECT WHERE to_regclass('problems') IS NOT NULL`
  if (isMigrated === undefined) {
    return check.needs === "nothing"
      ? findingOf(where, check, yield* check.run)
      : skipped("the database is not migrated yet")
  }
  if (check.needs === "server" && !(yield* PostgresChecks.isServed)) return notServed
  const saved = (yield* (yield* ProblemStore.make).open).filter((problem) => problem.check === check.name)
  return findingOf(where, check, check.needs === "server" ? saved : [...saved, ...(yield* check.run)])
})

/** Without `postgresUrl`, the embedded database is stopped. */
export const make = (configuration: Configuration, postgresUrl: string | undefined): Group =>
  AllChecks.of(configuration, { kind: "doctor" }).flatMap((check): Group => {
    const named = { name: check.title, advise: () => "correct what the other checks have found" }
    const alone = check.needs === "nothing"
      ? Effect.map(check.run, (found) => findingOf(configuration, check, found))
      : undefined
    if (postgresUrl === undefined) return alone === undefined ? [] : [{ ...named, run: alone }]
    const run = PostgresChecks.on(postgresUrl, withDatabase(configuration, check))
    // A full disk may be the reason why Postgres does not answer, which its own checks report.
    if (alone !== undefined) return [{ ...named, run: Effect.catch(Effect.timeout(run, 2_000), () => alone) }]
    return [{ ...named, run, needs: ["Postgres schema"] }]
  })
