import { Effect } from "effect"
import { createSocket } from "node:dgram"
import { once } from "node:events"

const [headerBytes, typeA] = [12, 1]

/** The name is a pointer to the question's. The class is Internet, and the lifetime one second. */
const recordOf = (address: string) =>
  Buffer.from([0xc0, headerBytes, 0, typeA, 0, 1, 0, 0, 0, 1, 0, 4, ...address.split(".").map(Number)])

/** A DNS server on loopback that knows one name, as Kubernetes knows a headless Service. Returns its port. */
export const startNameServer = Effect.fnUntraced(function*(name: string, addresses: () => ReadonlyArray<string>) {
  const known = Buffer.from(`${name}.`.split(".").map((label) => String.fromCharCode(label.length) + label).join(""))
  const server = createSocket("udp4", (query, peer) => {
    const nameEnd = query.indexOf(0, headerBytes) + 1
    const isKnown = query.subarray(headerBytes, nameEnd).equals(known) && query.readUInt16BE(nameEnd) === typeA
    const records = isKnown ? addresses().map(recordOf) : []
    const header = Buffer.from([query[0], query[1], 0x85, 0x80, 0, 1, 0, records.length, 0, 0, 0, 0])
    server.send([header, query.subarray(headerBytes, nameEnd + 4), ...records], peer.port, peer.address)
  })
  yield* Effect.promise(() => once(server.bind(0, "127.0.0.1"), "listening"))
  yield* Effect.addFinalizer(() => Effect.sync(() => server.close()))
  return server.address().port
})
