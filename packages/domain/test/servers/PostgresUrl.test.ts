import { Result } from "effect"
import { describe, expect, it } from "vitest"
import { describeHost, parse } from "../../src/servers/PostgresUrl.ts"

const read = (url: string) => Result.getOrThrow(parse(url))

describe("the URL of Postgres", () => {
  it.each([
    ["postgres://db", "db:5432"],
    ["postgresql://u:p@a:1,[::1]:2,c/x", "a:1 [::1]:2 c:5432"],
    ["postgres://u@ignored:7/x?host=a,b", "a:7 b:7"],
    ["postgres:///x?host=a,b&port=1,2", "a:1 b:2"],
    ["postgres:///x?host=/run/postgresql", "/run/postgresql:5432"],
    ["postgres://%2Frun%2Fpostgresql:6/x", "/run/postgresql:6"],
    ["postgres:///x", "local socket:5432"],
    ["postgres://db?user=a@b", "db:5432"]
  ])("%s names %s", (url, hosts) => {
    expect(read(url).hosts.map(describeHost).join(" ")).toBe(hosts)
  })

  it.each([["p%40%2F%25", "p@/%"], ["a:b@c?d+e", "a:b@c?d+e"]])("has the password %s", (written, password) => {
    expect(read(`postgres://ann:${written}@db/x`)).toMatchObject({ user: "ann", password, database: "x" })
  })

  it.each([
    ["", "prefer"],
    ["ssl=true", "require"],
    ["requiressl=1", "require"],
    ["sslmode=verify-full&ssl=true", "verify-full"],
    ["sslrootcert=system", "verify-full"],
    ["sslmode=require&channel_binding=require", "verify-full"],
    ["gssencmode=disable&ssl=false", "prefer"]
  ])("with ?%s has the sslmode %s", (query, mode) => {
    expect(read(`postgres://db/x?${query}`).tls.mode).toBe(mode)
  })

  it.each([
    ["sslmode=required", "sslmode must be one of"],
    ["sslmod=require", "sslmod is not supported"],
    ["gssencmode=require", "gssencmode is not supported"],
    ["require_auth=scram-sha-256", "require_auth is not supported"],
    ["requirepeer=postgres", "requirepeer is not supported"],
    ["service=main", "service is not supported"],
    ["sslcrldir=/crl", "sslcrldir is not supported"],
    ["sslcertmode=require", "sslcertmode must be"],
    ["sslrootcert=system&sslmode=require", "needs sslmode=verify-full"],
    ["sslnegotiation=direct", "needs sslmode=require"],
    ["channel_binding=require&sslmode=disable", "needs TLS"],
    ["host=a,b&port=1,2,3", "port needs one value"],
    ["port=65536", "a port must be"],
    ["connect_timeout=soon", "connect_timeout"],
    ["password=100%", "wrong % escape"]
  ])("is refused with ?%s", (query, reason) => {
    expect(Result.getOrThrow(Result.flip(parse(`postgres://db/x?${query}`)))).toContain(reason)
  })

  it("takes other parameters, which earlier releases ignored, with a warning", () => {
    expect(read("postgres://db/x?schema=public&options=-c+a%3D1")).toMatchObject({
      options: "-c a=1",
      warnings: ["schema is ignored"]
    })
  })
})
