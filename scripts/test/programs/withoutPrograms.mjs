// Loaded before a program with `--import`. Hides the programs in HIDDEN_PROGRAMS, so that `findBinary` does not find
// them.
import fs from "node:fs"
import { syncBuiltinESMExports } from "node:module"
import { basename } from "node:path"

const hidden = new Set((process.env.HIDDEN_PROGRAMS ?? "").split(" "))
const { accessSync } = fs
fs.accessSync = (path, mode) => {
  if (hidden.has(basename(path))) throw new Error(`${path} is hidden`)
  accessSync(path, mode)
}
syncBuiltinESMExports()
