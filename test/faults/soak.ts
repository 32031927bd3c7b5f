/**
 * Causes random faults in a real cluster under load, and compares it with the oracle until the time is over:
 *
 *   npm run soak -- --minutes 60 [--seed N] [--only Postgres]
 *
 * With several datacenters in one process. Links are cut, and their real NATS servers restart and lose data:
 *
 *   npm run soak -- --datacenters 3 --minutes 60 [--seed N]
 *
 * With several datacenters as processes, using only HTTP. Links are cut, and processes are killed and stopped:
 *
 *   npm run soak -- --datacenters 3 --processes --minutes 60 [--seed N]
 *
 * One pass through failovers of a real Patroni group:
 *
 *   npm run soak -- --patroni [--only frozen]
 *
 * Ends with exit code 1 at the first violated promise. It prints a command that repeats the round, and the output of
 * the members.
 */
import { ensureServers } from "@rookery/cluster/servers/Debian"
import * as EmbeddedPostgres from "@rookery/cluster/servers/EmbeddedPostgres"
import { UNSAFE_BUT_FAST } from "@rookery/cluster/servers/LocalServers"
import * as Replay from "@rookery/testkit/Replay"
import * as Seeded from "@rookery/testkit/Seeded"
import { Cause, Effect, References } from "effect"
import { join } from "node:path"
import { parseArgs } from "node:util"
import * as OverNats from "../datacenters/inProcess/OverNats.ts"
import * as Soak from "../datacenters/processes/Soak.ts"
import { deliveryFaults } from "./DeliveryFaults.ts"
import { env, faults as processFaults } from "./Faults.ts"
import * as Fixture from "./Fixture.ts"
import { killDuringFanout, prepare, type Stage, warm } from "./KillDuringFanout.ts"
import * as Failovers from "./patroni/Failovers.ts"
import { underFault } from "./Round.ts"

const faults = { ...processFaults, ...deliveryFaults }
const minutesDefault = 10
const crowdSize = 10_000
const killShare = 0.2
const inProcessRoundMillis = 60_000

const usage = `npm run soak -- [--minutes N] [--seed N] [--only TEXT] [--datacenters N [--processes]]
npm run soak -- --patroni [--only TEXT]

  --minutes      duration (${minutesDefault})
  --seed         seed of the first round (random)
  --only         only faults under load whose names contain this text; with one datacenter only
  --datacenters  number of datacenters, all in one process (a real cluster without them)
  --processes    complete datacenters with two runners and two fronts each, tested only over HTTP
  --patroni      one pass through failovers of Postgres with Patroni, in about three minutes`

const refuse = (message: string): never => {
  console.error(message)
  return process.exit(2)
}

const readArguments = () => {
  const text = { type: "string" } as const
  try {
    const [flag, help] = [{ type: "boolean" }, { type: "boolean", short: "h" }] as const
    const options = { minutes: text, seed: text, only: text, datacenters: text, processes: flag, patroni: flag, help }
    return parseArgs({ options }).values
  } catch (cause) {
    return refuse(`${cause instanceof Error ? cause.message : String(cause)}\n\n${usage}`)
  }
}

const values = readArguments()
if (values.help === true) {
  console.log(usage)
  process.exit(0)
}

const numberOf = (name: string, text: string | undefined, fallback: number): number => {
  if (text === undefined) return fallback
  const value = Number(text)
  if (Number.isFinite(value) && value > 0) return value
  return refuse(`--${name} is "${text}"; it must be a number above 0`)
}

const minutes = numberOf("minutes", values.minutes, minutesDefault)
const seed = Math.floor(numberOf("seed", values.seed, Math.random() * 0x1_0000_0000))

const say = (text: string): void => console.log(`${new Date().toISOString()} ${text}`)

const { only } = values
const isPatroni = values.patroni === true
const allNames = Object.keys(isPatroni ? Failovers.faults : faults)
const names = allNames.filter((name) => only === undefined || name.toLowerCase().includes(only.toLowerCase()))
if (names.length === 0) {
  refuse(`--only is "${only}"; there are ${allNames.map((name) => `"${name}"`).join(", ")}`)
}

/** Returns the command that starts with the round of this seed. */
const commandOf = (seed: number): string =>
  [
    "npm run soak --",
    ...(["only", "datacenters"] as const).flatMap((name) =>
      values[name] === undefined ? [] : [`--${name} ${values[name]}`]
    ),
    ...(values.processes === true ? ["--processes"] : []),
    `--seed ${seed}`
  ].join(" ")

const replayOf = (n: number): Replay.Replay => ({ seed: seed + n, again: commandOf(seed + n) })

/** Runs one round: a kill during fan-outs to many followers, or a random fault under load. */
const round = (fixture: Fixture.Fixture, stage: Stage, n: number) =>
  Effect.gen(function*() {
    const random = Seeded.make(seed + n)
    if (random.chance(killShare) && only === undefined) {
      const whose = random.pick(["own", "other"] as const)
      const killed = killDuringFanout(fixture, stage, whose)
      const { doneMillis, millis, open } = yield* Replay.nameSeedOnFailure(
        replayOf(n),
        killed,
        () => `${whose} runner killed in fan-outs`
      )
      return say(
        `round ${n}: ${whose} runner killed in ${open} fan-outs, served again after ${
          Math.round(millis)
        } ms, all finished after ${Math.round(doneMillis)} ms`
      )
    }
    const name = random.pick(names)
    const millis = 4_000 + random.int(12_000)
    const report = yield* underFault(fixture, { run: `round${n}`, replay: replayOf(n), millis, fault: faults[name]! })
    say(`round ${n}: ${name}; ${report.operations} operations, retries ${JSON.stringify(report.retries)}`)
  })

const soak = Fixture.withFixture(env, (fixture) =>
  Effect.gen(function*() {
    const until = Date.now() + minutes * 60_000
    const stage = yield* prepare("crowd", crowdSize)
    yield* Effect.forEach([1, 2, 3], () => fixture.startRunner(), { concurrency: "unbounded" })
    yield* Effect.all([fixture.startFront(), fixture.startFront()], { concurrency: 2 })
    yield* warm(stage)
    let n = 0
    while (Date.now() < until) yield* round(fixture, stage, n++)
    say(`${n} rounds, no promise violated`)
  }))

/** Runs rounds with several datacenters in this process. Each has new databases and another seed. */
const inProcessSoak = (datacenters: number) =>
  Effect.gen(function*() {
    const until = Date.now() + minutes * 60_000
    const folder = yield* OverNats.temporaryFolder
    const postgres = yield* EmbeddedPostgres.start({ folder: join(folder, "postgres"), settings: UNSAFE_BUT_FAST })
    let n = 0
    for (; Date.now() < until; n++) {
      const { agreedMillis, checks, disturbances, operations } = yield* OverNats.round({
        postgresUrl: postgres.url,
        replay: replayOf(n),
        millis: Math.min(inProcessRoundMillis, minutes * 60_000),
        datacenters
      })
      say(
        `round ${n}: ${operations} operations, ${
          JSON.stringify(disturbances)
        }; ${checks} checks, all agreed within ${agreedMillis} ms of the repair`
      )
    }
    say(`${n} rounds, no promise violated`)
  }).pipe(Effect.provideService(References.MinimumLogLevel, "Error"))

const datacenters = Math.floor(numberOf("datacenters", values.datacenters, 1))

const processesSoak = Effect.gen(function*() {
  const folder = yield* OverNats.temporaryFolder
  yield* ensureServers(["redis-server", "nats-server"], say)
  yield* Soak.soak({ folder, datacenters, seed, commandOf, millis: minutes * 60_000, say })
}).pipe(Effect.provideService(References.MinimumLogLevel, "Error"))

if (only !== undefined && datacenters > 1) refuse("--only cannot be used with --datacenters")
if (values.processes === true && datacenters < 2) refuse("--processes needs --datacenters 2 or more")
if (isPatroni && [values.minutes, values.seed, values.datacenters].some((value) => value !== undefined)) {
  refuse("--patroni runs one fixed pass, and can be used only with --only")
}
const several = Effect.suspend(() => values.processes === true ? processesSoak : inProcessSoak(datacenters))
const rounds: Effect.Effect<void, unknown> = datacenters > 1 ? Effect.scoped(several) : soak
const chosen: Effect.Effect<void, unknown> = isPatroni ? Failovers.pass(names, say) : rounds

const program = chosen.pipe(
  Effect.catchCause((cause) =>
    Effect.sync(() => {
      console.error(`the soak with ${isPatroni ? "--patroni" : `--seed ${seed}`} failed:\n${Cause.pretty(cause)}`)
      process.exitCode = 1
    })
  )
)

const stop = new AbortController()
for (const signal of ["SIGINT", "SIGTERM"] as const) process.once(signal, () => stop.abort())
say(isPatroni ? "soak with Patroni" : `soak for ${minutes} min, seed ${seed}`)
await Effect.runPromiseExit(program, { signal: stop.signal })
