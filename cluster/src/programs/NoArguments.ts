/** Rejects arguments of programs that only read settings. Ignoring them would hide mistakes. */

/**
 * Prints the usage and ends the process if there is any argument. The exit code is 0 for a request for help and 2 for
 * anything else.
 */
export const refuseArguments = (usage: string): void => {
  const [first] = process.argv.slice(2)
  if (first === undefined) return
  if (first === "--help" || first === "-h") {
    console.log(usage)
    process.exit(0)
  }
  console.error(`"${first}" is not understood\n\n${usage}`)
  process.exit(2)
}
