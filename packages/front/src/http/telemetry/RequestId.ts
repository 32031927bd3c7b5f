/**
 * The id of a request, for its answer and its log lines. It is stored in the request's headers, so it is forwarded to
 * other datacenters too.
 */
import { randomUUID } from "node:crypto"
import type { IncomingMessage } from "node:http"

export const header = "x-request-id"

/** Gives the request a new id, unless a trusted proxy has sent a harmless one. */
export const assign = ({ headers }: IncomingMessage, isFromProxy: boolean): void => {
  const sent = headers[header]
  if (!isFromProxy || typeof sent !== "string" || !/^[\w.:-]{8,128}$/.test(sent)) headers[header] = randomUUID()
}

/** Returns the id that `assign` gave. */
export const of = ({ headers }: IncomingMessage): string => String(headers[header])
