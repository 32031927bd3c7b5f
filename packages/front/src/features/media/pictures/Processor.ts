/**
 * Checks whether this processor can run the image library. sharp's binary for Linux on x64 needs x86-64-v2. Without it,
 * loading sharp can end the process with SIGILL, so this check must come first.
 */
import { existsSync, readFileSync } from "node:fs"
import { createRequire } from "node:module"
import { join } from "node:path"

/** What x86-64-v2 adds, by the names in `/proc/cpuinfo`. */
const needed = ["cx16", "lahf_lm", "popcnt", "pni", "ssse3", "sse4_1", "sse4_2"]

/** Returns the needed features that a text of `/proc/cpuinfo` lacks. None if it lists no features at all. */
export const missingIn = (cpuinfo: string): ReadonlyArray<string> => {
  const flags = cpuinfo.split("\n").find((line) => line.startsWith("flags"))?.split(/\s/)
  return flags === undefined ? [] : needed.filter((flag) => !flags.includes(flag))
}

/** A WebAssembly module with one function that has a local vector. V8 accepts vectors only with SSE4.1. */
const withVector = Buffer.from("0061736d01000000010401600000030201000a06010401017b0b", "hex")

const missingFeatures = (): ReadonlyArray<string> => {
  const listed = missingIn(existsSync("/proc/cpuinfo") ? readFileSync("/proc/cpuinfo", "latin1") : "")
  // Emulators show the file of the real machine, but V8 asks the processor. With `--jitless` it has no WebAssembly.
  const { WebAssembly } = globalThis as { WebAssembly?: { validate(module: Uint8Array): boolean } }
  return listed.length === 0 && WebAssembly?.validate(withVector) === false ? ["sse4_1"] : listed
}

/** sharp prefers a binary that was compiled on this machine. */
const isBuiltHere = (): boolean =>
  existsSync(join(createRequire(import.meta.url).resolve("sharp"), "../../src/build/Release"))

let missing: ReadonlyArray<string> | undefined

/** Returns why pictures cannot be processed here and what to do, for operators. Undefined if they can. */
export const problem = (): string | undefined => {
  missing ??= process.platform === "linux" && process.arch === "x64" ? missingFeatures() : []
  if (missing.length === 0 || isBuiltHere()) return undefined
  return `pictures need a processor with x86-64-v2, and this one lacks ${missing.join(", ")}. ` +
    "In a virtual machine, choose the CPU type host or x86-64-v2 instead of kvm64 or qemu64"
}
