/**
 * The entry of the npm package's bundle. A plain `rookery start` skips the parser of arguments, which takes a while to
 * load.
 */
const isPlainStart = process.argv.length === 3 && process.argv[2] === "start"

if (isPlainStart) {
  process.argv.pop()
  void import("./singleProcess.ts")
} else {
  void import("./rookery.ts")
}
