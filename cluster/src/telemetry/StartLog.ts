/** In a terminal, `rookery start` hides the log lines that every start has, so that its message stands out. */
import type { Configuration } from "@rookery/config/Load"
import * as Logs from "@rookery/observe/Logs"
import { isatty } from "node:tty"

export const withoutFfmpeg = "video and audio are accepted only if they need no conversion"

/** Lines that explain a wait, such as a migration or the build of the web app, are not routine. */
const routine = [Logs.names.starting, Logs.names.leaseAcquired, Logs.names.ready]

/** Many servers have no ffmpeg. One that is there and does not work is worth a line. */
const isWithoutFfmpeg = (text: string): boolean =>
  text.startsWith(withoutFfmpeg) && text.includes("ffmpeg was not found")

let isStarting = true

/** From now on nothing is hidden, also if a child process starts again. */
export const end = (): void => void (isStarting = false)

/** `text` is the message of a line, which its details may follow. */
export const hides = ({ given, logFormat }: Configuration, text: string): boolean =>
  isStarting && isatty(1) && logFormat !== "json" && !given.has("logLevel") &&
  (routine.some((message) => `${text} `.startsWith(`${message} `)) ||
    (!given.has("ffmpegPath") && isWithoutFfmpeg(text)))
