/** Network links that a test can delay or cut. */
import * as LinkFlow from "@rookery/cluster/servers/LinkFlow"
import * as LinkProxy from "@rookery/cluster/servers/LinkProxy"
import { Effect } from "effect"

/**
 * A proxy in front of a server. `change` delays or holds back the server's answers. A server without a port uses that
 * of the proxy.
 */
export const linkTo = Effect.fnUntraced(function*(serverUrl: string) {
  const [server, url] = [new URL(serverUrl), new URL(serverUrl)]
  const target = () => ({ host: server.hostname, port: Number(server.port || url.port) })
  const conditions = { forth: LinkFlow.makeDirection(0, 0), back: LinkFlow.makeDirection(0, 0) }
  url.port = String((yield* LinkProxy.start({ target, conditions })).port)
  return {
    url: url.href,
    change: (what: Parameters<typeof LinkFlow.change>[1]) => Effect.sync(() => LinkFlow.change(conditions.back, what))
  }
})
