/** `node scripts/src/checkRegexes.ts`: finds regular expressions that are very slow for some texts (ReDoS). */
import { fileURLToPath } from "node:url"
import { readProject } from "./imports/Check.ts"
import { checkRegexes } from "./regexes/Check.ts"

const { patterns, problems } = await checkRegexes(await readProject(fileURLToPath(new URL("../..", import.meta.url))))
for (const problem of problems) console.error(problem)
console.log(`${patterns} regular expressions, ${problems.length} that can be very slow`)
process.exitCode = problems.length === 0 ? 0 : 1
