/** Notices a WebSocket that has died without closing. Browsers hide the protocol's own pings from scripts. */

const quietMillis = 30_000
const replyMillisMax = 10_000

/** Calls `onDead` if a quiet socket does not reply, or never opens. Any message counts. */
export const watchSilence = (socket: WebSocket, signal: AbortSignal, onDead: () => void): void => {
  let timer: ReturnType<typeof setTimeout> | undefined
  const ping = (): void => {
    if (socket.readyState === WebSocket.OPEN) socket.send(JSON.stringify({ type: "ping" }))
    timer = setTimeout(onDead, replyMillisMax)
  }
  const restart = (): void => {
    clearTimeout(timer)
    timer = setTimeout(ping, quietMillis)
  }
  for (const name of ["open", "message"]) socket.addEventListener(name, restart, { signal })
  signal.addEventListener("abort", () => clearTimeout(timer))
  restart()
}
