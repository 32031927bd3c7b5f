/** `node scripts/src/checkImports.ts`: finds imports that break the rules in `imports/Rules.ts`. */
import { fileURLToPath } from "node:url"
import { checkProject } from "./imports/Check.ts"

const root = fileURLToPath(new URL("../..", import.meta.url))
const { files, problems } = await checkProject(root)
for (const problem of problems) console.error(problem)
console.log(`${files} files, ${problems.length} problems with imports`)
process.exitCode = problems.length === 0 ? 0 : 1
