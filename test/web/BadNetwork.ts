/** A proxy on loopback that fails as mobile networks do. It also reaches the requests of a service worker. */
import { once } from "node:events"
import { type AddressInfo, connect, createServer, type Socket } from "node:net"

const answers = {
  "hangs": "",
  "gives 502": "HTTP/1.1 502 Bad Gateway\r\ncontent-length: 0\r\nconnection: close\r\n\r\n",
  "hangs in the body": "HTTP/1.1 200 OK\r\ncontent-type: text/html\r\ncontent-length: 9000\r\n\r\n"
}

export type Fault = keyof typeof answers

/** A request for this path gets no answer, even without a fault. */
export const hangingPath = "/hanging"

const sendScript = async (client: Socket, prelude: string, url: string): Promise<void> => {
  const script = await (await fetch(url)).text()
  client.end(`HTTP/1.1 200 OK\r\ncontent-type: text/javascript\r\nconnection: close\r\n\r\n${prelude};${script}`)
}

/** A connection that has met a fault stays dead. `prelude` is a script that runs before those of the app. */
export const startBadNetwork = async (target: string, prelude?: string) => {
  const sockets = new Set<Socket>()
  let fault: Fault | undefined
  const server = createServer((client) => {
    const upstream = connect(Number(new URL(target).port), "127.0.0.1")
    let isDead = false
    sockets.add(client)
    client.on("data", (bytes) => {
      isDead ||= bytes.includes(`GET ${hangingPath} `)
      if (isDead) return
      const boot = /^GET (\/assets\/boot-\S{1,40}) /.exec(bytes.toString())?.[1]
      if (fault === undefined && prelude && boot) return void sendScript(client, prelude, target + boot)
      if (fault === undefined) return void upstream.write(bytes)
      isDead = true
      client.write(fault === "hangs in the body" && bytes.includes("HEAD /") ? "" : answers[fault])
    })
    upstream.on("data", (bytes) => isDead || fault !== undefined || client.write(bytes))
    for (const end of ["close", "error"]) {
      client.on(end, () => upstream.destroy())
      upstream.on(end, () => isDead || client.end())
    }
  }).listen(0, "127.0.0.1")
  await once(server, "listening")
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    fail: (next: Fault | undefined): void => void (fault = next),
    close: (): void => {
      server.close()
      for (const socket of sockets) socket.destroy()
    }
  }
}
