/** Runs a program with limits. It ends when its caller is interrupted, and also when this process is killed. */
import { Effect } from "effect"
import { spawn } from "node:child_process"
import { open } from "node:fs/promises"
import { createInterface } from "node:readline"

export interface Run {
  readonly command: ReadonlyArray<string>
  readonly env: Readonly<Record<string, string>>
  /** A file that the program finds open as `inputPath`. */
  readonly input: string
  readonly niceness: number
  /** Linux enforces it; macOS does not. */
  readonly megabytesMax: number
  /** For each file that it writes. */
  readonly fileBytesMax: number
  /** Gets the lines of the standard output as they come, for output of any length. */
  readonly onLine?: ((line: string) => void) | undefined
}

export interface Ended {
  /** As in a shell: 128 and more for signals. */
  readonly status: number
  /** Its start. */
  readonly stdout: Buffer
  /** Its end, which says why the program stopped. */
  readonly stderr: string
}

export const inputPath = "/dev/fd/3"

const stdoutBytesMax = 4 * 1024 * 1024
const stderrLengthMax = 16 * 1024

/**
 * Only a shell can set limits for a child of Node. The program's arguments are the shell's, so they are never parsed.
 * The second job waits for the end of the shell's input, which only this process holds open. If the machine runs out of
 * memory, Linux kills the program before the server or its database.
 */
const script = `
ulimit -c 0; ulimit -d "$1"; ulimit -f "$2"; shift 2
{ echo 1000 >/proc/self/oom_score_adj; } 2>/dev/null
exec 9<&0
nice -n "$@" 9<&- & program=$!
(read -r _ <&9; kill -9 $program) >/dev/null 2>&1 & watcher=$!
wait $program; status=$?
kill -9 $watcher 2>/dev/null
exit $status`

const collect = (stream: NodeJS.ReadableStream, bytesMax: number): () => Buffer => {
  const pieces: Array<Buffer> = []
  let size = 0
  stream.on("data", (piece: Buffer) => {
    if (size < bytesMax) pieces.push(piece)
    size += piece.length
  })
  return () => Buffer.concat(pieces)
}

const start = (options: Run, descriptor: number): Effect.Effect<Ended> =>
  Effect.callback((resume) => {
    const { command, env, fileBytesMax, megabytesMax, niceness, onLine } = options
    const limits = [megabytesMax * 1_024, Math.ceil(fileBytesMax / 512), niceness].map(String)
    const child = spawn("/bin/sh", ["-c", script, "sh", ...limits, ...command], {
      env,
      stdio: ["pipe", "pipe", "pipe", descriptor]
    })
    child.once("error", (error) => resume(Effect.die(error)))
    const stdout = collect(child.stdout!, onLine === undefined ? stdoutBytesMax : 0)
    if (onLine !== undefined) createInterface(child.stdout!).on("line", onLine)
    let stderr = ""
    child.stderr!.setEncoding("utf8").on("data", (text: string) => stderr = (stderr + text).slice(-stderrLengthMax))
    const closed = new Promise<number | null>((resolve) => child.once("close", resolve))
    void closed.then((status) => resume(Effect.succeed({ status: status ?? 137, stdout: stdout(), stderr })))
    return Effect.promise(async () => {
      child.stdin!.destroy()
      await closed
    })
  })

export const run = (options: Run): Effect.Effect<Ended> =>
  Effect.acquireUseRelease(
    Effect.promise(() => open(options.input)),
    ({ fd }) => start(options, fd),
    (file) => Effect.promise(() => file.close())
  )
