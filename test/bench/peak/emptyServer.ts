/** The process of a server that has only `node:http`, and answers every request with an empty body. */
import { createServer } from "node:http"
import type { AddressInfo } from "node:net"
import * as ChildServer from "../harness/ChildServer.ts"

await ChildServer.serve((_, onListening) => {
  const server = createServer((_, response) => response.writeHead(200, { "content-length": 0 }).end())
  server.listen(0, "127.0.0.1", () => onListening((server.address() as AddressInfo).port))
})
