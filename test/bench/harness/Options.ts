/** The command line of `npm run bench`. */
import { join } from "node:path"
import type { Bench, BenchOptions } from "./Bench.ts"

/** The command line is invalid. */
export class UsageError extends Error {}

const common: Readonly<Record<string, string>> = {
  "--scale": "amount of work; the goals apply to 1 (1)",
  "--seconds": "length of each measured part (20)",
  "--seed": "seed of the random numbers (1)",
  "--out": "folder for JSON and SVG (bench-results)",
  "--profile": "also write a CPU profile of every process"
}

export const help = (benches: ReadonlyArray<Bench>): string => {
  const row = ([name, meaning]: readonly [string, string]) => `  ${name.padEnd(22)} ${meaning}`
  const own = benches.flatMap((bench) => [
    row([bench.name, bench.about]),
    ...Object.entries(bench.options).map(([name, meaning]) => row([`  --${name}`, meaning]))
  ])
  return [
    "npm run bench -- NAME [options]",
    "",
    "Benches:",
    ...own,
    "",
    "Options of all benches:",
    ...Object.entries(common).map(row)
  ].join("\n")
}

const number = (name: string, text: string, isWhole: boolean): number => {
  const value = Number(text)
  if (!(value > 0) || (isWhole && !Number.isInteger(value))) {
    throw new UsageError(`${name} must be a ${isWhole ? "whole " : ""}number above 0, not "${text}"`)
  }
  return value
}

/** Parses the arguments after the bench's name. Throws `UsageError`. */
export const parse = (bench: Bench, args: ReadonlyArray<string>, root: string): BenchOptions => {
  const values = new Map<string, string>()
  for (let i = 0; i < args.length; i++) {
    const name = args[i]!
    if (name === "--profile") {
      values.set(name, "yes")
      continue
    }
    if (!Object.hasOwn(common, name) && !Object.hasOwn(bench.options, name.replace(/^--/, ""))) {
      throw new UsageError(`${bench.name} has no option ${name}`)
    }
    const value = args[++i]
    if (value === undefined) throw new UsageError(`${name} needs a value`)
    values.set(name, value)
  }
  const more = [...values].filter(([name]) => !Object.hasOwn(common, name))
  return {
    scale: number("--scale", values.get("--scale") ?? "1", false),
    seconds: number("--seconds", values.get("--seconds") ?? "20", false),
    seed: number("--seed", values.get("--seed") ?? "1", true),
    out: values.get("--out") ?? join(root, "bench-results"),
    isProfiled: values.has("--profile"),
    more: new Map(more.map(([name, value]) => [name.replace(/^--/, ""), value]))
  }
}
