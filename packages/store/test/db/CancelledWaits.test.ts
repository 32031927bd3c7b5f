import { expect, it } from "vitest"
import { makeScanner } from "../../src/db/connections/CancelledWaits.ts"

const message = (type: string, body: string) => {
  const bytes = Buffer.from(`${type}1234${body}`)
  bytes.writeUInt32BE(bytes.length - 1, 1)
  return bytes
}

const warning = message("N", "SWARNING\0Mcanceling wait\0RSyncRepWaitForLSN\0\0")

it("finds the warning in pieces of any size, and never in a row that quotes it", () => {
  const row = message("D", warning.toString("latin1"))
  const bytes = Buffer.concat([row, message("N", "Mother\0\0"), message("1", ""), warning, row, message("Z", "I")])
  const counts = Array.from(bytes, (_, i) => {
    let found = 0
    const scan = makeScanner(() => found++)
    for (let at = 0; at < bytes.length; at += i + 1) scan(bytes.subarray(at, at + i + 1))
    return found
  })
  expect(new Set(counts)).toEqual(new Set([1]))
})
