/**
 * `node scripts/src/checkRegexes.ts [--save]`: finds regular expressions that are very slow for some texts (ReDoS).
 *
 * Judging a pattern can take seconds, so `regexes/linear.txt` has the digests of those that were found linear. A new or
 * changed pattern is judged in every run, until `--save` writes that file again.
 */
import { readFile, writeFile } from "node:fs/promises"
import { fileURLToPath } from "node:url"
import { readProject } from "./imports/Check.ts"
import { checkRegexes } from "./regexes/Check.ts"

const saved = new URL("./regexes/linear.txt", import.meta.url)
const known = new Set((await readFile(saved, "utf8")).split("\n"))
const files = await readProject(fileURLToPath(new URL("../..", import.meta.url)))
const { linear, patterns, problems } = await checkRegexes(files, known)
if (process.argv.includes("--save")) await writeFile(saved, `${linear.join("\n")}\n`)
for (const problem of problems) console.error(problem)
console.log(`${patterns} regular expressions, ${problems.length} that can be very slow`)
process.exitCode = problems.length === 0 ? 0 : 1
