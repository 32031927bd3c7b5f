import { assert, it } from "@effect/vitest"
import * as AddressRule from "../../src/outgoing/AddressRule.ts"

const words = (text: string) => text.trim().split(/\s+/)

it("allows public unicast addresses, also next to special ranges and behind NAT64", () => {
  const addresses = words(`
    1.1.1.1 9.255.255.255 11.0.0.0 100.63.255.255 100.128.0.0 126.255.255.255 128.0.0.0 172.15.255.255 172.32.0.0
    198.20.0.0 223.255.255.255 2606:4700::1111 2A00:1450:4001::E 2001:200::1 ::ffff:1.1.1.1 64:ff9b::101:101`)
  assert.deepStrictEqual(addresses.filter((address) => !AddressRule.isPublic(address)), [])
})

it("refuses all other addresses, in every form", () => {
  const addresses = words(`
    0.0.0.0 0.1.2.3 10.0.0.1 100.64.0.1 100.100.100.200 127.0.0.1 127.255.255.254 169.254.169.254 172.16.0.1
    172.31.255.255 192.0.0.192 192.0.2.1 192.88.99.1 192.168.0.1 198.18.0.1 198.19.255.255 198.51.100.1 203.0.113.1
    224.0.0.1 239.255.255.250 240.0.0.1 255.255.255.255 168.63.129.16
    :: ::1 0:0:0:0:0:0:0:1 fe80::1 fec0::1 fc00::1 fd00:ec2::254 ff02::1 100::1 2001:db8::1 3fff::1 5f00::1 4000::1
    ::ffff:127.0.0.1 ::ffff:7f00:1 0:0:0:0:0:FFFF:A00:1 ::127.0.0.1 ::1.1.1.1 ::ffff:0:1.1.1.1 64:ff9b::10.0.0.1
    64:ff9b::a9fe:a9fe 64:ff9b:1::1.1.1.1 2002:7f00:1:: 2002:101:101:: 2001:0:4136:e378:8000:63bf:3fff:fdd2
    2606:4700::5efe:10.0.0.1 2606:4700::200:5efe:a00:1 2606:4700::1%eth0
    01.1.1.1 0x1.1.1.1 16843009 1.1 1.1.1.1. [2606:4700::1] example.org`)
  assert.deepStrictEqual([...addresses, "", " 1.1.1.1"].filter(AddressRule.isPublic), [])
})

it("sees odd hosts of URLs as the addresses that they mean", () => {
  const hosts = words("2130706433 0x7f000001 0177.0.0.1 127.1 127.0.0.1. ①②⑦.0.0.1 %31%32%37.0.0.1 127。0。0。1")
  assert.deepStrictEqual(
    [...new Set(hosts.map((host) => AddressRule.hostOf(new URL(`http://${host}/`))))],
    ["127.0.0.1"]
  )
  assert.strictEqual(AddressRule.hostOf(new URL("http://[::FFFF:127.0.0.1]:8080/")), "::ffff:7f00:1")
})

it("allows only the private networks that the operator lists", () => {
  const addresses = words("10.1.2.3 10.2.0.1 fd00::5 fd00::6 127.0.0.1 1.1.1.1")
  assert.deepStrictEqual(addresses.filter(AddressRule.allowing([])), ["1.1.1.1"])
  assert.deepStrictEqual(
    addresses.filter(AddressRule.allowing(["10.1.0.0/16", "fd00::5"])),
    ["10.1.2.3", "fd00::5", "1.1.1.1"]
  )
})

it("refuses other schemes, credentials and the ports of other protocols", () => {
  const allowed = words("http://a.example https://a.example:80 http://a.example:443 https://a.example:8443")
  const refused = words(
    "file:///a ftp://a.example http://u@a.example http://:p@a.example http://a.example:25 http://a:0"
  )
  assert.deepStrictEqual([...allowed, ...refused].filter((url) => !AddressRule.problemOf(new URL(url))), allowed)
})
