/**
 * Sets up logging: readable lines on a terminal, and one JSON object per line elsewhere. Only programs provide `layer`.
 * The message of a line is one of `names`, and its details are annotations:
 * `Effect.logWarning(Logs.names.busLost).pipe(Effect.annotateLogs({ reason }))`.
 */
import { Layer, Logger, References } from "effect"
import * as LogLines from "./LogLines.ts"
import * as Outages from "./Outages.ts"

export const formats = ["auto", "pretty", "json"] as const
export type Format = (typeof formats)[number]

/** Log levels. `All` logs everything, `None` nothing. */
export const levels = ["All", "Trace", "Debug", "Info", "Warn", "Error", "Fatal", "None"] as const
export type Level = (typeof levels)[number]

export interface LogOptions {
  /** `auto` is `pretty` on a terminal and `json` elsewhere. */
  readonly format: Format
  readonly level: Level
  readonly isTerminal: boolean
  /** Chooses lines of the level Info that are left out, by their message and the details after it. */
  readonly hides?: ((text: string) => boolean) | undefined
}

/** Whether a person reads the lines. */
export const isPretty = (options: LogOptions): boolean =>
  options.format === "pretty" || (options.format === "auto" && options.isTerminal)

const textOf = ({ fiber, message }: Logger.Options<unknown>): string =>
  [message, ...Object.values(fiber.getRef(References.CurrentLogAnnotations))].map(String).join(" ")

/** Leaves out errors that a known outage explains. The outage itself is logged separately. */
const unlessHeldBack = (options: LogOptions, logger: Logger.Logger<unknown, void>): Logger.Logger<unknown, void> =>
  Logger.make((line) => {
    if (line.logLevel === "Info" && options.hides?.(textOf(line)) === true) return
    const isProblem = line.logLevel === "Warn" || line.logLevel === "Error"
    if (!isProblem || !Outages.holdsBack(line.cause, line.message)) logger.log(line)
  })

/** Replaces the default loggers and sets the minimum log level. */
export const layer = (options: LogOptions): Layer.Layer<never> =>
  Layer.mergeAll(
    Logger.layer([
      unlessHeldBack(
        options,
        Logger.withConsoleLog(Logger.make(isPretty(options) ? LogLines.pretty(options.isTerminal) : LogLines.json))
      )
    ]),
    Layer.succeed(References.MinimumLogLevel, options.level)
  )

/** Messages of log lines. Operators search for them, so rarely change one, and update `docs` then. */
export const names = {
  starting: "starting",
  ready: "ready",
  stopping: "stopping",
  webAppBuilding: "building the web app; this takes a few seconds",
  webAppMissing: "the web app cannot be served; the API works without it",
  stopped: "stopped",
  dependencyRetry: "a dependency does not answer yet",
  dependencyLost: "a dependency is gone",
  dependencyAway: "a dependency is still gone",
  dependencyStumbled: "a connection to a dependency broke and was restored",
  dependencySlow: "a dependency is slow; this process works without it",
  dependencyFast: "a dependency is fast again",
  runnerUnreachable: "a runner does not answer this front but keeps its shards; check the network between them",
  dependencyBack: "a dependency answers again",
  replicaUnused: "a read replica takes no reads",
  replicaBack: "a read replica takes reads again",
  replicaReadFailed: "a read failed on a replica and starts again on the primary",
  serverEnded: "a child server ended by itself and is restarted",
  serverRestarted: "a child server was restarted",
  serverSlow: "a child server is still starting",
  leaseAcquired: "machine lease acquired",
  leaseLost: "machine lease lost",
  leaseBlockFull: "all machine ids of this datacenter are leased",
  leaseRenewalFailed: "machine lease not renewed",
  memberEnded: "a member of the cluster ended; cached posts are revalidated step by step",
  runnerGone: "a runner is gone; others take its shards",
  runnerSilent: "a runner does not answer; others take its shards when its locks expire",
  runnerBack: "a runner answers again",
  memberRefused: "a connection between members was closed: the peer did not prove the cluster's secret",
  busLost: "messages on the bus may have been lost",
  busMessageBroken: "a message on the bus could not be read",
  linkLost: "another datacenter does not answer",
  linkBack: "another datacenter answers again",
  linkBroken: "the NATS stream of this datacenter could not be maintained",
  linkRefused: "a message of another datacenter was refused",
  processPaused: "the process was paused",
  fanoutFailed: "fan-out failed and will be repeated",
  outboxSwept: "abandoned outbox rows are processed again",
  importSeen: "an import was found; caches are reloaded",
  modeChanged: "fan-out mode changed",
  graphComputed: "influence and communities were computed",
  graphReplaced: "another process computes influence and communities now",
  graphFailed: "influence and communities could not be computed",
  snapshotFailed: "timeline snapshot failed",
  jobFailed: "a background job failed; trying again",
  jobBack: "a background job works again",
  handlerDied: "a handler died",
  tracesLost: "traces cannot be sent; check OTEL_EXPORTER_OTLP_ENDPOINT and the collector",
  tracesBack: "traces are sent again",
  request: "request",
  requestFailed: "a request failed",
  requestSlow: "a request was slow",
  savingWork: "the front saves work with older and simpler answers",
  overloaded: "the front is overloaded and refuses some requests",
  overloadFalls: "the front is less overloaded",
  cacheDiffers: "a cached entry differs from the database",
  homeDiffers: "a home timeline differs from the database",
  proxyNotTrusted: "an address is over a limit, and may be a proxy: if it is yours, name it in TRUSTED_PROXIES",
  loggedIn: "somebody logged in",
  logInFailed: "a log-in failed",
  logInMethodChanged: "somebody changed how they log in",
  mailFailed: "a mail could not be sent; trying again",
  mailPaused: "the mail server takes no mail; sending pauses",
  mailBack: "the mail server takes mail again",
  mailUnanswered: "the mail server got a mail but did not answer; it is not sent again",
  mailLost: "a mail could not be sent, and nobody will try again",
  catchUpFailed: "missed live events could not be loaded",
  streamsNotHandedOver: "streams could not be handed over; their clients miss events until they reconnect",
  liveEventDelayed: "a live event could not be loaded; trying again",
  streamDropped: "a client's stream was closed"
} as const
