/**
 * Notices a child process that no longer runs its event loop. The kernel still accepts connections for it, so the clients
 * of a frozen front would wait for good while the other fronts are idle.
 */
import { Effect } from "effect"
import { get } from "node:http"
import type { MemberProcess } from "./MemberProcess.ts"

/** A busy process answers late, and is not frozen. Probes are counted, so a pause of the whole machine costs only one. */
const PROBES = 5
const PAUSE_MS = 1_000

/** False only if nothing happens in time. A connection that is refused or dropped is no sign of freezing. */
const answers = (opsUrl: string, limitMillis: number): Effect.Effect<boolean> =>
  Effect.callback<boolean>((resume, signal) => {
    const done = () => resume(Effect.succeed(true))
    get(`${opsUrl}/health`, { agent: false, signal }, (response) => response.resume().once("close", done))
      .on("error", done)
  }).pipe(Effect.timeoutOrElse({ duration: limitMillis, orElse: () => Effect.succeed(false) }))

/** Returns a replacement for `member.exited`, which also kills the member once it has been silent for `limitMillis`. */
export const watch = Effect.fnUntraced(function*(member: MemberProcess, opsUrl: string, limitMillis: number) {
  const probe = answers(opsUrl, limitMillis / PROBES)
  // A firewall that drops the probes must not get a working member killed.
  let hasAnswered = yield* probe
  const untilFrozen = Effect.gen(function*() {
    for (let missed = 0; missed < PROBES;) {
      if (missed === 0) yield* Effect.sleep(PAUSE_MS)
      const isAnswer = yield* probe
      hasAnswered ||= isAnswer
      missed = isAnswer || !hasAnswered ? 0 : missed + 1
    }
    return undefined
  })
  return Effect.flatMap(
    Effect.raceFirst(member.exited, untilFrozen),
    (how) =>
      how === undefined
        ? Effect.as(member.kill("SIGKILL"), `frozen for ${limitMillis / 1_000} s, and killed`)
        : Effect.succeed(how)
  )
})
