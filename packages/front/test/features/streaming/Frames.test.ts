/** Tests that the WebSocket messages that we frame ourselves are those of `ws`. */
import { assert, it } from "@effect/vitest"
import * as Ws from "ws"
import * as Frames from "../../../src/features/streaming/Frames.ts"

const { Sender } = Ws as unknown as { Sender: { frame: (data: Buffer, options: object) => Array<Buffer> } }

it.each([125, 126, 65_535, 65_536])("frames a message of %i bytes", (length) => {
  const textOf = (payload: string) => Buffer.from(JSON.stringify({ stream: ["user"], event: "update", payload }))
  const payload = "é".padEnd(length - textOf("").length - 1, "x")
  const frame = Frames.make("update", payload)
  const text = textOf(payload)
  assert.lengthOf(text, length)
  assert.isTrue(Frames.wireMessage(frame, "user").equals(Buffer.concat(Sender.frame(text, { fin: true, opcode: 1 }))))
  assert.isTrue(Frames.message(frame, "user").equals(text))
})
