/** An address in front of a Postgres server, such as a name in DNS or a floating IP address. */
import * as LinkFlow from "@rookery/cluster/servers/LinkFlow"
import * as LinkProxy from "@rookery/cluster/servers/LinkProxy"
import { Effect } from "effect"

/** Until the scope closes, `port` leads to a server. Connections stay with the server that they reached. */
export const make = Effect.fnUntraced(function*(first: { readonly port: number }) {
  const linkTo = Effect.fnUntraced(function*({ port }: { readonly port: number }) {
    const conditions = { forth: LinkFlow.makeDirection(0, 0), back: LinkFlow.makeDirection(0, 0) }
    return { conditions, ...yield* LinkProxy.start({ target: () => ({ host: "127.0.0.1", port }), conditions }) }
  })
  let link = yield* linkTo(first)
  const { port } = yield* LinkProxy.start({
    target: () => ({ host: "127.0.0.1", port: link.port }),
    conditions: { forth: LinkFlow.makeDirection(0, 0), back: LinkFlow.makeDirection(0, 0) }
  })
  return {
    port,
    /** The machine is gone: connections to it, old and new, get no answer and no error. */
    fallSilent: Effect.sync(() => {
      for (const direction of Object.values(link.conditions)) LinkFlow.change(direction, { isCut: true })
    }),
    moveTo: (server: { readonly port: number }) => Effect.map(linkTo(server), (next) => void (link = next))
  }
})
