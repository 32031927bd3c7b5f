/**
 * Finds the datacenter that stores a secret. Tokens, codes, client ids and log-ins of browsers begin with its number.
 * So do the ids of apps' keys. Secrets without a number are from the time when the first datacenter was alone.
 * An account's secret also has the account's machine number, and follows it when the cell is split.
 */
import * as KeyFormat from "@rookery/front/features/apps/KeyFormat"
import * as Secrets from "@rookery/front/features/auth/Secrets"
import { type Datacenters, heirOf } from "../Datacenters.ts"
import type { Topology } from "../Topology.ts"

/**
 * Number of the other datacenter that must answer a request. Undefined if this one answers, which it also does if the
 * topology lacks the number.
 */
export type Destination = number | undefined

export const onlyRemote = (
  { datacenters: { names, own } }: Pick<Topology, "datacenters">,
  owner: number | undefined
): Destination => owner === undefined || owner === own || owner >= names.length ? undefined : owner

/** The setting `secretPrefix` for this datacenter. */
export const prefixOf = ({ own }: Pick<Datacenters, "own">): string => `${own}.`

/**
 * Returns the datacenter's number at the start of a secret; undefined if there is none. It only says where to check the
 * secret.
 */
export const numberOf = (secret: string): number | undefined => {
  const dot = secret.indexOf(".")
  return dot > 0 && dot <= 2 && Secrets.isSecret(secret) ? Number(secret.slice(0, dot)) : undefined
}

const ownerOf = (datacenters: Datacenters, secret: string): number | undefined => {
  if (!Secrets.isSecret(secret)) return KeyFormat.datacenterOf(secret)
  const maker = numberOf(secret) ?? 0
  const machine = datacenters.splits?.length ? Secrets.machineOf(secret) : undefined
  return machine === undefined ? maker : heirOf(datacenters, maker, machine)
}

export const ofSecret = (topology: Pick<Topology, "datacenters">, secret: unknown): Destination =>
  typeof secret === "string" ? onlyRemote(topology, ownerOf(topology.datacenters, secret)) : undefined
