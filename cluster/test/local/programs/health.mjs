/** A member that answers every request after DELAY milliseconds. */
import { createServer } from "node:http"

createServer((_, response) => setTimeout(() => response.end("OK"), Number(process.env.DELAY)))
  .listen(Number(process.env.PORT), "127.0.0.1", () => process.send("ready"))
