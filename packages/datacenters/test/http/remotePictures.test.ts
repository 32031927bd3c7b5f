import { assert, describe, it } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Media from "@rookery/domain/media/Media"
import { urlOf } from "@rookery/front/features/media/MediaJson"
import * as Datacenters from "../../src/Datacenters.ts"
import { remoteMediaUrl } from "../../src/ForFronts.ts"

const names = ["east", "west", "south"]
const blocks = names.map((name, i) => ({ name, machines: { first: 10 * i, last: 10 * i + 9 } }))
const keyOn = (machine: number): string =>
  Media.keyOf(Media.stemOf(Snowflake.make(Date.now(), machine, 1), "0123456789abcdef".repeat(2)), "original", "webp")

describe("the address of a picture", () => {
  it("is at its datacenter's media address, or else at this datacenter, where the fronts forward the request", () => {
    const topology = {
      datacenters: Datacenters.make(blocks, "east"),
      media: [undefined, "https://west.example/m", undefined]
    }
    const publicUrl = "https://east.example"
    const addresses = {
      publicUrl,
      mediaUrl: "https://cdn.example",
      remoteMediaUrl: remoteMediaUrl(topology, publicUrl)
    }
    const [own, west, south, nobodys] = [0, 10, 20, 99].map(keyOn) as [string, string, string, string]
    assert.strictEqual(urlOf(own, addresses), `https://cdn.example/${own}`)
    assert.strictEqual(urlOf(west, addresses), `https://west.example/m/${west}`)
    assert.strictEqual(urlOf(south, addresses), `https://east.example/media/${south}`)
    assert.strictEqual(urlOf(nobodys, addresses), `https://cdn.example/${nobodys}`)
  })
})
