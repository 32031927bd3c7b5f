/**
 * The process of fuzz.slow.test.ts. Its arguments are a seed and the number of random cases for each parser. It prints
 * each case before it runs, so the last line names one that hangs or kills the process.
 */
import * as Seeded from "@rookery/testkit/Seeded"
import { writeSync } from "node:fs"
import { type FileParser, fileParsers } from "./FileParsers.ts"
import { hostileTexts } from "./HostileTexts.ts"
import { inflated, mutated } from "./Mutations.ts"
import { parsers } from "./Parsers.ts"

/** CPU time of all threads for one case. */
const millisMax = 5_000
/** Resident memory of this process, which has about 250 MB without any input. */
const megabytesMax = 600

const [seed, cases] = process.argv.slice(2).map(Number) as [number, number]

const print = (line: string): void => void writeSync(1, `${line}\n`)

const fail = (problem: string): never => {
  print(problem)
  return process.exit(1)
}

/** Returns whether the parser accepted the input. */
const attempt = async ({ name, read, refusals = [] }: FileParser, which: string, bytes: Buffer): Promise<boolean> => {
  print(`${name}: ${which}`)
  const before = process.cpuUsage()
  let isAccepted = true
  try {
    await read(bytes)
  } catch (error) {
    if (!refusals.includes(error._tag ?? error.constructor.name)) fail(`${error.stack}`)
    isAccepted = false
  }
  const { system, user } = process.cpuUsage(before)
  const [millis, megabytes] = [(system + user) / 1_000, process.resourceUsage().maxRSS / 1_024]
  if (millis > millisMax || megabytes > megabytesMax) {
    fail(`${bytes.length} bytes took ${millis} ms and ${megabytes} MB`)
  }
  return isAccepted
}

const fuzz = async (parser: FileParser): Promise<void> => {
  const random = Seeded.make(seed)
  for (let n = 0; n < cases; n++) {
    await attempt(parser, `case ${n}`, mutated(random, random.pick(parser.samples)).subarray(0, parser.bytesMax))
  }
}

for (const parser of fileParsers) {
  if (!await attempt(parser, "the first sample", Buffer.concat(parser.samples[0]!))) fail("it is refused")
  for (const [n, sample] of parser.samples.entries()) {
    for (const part of sample.keys()) {
      await attempt(parser, `sample ${n}, filled with part ${part}`, inflated(sample, part, parser.bytesMax))
      // The inputs themselves must not pile up.
      globalThis.gc!({ type: "minor" })
    }
  }
  await fuzz(parser)
}

const texts = Object.values(hostileTexts).map((text) => [Buffer.from(text(200))])
for (const { lengthMax, name, read } of parsers) {
  await fuzz({ name, bytesMax: lengthMax, samples: texts, read: (bytes) => read(bytes.toString()) })
}
