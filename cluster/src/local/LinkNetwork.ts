/** Simulates the network between datacenters on one machine: latency, packet loss and cuts. */
import type { Effect, Scope } from "effect"
import * as LinkFlow from "../servers/LinkFlow.ts"
import * as LinkProxy from "../servers/LinkProxy.ts"

export interface LinkNetwork {
  readonly datacenters: ReadonlyArray<string>
  /** Stops all traffic from `from` to `to`, and also the other direction unless `oneWay` is set. */
  readonly cut: (from: string, to: string, oneWay?: boolean) => void
  /** Restores both directions. Delayed data continues. */
  readonly heal: (one: string, other: string) => void
  readonly isCut: (from: string, to: string) => boolean
  /** Applies to both directions between all datacenters from now on. */
  readonly setConditions: (conditions: { readonly latencyMillis?: number; readonly loss?: number }) => void
  /** Starts the proxy through which `from` reaches a service of `to`. Calls `target` for each connection. */
  readonly proxy: (
    from: string,
    to: string,
    target: LinkProxy.Options["target"]
  ) => Effect.Effect<LinkProxy.LinkProxy, Error, Scope.Scope>
}

export interface Options {
  readonly datacenters: ReadonlyArray<string>
  /** One way, in milliseconds. Default: 0. */
  readonly latencyMillis?: number | undefined
  /** Share of lost packets, 0…1. Default: 0. */
  readonly loss?: number | undefined
  readonly random?: (() => number) | undefined
}

export const make = (options: Options): LinkNetwork => {
  const { datacenters, latencyMillis = 0, loss = 0, random } = options
  const directions = new Map(
    datacenters.flatMap((from) =>
      datacenters.filter((to) => to !== from).map((to) =>
        [`${from}>${to}`, LinkFlow.makeDirection(latencyMillis, loss)] as const
      )
    )
  )
  const directionOf = (from: string, to: string): LinkFlow.LinkDirection => {
    const found = directions.get(`${from}>${to}`)
    if (found === undefined) throw new RangeError(`there is no link from ${from} to ${to}`)
    return found
  }
  return {
    datacenters,
    cut: (from, to, oneWay = false) => {
      LinkFlow.change(directionOf(from, to), { isCut: true })
      if (!oneWay) LinkFlow.change(directionOf(to, from), { isCut: true })
    },
    heal: (one, other) => {
      LinkFlow.change(directionOf(one, other), { isCut: false })
      LinkFlow.change(directionOf(other, one), { isCut: false })
    },
    isCut: (from, to) => directionOf(from, to).isCut,
    setConditions: (conditions) => directions.forEach((each) => LinkFlow.change(each, conditions)),
    proxy: (from, to, target) =>
      LinkProxy.start({ target, conditions: { forth: directionOf(from, to), back: directionOf(to, from) }, random })
  }
}
