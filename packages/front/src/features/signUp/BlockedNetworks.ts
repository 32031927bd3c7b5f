/** Finds the block of an address in memory. */
import * as SignUp from "@rookery/domain/signUp/SignUp"
import type { NewIpBlock } from "@rookery/store/signUp/SignUpStore"
import { isIP } from "node:net"
import { isAmong, unmapIpv4 } from "../../http/ClientAddress.ts"

export interface BlockedNetworks {
  /** False if no block has the severity `no_access`. Requests then need no check. */
  readonly deniesAccess: boolean
  /** Returns the strongest severity among the blocks of an address. */
  readonly severityOf: (address: string) => SignUp.Severity | undefined
}

type Block = Pick<NewIpBlock, "expiresAt" | "ip" | "severity">

/** Returns an address or network with the length of its prefix. Undefined if the text is neither. */
export const networkIn = (text: string): string | undefined => {
  const [, typed = "", bits] = /^([0-9a-f:.]{2,45})(?:\/([0-9]{1,3}))?$/i.exec(text.trim()) ?? []
  const address = bits === undefined ? unmapIpv4(typed) : typed
  const bitsMax = { 4: 32, 6: 128 }[isIP(address)]
  const length = Number(bits ?? bitsMax)
  return bitsMax !== undefined && length <= bitsMax ? `${address}/${length}` : undefined
}

/** Matches the blocks that are in force at `now`. That result holds `until` the first of them expires. */
const matchersAt = (blocks: ReadonlyArray<Block>, now: number) => {
  const endOf = ({ expiresAt }: Block): number => expiresAt?.getTime() ?? Infinity
  const inForce = blocks.filter((block) => endOf(block) > now)
  return {
    until: inForce.reduce((first, block) => Math.min(first, endOf(block)), Infinity),
    strongestFirst: SignUp.severities.toReversed().map((severity) => ({
      severity,
      has: isAmong(inForce.flatMap((block) => block.severity === severity ? [block.ip] : []))
    }))
  }
}

export const make = (blocks: ReadonlyArray<Block>, clock: () => number = Date.now): BlockedNetworks => {
  let matchers = matchersAt(blocks, clock())
  return {
    deniesAccess: blocks.some(({ severity }) => severity === "no_access"),
    severityOf: (address) => {
      if (clock() >= matchers.until) matchers = matchersAt(blocks, clock())
      return matchers.strongestFirst.find(({ has }) => has(address))?.severity
    }
  }
}
