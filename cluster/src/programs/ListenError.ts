/** Explains why a server cannot listen on its address, and which setting to change. */
import { reasonOf } from "@rookery/observe/ReasonOf"
import { Data } from "effect"

export class CannotListen extends Data.TaggedError("CannotListen")<{
  readonly host: string
  readonly port: number
  /** Names of the settings for this address, such as `HOST` and `PORT`. */
  readonly settings: { readonly host: string; readonly port: string }
  readonly error: unknown
}> {
  override get message(): string {
    const { error, host, port, settings } = this
    const place = `${host.includes(":") ? `[${host}]` : host}:${port}`
    const names = `(${settings.host}, ${settings.port})`
    switch (codeOf(error)) {
      case "EADDRINUSE":
        return `${place} is taken by another program ${names}: stop that one, or choose another port, such as ${settings.port}=${
          port < 65_535 ? port + 1 : port - 1
        }`
      case "EACCES":
        return `this user may not listen on ${place} ${names}: choose a port from 1024 on, such as ${settings.port}=${
          port + 8_000
        }`
      case "EADDRNOTAVAIL":
      case "ENOTFOUND":
      case "EAI_AGAIN":
        return `${host} is not an address of this machine ${names}: correct ${settings.host}`
      default:
        return `cannot listen on ${place} ${names}: ${reasonOf(error)}`
    }
  }
}

/** The system's error code, such as `EADDRINUSE`, of the error or of its cause. */
const codeOf = (error: unknown): unknown => {
  if (!(error instanceof Error)) return undefined
  return "code" in error ? error.code : codeOf(error.cause)
}
