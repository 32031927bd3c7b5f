import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import * as UploadTurns from "../../src/admission/UploadTurns.ts"

const setUp = (bytes: number, bytesPerAddress: number) => {
  const reserve = UploadTurns.make({ bytes, bytesPerAddress })
  const started: Array<string> = []
  const claim = (name: string, account: number, address: string, size: number) => {
    const reservation = reserve({ account: BigInt(account), address, bytes: size })
    Effect.runFork(Effect.map(reservation.granted, () => started.push(name)))
    return reservation
  }
  return { claim, started }
}

it("an account gets half of its address's memory, and an address does not delay others", () => {
  const { claim, started } = setUp(250, 100)
  const [first] = ["a1", "a2", "a3"].map((name) => claim(name, 1, "school", 25))
  for (const account of [2, 3, 4]) claim(`pupil${account}`, account, "school", 25)
  const elsewhere = claim("elsewhere", 5, "home", 25)
  assert.deepStrictEqual(started.splice(0), ["a1", "a2", "pupil2", "pupil3", "elsewhere"])
  assert.deepStrictEqual([first!.isInTheWay(), elsewhere.isInTheWay()], [true, false])
  first!.release()
  first!.release()
  assert.deepStrictEqual(started, ["pupil4"])
})

it("accounts take turns, also when only one upload fits, and one that has left is skipped", () => {
  const { claim, started } = setUp(10, 10)
  const [a1, , left, b] = [
    claim("a1", 1, "x", 30),
    claim("a2", 1, "x", 30),
    claim("c", 3, "y", 30),
    claim("b", 2, "y", 30)
  ]
  for (const reservation of [left, a1, b]) reservation.release()
  assert.deepStrictEqual(started, ["a1", "b", "a2"])
})
