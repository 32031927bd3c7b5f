/** Shows the checks that a server runs on itself. What they find is a warning: the settings are not at fault. */
import type { Configuration } from "@rookery/config/internal/Load"
import * as Problems from "@rookery/domain/internal/health/Problems"
import { english } from "@rookery/domain/internal/words/Words"
import { ProblemStore } from "@rookery/store/internal/health/ProblemStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as CommandPrefix from "../admin/CommandPrefix.ts"
import * as AllChecks from "../health/AllChecks.ts"
import type { Check } from "../health/Check.ts"
import * as CommandLine from "../programs/CommandLine.ts"
import { type Finding, type Group, ok, skipped, warning } from "./Check.ts"
import * as PostgresChecks from "./PostgresChecks.ts"

/** `rookery` is what comes before a subcommand, so that the advice works when it is pasted. */
const findingOf = (rookery: string, { fine }: Check, problems: ReadonlyArray<Problems.Problem>): Finding => {
  const bySubject = new Map(problems.filter(({ isTentative }) => isTentative !== true).map((one) => [one.subject, one]))
  const described = [...bySubject.values()].map((problem) => Problems.describe(problem, english))
  const all = (part: "advice" | "text"): string => [...new Set(described.map((one) => one[part]))].join(" ")
  const advice = all("advice").replaceAll("“rookery backup”", "“rookery backup rookery.backup”").replaceAll(
    "“rookery ",
    () => `“${rookery} `
  )
  return described.length === 0 ? ok(fine) : warning(all("text"), advice)
}

const notServed = skipped("no server is running")

/** The servers may see what this command does not, such as the disks of other machines. */
const withDatabase = Effect.fnUntraced(function*(rookery: string, check: Check) {
  const sql = yield* SqlClient.SqlClient
  const [isMigrated] = yield* sql`SELECT WHERE to_regclass('problems') IS NOT NULL`
  if (isMigrated === undefined) {
    return check.needs === "nothing"
      ? findingOf(rookery, check, yield* check.run)
      : skipped("the database is not migrated yet")
  }
  if (check.needs === "server" && !(yield* PostgresChecks.isServed)) return notServed
  const saved = (yield* (yield* ProblemStore.make).open).filter((problem) => problem.check === check.name)
  return findingOf(rookery, check, check.needs === "server" ? saved : [...saved, ...(yield* check.run)])
})

/** Without `postgresUrl`, the embedded database is stopped. */
export const make = (configuration: Configuration, postgresUrl: string | undefined): Group =>
  AllChecks.of(configuration, { kind: "doctor" }).flatMap((check): Group => {
    const rookery = CommandPrefix.inSameTerminal(configuration) + CommandLine.rookery
    const named = { name: check.title, advise: () => "correct what the other checks have found" }
    const alone = check.needs === "nothing"
      ? Effect.map(check.run, (found) => findingOf(rookery, check, found))
      : undefined
    if (postgresUrl === undefined) return alone === undefined ? [] : [{ ...named, run: alone }]
    const run = PostgresChecks.on(postgresUrl, withDatabase(rookery, check))
    // A full disk may be the reason why Postgres does not answer, which its own checks report.
    if (alone !== undefined) return [{ ...named, run: Effect.catch(Effect.timeout(run, 2_000), () => alone) }]
    return [{ ...named, run, needs: ["Postgres schema"] }]
  })
